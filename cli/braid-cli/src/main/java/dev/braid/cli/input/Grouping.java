package dev.braid.cli.input;

import dev.braid.cli.script.Expansion;

/**
 * How inputs are combined into jobs. An input is a line, or a word if lines are split.
 *
 * @param size the number of inputs per job, or {@link #AS_MANY_AS_FIT}
 */
public record Grouping(int size, Expansion expansion, Splitting splitting, Ambiguity ambiguity) {

    public static final int AS_MANY_AS_FIT = Integer.MAX_VALUE;

    /** The ways in which {@code xargs} reads a line. */
    public enum Splitting {
        NONE(""),
        /** Each word is an input. */
        WORDS(" --split-words"),
        /** Each line is an input, with an argument for each word, as with {@code -L}. */
        LINES_OF_WORDS(" --split-words"),
        /** Only quotes and leading blanks are removed, as with {@code -I}. */
        UNQUOTED_LINES(" -I {} --split-words");

        private final String options;

        Splitting(String options) {
            this.options = options;
        }
    }

    /** How to handle a line that {@code xargs} would parse differently. */
    public enum Ambiguity {
        IGNORE,
        WARN_OF_QUOTES,
        /** Warns only if every word of the line is an existing file. */
        WARN_OF_FILE_LISTS,
        /** Like {@link #WARN_OF_FILE_LISTS}, but stops the run. */
        REFUSE_FILE_LISTS,
        WARN,
        REFUSE
    }

    /** Returns whether jobs are numbered independently of lines. */
    public boolean formsBatches() {
        return size > 1 || splitting != Splitting.NONE;
    }

    /**
     * Returns the command-line options for this grouping, or an empty string if it forms no batches. Stored job logs depend on the exact
     * text.
     */
    public String describe() {
        String count = size == AS_MANY_AS_FIT ? "-X" : (splitting == Splitting.LINES_OF_WORDS ? "-L " : "-n ") + size;
        return formsBatches() ? count + splitting.options : "";
    }
}
