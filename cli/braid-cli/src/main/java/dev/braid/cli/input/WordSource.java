package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Splits lines into words as POSIX specifies for {@code xargs}: at blanks, unless they are quoted or escaped with a backslash. Each
 * resulting job gets the number of the line on which it starts.
 */
public final class WordSource extends DerivedSource {

    private final Grouping.Splitting splitting;

    /** The number of jobs returned so far. Like {@link #isExhausted}, it is written by the consumer thread. */
    private volatile long count;

    private volatile boolean isExhausted;

    // Accessed only by the consumer thread. A line is scanned lazily, because it may have a million words.
    private Job line = new Job(0, Bytes.of(""), Instant.EPOCH);
    private String text = "";
    private int position;

    public WordSource(JobSource source, Grouping.Splitting splitting) {
        super(source);
        this.splitting = splitting;
    }

    @Override
    public @Nullable Job next() {
        if (!findWord()) {
            isExhausted = source.isCountFinal();
            return null;
        }
        Job first = line;
        List<Bytes> words = new ArrayList<>(List.of(readWord()));
        while (splitting == Grouping.Splitting.LINES_OF_WORDS && continuesLine() && findWord()) {
            words.add(readWord());
        }
        long returned = count;
        count = returned + 1;
        Bytes content = words.size() == 1 ? words.getFirst() : Bytes.join(words);
        return new Job(first.number(), content, List.copyOf(words), List.of(), first.readAt(), "", StandardInput.EMPTY);
    }

    /** Returns whether the logical line continues. As in {@code xargs}, a trailing blank joins a line to the next line. */
    private boolean continuesLine() {
        return position < text.length() || (!text.isEmpty() && isBlank(text.charAt(text.length() - 1)));
    }

    /** Advances to the start of a word. Returns false at the end of the input. */
    private boolean findWord() {
        do {
            while (position < text.length() && isBlank(text.charAt(position))) {
                position++;
            }
        } while (position == text.length() && readLine());
        return position < text.length();
    }

    private Bytes readWord() {
        var word = new StringBuilder();
        while (position < text.length() && (splitting == Grouping.Splitting.UNQUOTED_LINES || !isBlank(text.charAt(position)))) {
            char c = text.charAt(position++);
            if (c == '\'' || c == '"') {
                word.append(readQuoted(c));
            } else if (c != '\\') {
                word.append(c);
            } else if (position < text.length()) {
                word.append(text.charAt(position++));
            } else {
                word.append('\n');
                long following = line.number() + 1;
                if (readLine() && line.number() != following) {
                    break; // the source skipped an empty line, which ends the word
                }
            }
        }
        return new Bytes(word.toString());
    }

    private String readQuoted(char quote) {
        int start = position;
        int end = text.indexOf(quote, start);
        if (end < 0) {
            throw new InputException(line.toShortString() + " has an unmatched quote; put a backslash before it, or omit --split-words");
        }
        position = end + 1;
        return text.substring(start, end);
    }

    private boolean readLine() {
        Job next = source.next();
        if (next == null) {
            return false;
        }
        if (!next.problem().isEmpty()) {
            throw new InputException(next.toShortString() + ": " + next.problem());
        }
        line = next;
        text = next.content().latin1();
        position = 0;
        return true;
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t' || c == '\n'; // an argument after ::: may contain newlines
    }

    @Override
    public long jobCount() {
        return count;
    }

    @Override
    public boolean isCountFinal() {
        return isExhausted;
    }
}
