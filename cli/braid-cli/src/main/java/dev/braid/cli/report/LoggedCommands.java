package dev.braid.cli.report;

import dev.braid.cli.input.Job;
import dev.braid.cli.template.CommandForm;
import dev.braid.cli.template.Template;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.ShellQuoter;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The commands in a job log, with shell quoting removed. A log may not fit in memory, so the words are kept in a Bloom filter, which can
 * miss some differences if there are millions of entries. Not thread-safe.
 */
final class LoggedCommands {

    private static final int FILTER_SHIFT = 6; // 2^26 bits
    private static final int ANY_PLACE = 0;

    /** The placeholders whose values identify an input. The directory is omitted, because many inputs usually share it. */
    private static final Template FORMS = Template.ofText(Stream.of("{}", "{.}", "{/}", "{/.}").map(Bytes::of).toList(), Integer.MAX_VALUE);

    /** A dummy argument that appears in no real command, whichever placeholder is applied to it. */
    private static final Bytes IMPOSSIBLE = Bytes.of("k7Qz0xW3/k7Qz0xW3");

    /** The equivalent of {@link #IMPOSSIBLE} for a script that accepts only numbers. */
    private static final Bytes IMPOSSIBLE_NUMBER = Bytes.of("7310468295730");

    private final BitSet filter = new BitSet();

    void add(int number, Bytes quotedCommand) {
        List<Bytes> command = words(quotedCommand);
        for (int i = 0; i < command.size(); i++) {
            filter.set(hash(number, command.get(i), place(command, i)));
            filter.set(hash(number, command.get(i), ANY_PLACE));
        }
        filter.set(hash(number, Bytes.join(command), ANY_PLACE));
    }

    /**
     * Returns whether the command that was logged under this job's number had the same input.
     *
     * <p>If the constant words of the command are unchanged, the remaining words must match too, except for the slot number. Otherwise,
     * either the user has edited the command or GNU parallel wrote the log. It is then enough that the logged command contains some form
     * of the input.
     */
    boolean isFor(Job job, CommandForm form) {
        int number = (int) job.number();
        List<Bytes> command = words(form, job, 1);
        List<Bytes> inOtherSlot = words(form, job, 2);
        List<Integer> differing = IntStream.range(0, command.size())
                .filter(i -> isSameAt(i, command, inOtherSlot) && !filter.get(hash(number, command.get(i), place(command, i))))
                .boxed()
                .toList();
        if (differing.isEmpty()) {
            return true;
        }
        Job other = job.replacing(IMPOSSIBLE);
        List<Bytes> withOtherInput = words(form, form.problem(other).isEmpty() ? other : job.replacing(IMPOSSIBLE_NUMBER), 1);
        boolean isOtherCommand = differing.stream().anyMatch(i -> isSameAt(i, command, withOtherInput));
        Stream<Bytes> ownWords = command.stream().filter(word -> !withOtherInput.contains(word));
        Stream<Bytes> forms = Stream.concat(FORMS.fill(job, 1).stream(), Stream.of(Bytes.join(ShellQuoter.unquote(job.content()))));
        return isOtherCommand && Stream.concat(ownWords, forms).anyMatch(word -> filter.get(hash(number, word, ANY_PLACE)));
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

    /** Encodes the index of a word and the length of its command in one number. */
    private static int place(List<Bytes> command, int index) {
        return command.size() << 16 | index;
    }

    private static int hash(int number, Bytes word, int place) {
        return mix(mix(mix(word.hashCode()) + number) + place) >>> FILTER_SHIFT;
    }

    /** Scrambles the bits, so that similar values get very different hashes. */
    private static int mix(int value) {
        int product = value * 0x9e3779b9;
        return product ^ product >>> 15;
    }
}
