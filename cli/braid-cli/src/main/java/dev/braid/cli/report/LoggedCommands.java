package dev.braid.cli.report;

import dev.braid.cli.input.InputException;
import dev.braid.cli.input.Job;
import dev.braid.cli.os.FdInput;
import dev.braid.cli.template.CommandForm;
import dev.braid.cli.template.Template;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.ShellQuoter;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The commands in a job log, which are the only evidence of a job's input if it has no checksum. They are read on demand, because a log may
 * not fit in memory. Not thread-safe.
 */
final class LoggedCommands {

    private static final int LENGTH_BITS = Integer.bitCount(LogLines.MAX_LINE_BYTES);
    private static final int WINDOW_BYTES = 8_192;
    private static final int MAX_EXCERPT_LENGTH = 60;

    /** The placeholders whose values identify an input. The directory is omitted, because many inputs usually share it. */
    private static final Template FORMS = Template.ofText(Stream.of("{}", "{.}", "{/}", "{/.}").map(Bytes::of).toList(), Integer.MAX_VALUE);

    /** A dummy argument that appears in no real command, whichever placeholder is applied to it. */
    private static final Bytes IMPOSSIBLE = Bytes.of("k7Qz0xW3/k7Qz0xW3");

    /** The equivalent of {@link #IMPOSSIBLE} for a script that accepts only numbers. */
    private static final Bytes IMPOSSIBLE_NUMBER = Bytes.of("7310468295730");

    private static final Pattern DUMMY = Pattern.compile(IMPOSSIBLE.latin1().replace('/', '|') + "|" + IMPOSSIBLE_NUMBER);

    private final Bytes log;

    /** The offset of each command in the log, followed by its length. */
    private final SparseArray places = new SparseArray();

    /** The part of the log that was read last. It usually holds the next command too, because entries are roughly in input order. */
    private String window = "";

    private long windowStart;

    LoggedCommands(Bytes log) {
        this.log = log;
    }

    void add(int number, long offset, Bytes command) {
        places.set(number, (offset << LENGTH_BITS) | command.latin1().length());
    }

    /** Returns the start of a job's command, for a message. */
    String excerpt(long number) {
        String command = read(number).toString();
        return command.length() <= MAX_EXCERPT_LENGTH ? command : command.substring(0, MAX_EXCERPT_LENGTH - 1) + "…";
    }

    /**
     * Returns false if the command that was logged under this job's number shows that it had another input.
     *
     * <p>If the constant text of the command is unchanged, the rest must match too, except for the slot number. Otherwise,
     * either the user has edited the command or GNU parallel wrote the log. It is then enough that the logged command contains some form
     * of the input, or that either command does not depend on the input.
     */
    boolean isFor(Job job, CommandForm form) {
        Bytes line = read(job.number());
        List<Bytes> logged = words(new Bytes(line.latin1().replace('\0', '\n'))); // GNU parallel logs a newline as NUL
        List<Bytes> command = words(form, job, 1);
        if (logged.equals(command)) {
            return true;
        }
        List<Bytes> inOtherSlot = words(form, job, 2);
        List<Integer> differing = IntStream.range(0, command.size())
                .filter(i -> isSameAt(i, command, inOtherSlot))
                .filter(i -> logged.size() != command.size() || !hasValue(logged.get(i), command.get(i)))
                .boxed()
                .toList();
        if (differing.isEmpty()) {
            return true;
        }
        Job other = job.replacing(IMPOSSIBLE);
        List<Bytes> withOtherInput = words(form, form.problem(other).isEmpty() ? other : job.replacing(IMPOSSIBLE_NUMBER), 1);
        boolean isSameCommand = logged.size() == command.size() && withOtherInput.size() == command.size()
                && differing.stream().allMatch(i -> fits(logged.get(i), withOtherInput.get(i)));
        if (isSameCommand) { // unless the whole line is still in its place, and only a placeholder has changed
            return IntStream.range(0, command.size()).anyMatch(i -> logged.get(i).equals(job.content())
                    && (command.get(i).equals(job.content()) ? !isSameAt(i, command, withOtherInput) : differing.size() == 1));
        }
        Stream<Bytes> ownWords = command.stream().filter(word -> !withOtherInput.contains(word));
        Stream<Bytes> forms = Stream.concat(FORMS.fill(job, 1).stream(), Stream.of(Bytes.join(ShellQuoter.unquote(job.content()))));
        Bytes text = Bytes.join(logged);
        return Stream.concat(ownWords, forms).anyMatch(word -> logged.contains(word) || text.equals(word))
                || withOtherInput.stream().anyMatch(pattern -> hasOtherPrefix(logged, job.content(), pattern))
                || command.equals(withOtherInput)
                || line.equals(read(job.number() - 1))
                || line.equals(read(job.number() + 1));
    }

