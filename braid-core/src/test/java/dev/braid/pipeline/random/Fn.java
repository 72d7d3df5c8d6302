package dev.braid.pipeline.random;

/**
 * A simulated user function in a random pipeline. Its behavior for an element depends only on the function's id and on the element's value.
 *
 * @param failing the percentage of elements for which the function fails
 * @param sleeping the percentage of elements for which the function sleeps
 * @param flaky the percentage of elements for which only the first attempts fail
 */
record Fn(int id, int failing, int sleeping, int flaky, OnInterrupt onInterrupt) {

    /** How the function reacts if it is interrupted while sleeping. */
    enum OnInterrupt {
        /** Throws the {@link InterruptedException}. */
        ENDS,

        /** Keeps sleeping. */
        IGNORES,

        /** Throws a different exception. */
        TRANSLATES
    }

    static Fn plain(int id) {
        return new Fn(id, 0, 0, 0, OnInterrupt.ENDS);
    }

    private int roll(int value, int which) {
        int mixed = (value * 31 + id) * 31 + which;
        mixed = (mixed ^ (mixed >>> 16)) * 0x45d9f3b;
        mixed = (mixed ^ (mixed >>> 16)) * 0x45d9f3b;
        return (mixed ^ (mixed >>> 16)) & 0xffff;
    }

    boolean fails(int value) {
        return roll(value, 1) % 100 < failing;
    }

    /** Returns the number of initial attempts that fail for an element. */
    int initialFailureCount(int value) {
        return roll(value, 2) % 100 < flaky ? 1 + roll(value, 3) % 3 : 0;
    }

    /**
     * Returns how many milliseconds the function sleeps. Sleep times are even and timeouts are odd, so a sleep never ends exactly at a
     * timeout.
     */
    int millis(int value) {
        return roll(value, 4) % 100 < sleeping ? 2 + 2 * (roll(value, 5) % 10) : 0;
    }

    boolean accepts(int value) {
        return roll(value, 6) % 3 != 0;
    }

    boolean acceptsMost(int value) {
        return roll(value, 6) % 16 != 0;
    }

    int bucketOf(int value, int choices) {
        return roll(value, 7) % choices;
    }

    int result(int value) {
        return value * 7 + id;
    }

    int combined(int one, int other) {
        return one * 31 + other * 7 + id;
    }

    int recovered(String failure) {
        return failure.hashCode() * 31 + id;
    }

    String tag(int value) {
        return "f" + id + ":" + value;
    }

    @Override
    public String toString() {
        return "f" + id + (failing == 0 ? "" : " failing " + failing + "%") + (sleeping == 0 ? "" : " sleeping " + sleeping + "%")
                + (flaky == 0 ? "" : " flaky " + flaky + "%") + (onInterrupt == OnInterrupt.ENDS ? "" : " " + onInterrupt);
    }
}
