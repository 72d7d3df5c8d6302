package dev.braid.cli.input;

import dev.braid.cli.input.Grouping.Ambiguity;
import dev.braid.cli.text.Bytes;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reports lines that {@code xargs} would split or unquote. A line that names a file is not ambiguous. For use by one thread at a time. */
public final class AmbiguityCheck {

    /** Checking every line would slow down {@code -X} severalfold, and a line that lists files is usually the only line. */
    private static final int MAX_FILE_LIST_CHECKS = 100;

    private final Ambiguity ambiguity;
    private final Predicate<Job> namesFile;
    private final Consumer<String> warn;
    private long linesToSkip;
    private long fileListChecks;
    private boolean hasWarned;

    /** Whether the lines have proved to be whole names: one with blanks, or one below an earlier line as in find's output, named a file. */
    private boolean isListOfNames;

    /** The most recent path that was not below the previous such path, with a trailing slash. No line starts with the initial value. */
    private String directory = "\n";

    /** Skips the first {@code accepted} lines, which an earlier run has checked; its jobs may have removed the files since. */
    public AmbiguityCheck(Ambiguity ambiguity, long accepted, Predicate<Job> namesFile, Consumer<String> warn) {
        this.ambiguity = ambiguity;
        this.namesFile = namesFile;
        this.warn = warn;
        this.linesToSkip = accepted;
    }

    /** Warns of the first ambiguous line, or throws an {@link InputException}. */
    public void check(Job line) {
        if (ambiguity == Ambiguity.IGNORE || !line.problem().isEmpty()) {
            return;
        }
        String text = line.content().latin1();
        boolean hasBlanks = ambiguity != Ambiguity.WARN_OF_QUOTES && (text.contains(" ") || text.contains("\t"));
        if (ambiguity == Ambiguity.WARN_OF_FILE_LISTS && !(hasBlanks && fileListChecks++ < MAX_FILE_LIST_CHECKS && wordsNameFiles(line))) {
            return;
        }
        boolean isBelow = text.startsWith(directory);
        directory = isBelow ? directory : text.endsWith("/") ? text : text + "/";
        boolean mayRefuse = hasBlanks && ambiguity == Ambiguity.REFUSE;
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

    /** Ignores the quotes in {@code it's} and in JSON objects, which nobody wants removed. */
    private static boolean hasQuotes(String text) {
        return text.startsWith("\"") || text.startsWith("'") || text.contains("\\ ") || text.contains("\\'");
    }

    private static String describe(Job line, boolean hasBlanks, String verb) {
        return line.toShortString()
                + (hasBlanks ? " has blanks, at which xargs would split it" : " has quotes or backslashes, which xargs would remove")
                + "; use --split-words to do the same, or -d '\\n' to " + verb + " each line unchanged";
    }
}