    private Bytes read(long number) {
        long place = places.get(number);
        long start = place >>> LENGTH_BITS;
        int length = (int) (place & LogLines.MAX_LINE_BYTES);
        if (start < windowStart || start + length > windowStart + window.length()) {
            try (FdInput in = FdInput.open(log)) {
                window = in.readAt(start, Math.max(length, WINDOW_BYTES)).latin1();
                windowStart = start;
            } catch (IOException e) {
                throw new InputException("cannot resume: the job log cannot be read: " + e.getMessage());
            }
        }
        int from = (int) (start - windowStart);
        return new Bytes(window.substring(from, Math.min(window.length(), from + length)));
    }

    /** GNU parallel quotes a value even if its placeholder is already in quotes, and Braid has logged the CRLF in a CSV field as LF. */
    private static boolean hasValue(Bytes loggedWord, Bytes value) {
        return loggedWord.equals(value)
                || loggedWord.latin1().equals(value.latin1().replace("\r\n", "\n"))
                || Bytes.join(ShellQuoter.unquote(loggedWord)).equals(value);
    }

    /** Returns whether the word has the text that surrounds the dummy argument in {@code pattern}. */
    private static boolean fits(Bytes word, Bytes pattern) {
        String[] texts = DUMMY.split(pattern.latin1(), -1);
        return texts.length > 1 && word.latin1().startsWith(texts[0]) && word.latin1().endsWith(texts[texts.length - 1]);
    }

    /** Returns whether a logged word differs only in the text before the input, as after a change of directory or host. */
    private static boolean hasOtherPrefix(List<Bytes> logged, Bytes input, Bytes pattern) {
        String[] texts = DUMMY.split(pattern.latin1(), -1);
        if (texts.length == 1) {
            return false;
        }
        Pattern end = Pattern.compile("(?<![\\p{Alnum} ])" + Pattern.quote(input.latin1() + texts[texts.length - 1]) + "\\z");
        return logged.stream().anyMatch(word -> end.matcher(word.latin1()).find());
    }

    private static List<Bytes> words(CommandForm form, Job job, int slot) {
        return form instanceof Template ? unwrap(form.fill(job, slot)) : words(Bytes.of(form.commandLine(job, slot)));
    }

    private static List<Bytes> words(Bytes commandLine) {
        return unwrap(ShellQuoter.unquote(commandLine));
    }

    /** Unwraps {@code bash -c SCRIPT} into the words of the script, because a script may be logged with or without its shell. */
    private static List<Bytes> unwrap(List<Bytes> command) {
        boolean isScript = command.size() == 3 && command.get(0).latin1().endsWith("sh") && command.get(1).latin1().equals("-c");
        boolean isLineInBash = command.size() == 4 && Bytes.join(command.subList(0, 3)).latin1().equals("bash -c --");
        if (isLineInBash) { // an earlier version may have logged the same line with sh
            return List.of(Bytes.of("sh"), command.get(1), command.get(2), command.get(3));
        }
        return isScript ? ShellQuoter.unquote(command.get(2)) : command;
    }

    private static boolean isSameAt(int index, List<Bytes> command, List<Bytes> other) {
        return index < other.size() && command.get(index).equals(other.get(index));
    }
}
