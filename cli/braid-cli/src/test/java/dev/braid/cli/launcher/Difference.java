package dev.braid.cli.launcher;

/** Why an example of GNU parallel's tutorial does something else with Braid, or cannot be compared. */
enum Difference {

    REFUSED(Check.REFUSED, "use an option or a placeholder that Braid rejects, suggesting an alternative"),
    SHELL(Check.DIFFERENT, "need a shell although their first word is a plain name"),
    MEANING(Check.DIFFERENT, "use syntax that means something else in Braid"),
    MACHINES(Check.NEVER_RUN, "run on other machines, or write to a database"),
    SCRIPT(Check.NEVER_RUN, "are scripts that GNU parallel interprets, or set shell variables"),
    TERMINAL(Check.NEVER_RUN, "need a terminal or a window"),
    INCOMPARABLE(Check.NEVER_RUN, "are incomplete, written for `csh`, too slow, or dependent on chance or system load");

    /** How to find out whether an example still differs. */
    enum Check {
        /** Braid must refuse its command line. */
        REFUSED,
        /** Output, success or files must differ. */
        DIFFERENT,
        /** There is no way in a test. */
        NEVER_RUN
    }

    final Check check;

    /** The end of a sentence about the examples, as in {@code docs/migrating/xargs-and-gnu-parallel.md}. */
    final String description;

    Difference(Check check, String description) {
        this.check = check;
        this.description = description;
    }
}
