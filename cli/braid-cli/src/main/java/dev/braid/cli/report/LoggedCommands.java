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
 * The commands in a job log, without their quotes. A log may be longer than the memory, so their words are kept in a Bloom filter, which misses
 * some differences in a log of millions of lines. For use by one thread at a time.
 */
final class LoggedCommands {

    private static final int FILTER_SHIFT = 6; // 2^26 bits
    private static final int ANY_PLACE = 0;

    /** The forms of a line that tell it from its neighbours, which its folder does not. */
    private static final Template FORMS = Template.ofText(Stream.of("{}", "{.}", "{/}", "{/.}").map(Bytes::of).toList(), Integer.MAX_VALUE);

    /** An argument of which no form is a word of any real command. */
    private static final Bytes IMPOSSIBLE = Bytes.of("k7Qz0xW3/k7Qz0xW3");

    /** The same for a script that accepts only numbers. */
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
     * Returns whether the command with the number of a line was run for this line. If its fixed words are the current ones, all others
     * must be the same, but for the slot. Otherwise the user has mended the command, or GNU parallel ran it, and a trace of the line is enough.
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
        List<Bytes> ofOtherLine = words(form, form.problem(other).isEmpty() ? other : job.replacing(IMPOSSIBLE_NUMBER), 1);
        boolean isOtherCommand = differing.stream().anyMatch(i -> isSameAt(i, command, ofOtherLine));
        Stream<Bytes> ownWords = command.stream().filter(word -> !ofOtherLine.contains(word));
        Stream<Bytes> forms = Stream.concat(FORMS.fill(job, 1).stream(), Stream.of(Bytes.join(ShellQuoter.unquote(job.content()))));
        return isOtherCommand && Stream.concat(ownWords, forms).anyMatch(word -> filter.get(hash(number, word, ANY_PLACE)));
    }

    private static List<Bytes> words(CommandForm form, Job job, int slot) {
        return form instanceof Template ? unwrap(form.fill(job, slot)) : words(Bytes.of(form.commandLine(job, slot)));
    }

    private static List<Bytes> words(Bytes commandLine) {
        return unwrap(ShellQuoter.unquote(commandLine));
    }

    /** Returns the words of the script in {@code bash -c SCRIPT}, because a script is logged with or without its shell. */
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

    /** Returns a number for the index of a word and the length of its command. */
    private static int place(List<Bytes> command, int index) {
        return command.size() << 16 | index;
    }

    private static int hash(int number, Bytes word, int place) {
        return mix(mix(mix(word.hashCode()) + number) + place) >>> FILTER_SHIFT;
    }

    /** Spreads similar numbers. */
    private static int mix(int value) {
        int product = value * 0x9e3779b9;
        return product ^ product >>> 15;
    }
}
