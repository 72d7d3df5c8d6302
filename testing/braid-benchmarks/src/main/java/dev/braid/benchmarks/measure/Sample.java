package dev.braid.benchmarks.measure;

/** The value of one candidate in one round. In a round each candidate has one turn. */
public record Sample(String candidate, int round, double value) {

    /** Returns this sample as a line of text. */
    public String toLine() {
        return candidate + "\t" + round + "\t" + value;
    }

    /**
     * Returns the sample that {@link #toLine} wrote.
     *
     * @throws IllegalArgumentException with the line, if it is not a sample
     */
    public static Sample ofLine(String line) {
        String[] fields = line.split("\t", -1);
        try {
            return new Sample(fields[0], Integer.parseInt(fields[1]), Double.parseDouble(fields[2]));
        } catch (IndexOutOfBoundsException | NumberFormatException e) {
            throw new IllegalArgumentException("not a sample: " + line, e);
        }
    }
}
