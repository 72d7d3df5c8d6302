package dev.braid.cli.template;

import dev.braid.cli.input.Job;
import dev.braid.cli.program.ProgramCall;
import dev.braid.cli.script.Markers;
import dev.braid.cli.script.Outline;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.ShellQuoter;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds commands that would delete or overwrite files by mistake. */
final class FileLossCheck {

    /** In a job, these names refer to a pipe, even if Braid's own output is redirected to a file. */
    private static final Pattern STANDARD_STREAM = Pattern.compile("-|/dev/std(?:out|err)|/(?:dev|proc/self)/fd/[12]");

    private FileLossCheck() {}

    /** Returns the file that every job would replace, as in {@code tar czf all.tgz}. */
    static Optional<Bytes> sharedOutput(MarkedCommand command, Job job) {
        ProgramCall call = command.outline().calls().getFirst();
        // Placeholders in a wrapper matter too. With env -C {}, the same name refers to a different file in each job.
        Stream<String> wrappers = call.words().stream().takeWhile(word -> !word.endsWith(call.program()));
        return call.replacedFile()
                .filter(file -> !STANDARD_STREAM.matcher(file).matches() && !varies(command, Stream.concat(wrappers, Stream.of(file))))
                .filter(_ -> job.isBlock() || varies(command, call.words().stream()))
                .map(command::typed);
    }

    private static boolean varies(MarkedCommand command, Stream<String> words) {
        return words.flatMapToInt(Markers::indexesIn).anyMatch(index -> !command.isLeftover(index));
    }

    /**
     * Returns an error message with a corrected command if a shell operator or an unexpanded placeholder would be treated as a file to
     * delete or overwrite.
     */
    static Optional<String> refusal(MarkedCommand command, CommandSettings settings, Job job) {
        List<Outline.Target> targets =
                command.outline().overwrittenFiles().filter(target -> leftovers(command, target).findAny().isPresent()).toList();
        List<Integer> leftovers = targets.stream().flatMapToInt(target -> leftovers(command, target)).boxed().toList();
        Optional<String> unknownColumn =
                leftovers.stream().map(command::symbol).filter(symbol -> !symbol.matches("[{}\\d./-]+")).findFirst();
        if (unknownColumn.isPresent() && settings.replaceText().isEmpty()) {
            return unknownColumn.map(new ColumnNames(job.columnNames())::describeUnknown);
        }
        String override = command.isScript() ? "put a backslash before each brace, outside quotes" : "add -q";
        return operatorReason(command)
                .or(() -> targets.stream().findFirst().map(target -> leftoverReason(command, settings, target)))
                .map(reason -> reason + ". If that is intended, " + override + "; otherwise use this command: "
                        + new Correction(command, settings, leftovers).commandLine());
    }

    private static IntStream leftovers(MarkedCommand command, Outline.Target target) {
        return Markers.indexesIn(target.word()).filter(command::isLeftover);
    }

    private static Optional<String> operatorReason(MarkedCommand command) {
        var call = new ProgramCall(command.plainWords());
        return IntStream.range(1, !command.isScript() && call.overwrites() ? call.words().size() : 0)
                .filter(i -> ShellOperators.isOperatorAsFile(call, i))
                .mapToObj(i -> "no shell runs the command, so " + call.program() + " would take "
                        + ShellQuoter.quote(command.typed(command.words().get(i)))
                        + " and any words after it for files, which it may delete or overwrite")
                .findFirst();
    }

    private static String leftoverReason(MarkedCommand command, CommandSettings settings, Outline.Target target) {
        Bytes symbol = new Bytes(command.symbol(leftovers(command, target).findFirst().orElseThrow()));
        return symbol + " is left as text " + (settings.replaceText().isPresent() ? "with -I" : "after ], ) or @") + ", so "
                + target.writer() + " would take " + command.typed(target.word()) + " literally, and files may be lost";
    }
}
