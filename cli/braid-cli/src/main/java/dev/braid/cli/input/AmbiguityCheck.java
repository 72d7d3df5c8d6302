package dev.braid.cli.input;

import dev.braid.cli.input.Grouping.Ambiguity;
import dev.braid.cli.text.Bytes;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reports input lines that {@code xargs} would split or unquote. A line that is the path of an existing file is not considered ambiguous.
 * Not thread-safe.
 */
public final class AmbiguityCheck {

    /** Checking every line would make {@code -X} several times slower, and a space-separated file list is usually a single line. */
    private static final int MAX_FILE_LIST_CHECKS = 100;

    private final Ambiguity ambiguity;
    private final Predicate<Job> namesFile;
    private final Consumer<String> warn;
    private long linesToSkip;
    private long fileListChecks;
    private boolean hasWarned;

    /**
     * Whether the input has proved to contain one path per line. The evidence is an existing path that either contains blanks or, as in the
     * output of {@code find}, lies in a directory that was listed earlier.
     */
    private boolean isListOfNames;

    /**
     * The directory that the input is presumably listing, with a trailing slash. Any path outside this directory replaces it. The initial
     * value matches no line.
     */
    private String directory = "\n";

    /**
     * Creates a check that skips the first {@code accepted} lines. An earlier run has already checked them, and its jobs may have deleted
     * the files since.
     */
    public AmbiguityCheck(Ambiguity ambiguity, long accepted, Predicate<Job> namesFile, Consumer<String> warn) {
        this.ambiguity = ambiguity;
        this.namesFile = namesFile;
        this.warn = warn;
        this.linesToSkip = accepted;
    }

    /** Checks a line. Depending on the {@link Ambiguity}, an ambiguous line causes a one-time warning or an {@link InputException}. */
    public void check(Job line) {
        if (ambiguity == Ambiguity.IGNORE || !line.problem().isEmpty()) {
            return;
        }
        String text = line.content().latin1();
        boolean hasBlanks = ambiguity != Ambiguity.WARN_OF_QUOTES && (text.contains(" ") || text.contains("\t"));
        boolean needsFileList = ambiguity == Ambiguity.WARN_OF_FILE_LISTS || ambiguity == Ambiguity.REFUSE_FILE_LISTS;
        if (needsFileList && !(hasBlanks && fileListChecks++ < MAX_FILE_LIST_CHECKS && wordsNameFiles(line))) {
            return;
        }
        boolean isBelow = text.startsWith(directory);
        directory = isBelow ? directory : text.endsWith("/") ? text : text + "/";
        boolean mayRefuse = hasBlanks && (ambiguity == Ambiguity.REFUSE || ambiguity == Ambiguity.REFUSE_FILE_LISTS);
        boolean isSuspect = mayRefuse || (!hasWarned && (hasBlanks || hasQuotes(text)));
        if (linesToSkip-- > 0 || ((isSuspect || (isBelow && !isListOfNames)) && namesFile.test(line))) {
            isListOfNames |= hasBlanks || isBelow;
        } else if (mayRefuse && (!isListOfNames || wordsNameFiles(line))) {
            throw new InputException(describe(line, hasBlanks, "pass"));
        } else if (isSuspect && !hasWarned && !(isBelow && isListOfNames)) { // a job may have removed the whole directory
            hasWarned = true;
            warn.accept(describe(line, hasBlanks, "keep passing"));
        }
    }

    private boolean wordsNameFiles(Job line) {
        return Stream.of(line.content().latin1().strip().split("[ \t]+", -1))
                .allMatch(word -> !word.isEmpty() && namesFile.test(line.replacing(new Bytes(word))));
    }

    /** Returns whether the text looks quoted or escaped. Ignores the quotes in {@code it's} and in JSON objects, which are data. */
    private static boolean hasQuotes(String text) {
        return text.startsWith("\"") || text.startsWith("'") || text.contains("\\ ") || text.contains("\\'");
    }

    private static String describe(Job line, boolean hasBlanks, String verb) {
        return line.toShortString()
                + (hasBlanks ? " has blanks, at which xargs would split it" : " has quotes or backslashes, which xargs would remove")
                + "; use --split-words to do the same, or -d '\\n' to " + verb + " each line unchanged";
    }
}
