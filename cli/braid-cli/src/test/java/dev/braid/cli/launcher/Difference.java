package dev.braid.cli.launcher;

/** The reason why an example from the GNU parallel tutorial behaves differently with Braid, or cannot be compared. */
enum Difference {

    REFUSED(Check.REFUSED, "use an option or a placeholder that Braid rejects, suggesting an alternative"),
    SHELL(Check.DIFFERENT, "need a shell although their first word is a plain name"),
    MEANING(Check.DIFFERENT, "use syntax that means something else in Braid"),
    MACHINES(Check.NEVER_RUN, "run on other machines, or write to a database"),
    SCRIPT(Check.NEVER_RUN, "are scripts that GNU parallel interprets, or set shell variables"),
    TERMINAL(Check.NEVER_RUN, "need a terminal or a window"),
    INCOMPARABLE(Check.NEVER_RUN, "are incomplete, written for `csh`, too slow, or dependent on chance or system load");

    /** How the test verifies that an example still differs. */
    enum Check {
        /** Braid must reject the example's command line. */
        REFUSED,
        /** The two tools must differ in their output, in the files they write, or in whether they succeed. */
        DIFFERENT,
        /** The example cannot be run in a test. */
        NEVER_RUN
    }

    final Check check;

    /** The text that describes these examples in the table in {@code results/compatibility.md}. */
    final String description;

    Difference(Check check, String description) {
        this.check = check;
        this.description = description;
    }
}
