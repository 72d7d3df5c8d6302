package dev.braid.benchmarks.measure;

/** The value measured for one candidate in one round. */
public record Sample(String candidate, int round, double value) {

    /** Returns this sample as a line of text. */
    public String toLine() {
        return candidate + "\t" + round + "\t" + value;
    }

    /**
     * Parses a line written by {@link #toLine}.
     *
     * @throws IllegalArgumentException if the line is not a sample; the message includes the line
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
