package dev.braid.cli.input;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reports lines that {@code xargs} would split or unquote. A line that names a file is not ambiguous. */
public final class AmbiguityCheck implements LineSource {

    private final LineSource source;
    private final Grouping.Ambiguity ambiguity;
    private final Predicate<Line> namesFile;
    private final Consumer<String> warn;

    // Used by the thread that takes lines.
    private final Queue<Line> checked = new ArrayDeque<>();
    private long linesToSkip;
    private boolean hasWarned;

    /** Skips the first {@code accepted} lines, which an earlier run has checked; its jobs may have removed the files since. */
    public AmbiguityCheck(
            LineSource source, Grouping.Ambiguity ambiguity, long accepted, Predicate<Line> namesFile, Consumer<String> warn) {
        this.source = source;
        this.ambiguity = ambiguity;
        this.namesFile = namesFile;
        this.warn = warn;
        this.linesToSkip = accepted;
    }

    /** Checks ahead as far as it can without waiting, so that a refusal usually precedes the first job. */
    @Override
    public @Nullable Line next() {
        if (checked.isEmpty()) {
            do {
                Line line = source.next();
                if (line != null) {
                    checked.add(line);
                    check(line);
                }
            } while (ambiguity == Grouping.Ambiguity.REFUSE && source.isReady());
        }
        return checked.poll();
    }

    private void check(Line line) {
        if (linesToSkip > 0) {
            linesToSkip--;
            return;
        }
        String text = line.content().latin1();
        boolean hasBlanks = ambiguity != Grouping.Ambiguity.WARN_OF_QUOTES && (text.contains(" ") || text.contains("\t"));
        boolean isRefused = hasBlanks && ambiguity == Grouping.Ambiguity.REFUSE;
        boolean isReported = isRefused || (!hasWarned && (hasBlanks || hasQuotes(text)));
        if (!isReported || !line.problem().isEmpty() || namesFile.test(line)) {
            return;
        }
        String message = line.toShortString()
                + (hasBlanks ? " has blanks, at which xargs would split it" : " has quotes or backslashes, which xargs would remove")
                + "; use --split-words to do the same, or -d '\\n' to " + (isRefused ? "pass" : "keep passing") + " each line unchanged";
        if (isRefused) {
            throw new InputException(message);
        }
        hasWarned = true;
        warn.accept(message);
    }

    /** Ignores the quotes in {@code it's} and in JSON objects, which nobody wants removed. */
    private static boolean hasQuotes(String text) {
        return text.startsWith("\"") || text.startsWith("'") || text.contains("\\ ") || text.contains("\\'");
    }

    @Override
    public long lineCount() {
        return source.lineCount();
    }

    @Override
    public boolean isCountFinal() {
        return source.isCountFinal();
    }

    @Override
    public long emptyLineCount() {
        return source.emptyLineCount();
    }

    @Override
    public void close() {
        source.close();
    }
}
