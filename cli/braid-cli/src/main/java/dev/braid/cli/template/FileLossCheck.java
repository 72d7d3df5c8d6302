package dev.braid.cli.template;

import dev.braid.cli.input.Line;
import dev.braid.cli.program.ProgramCall;
import dev.braid.cli.script.Markers;
import dev.braid.cli.script.Outline;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.ShellQuoter;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Refuses a command in which a shell operator or a leftover placeholder would become a file that is deleted or overwritten. */
final class FileLossCheck {

    private FileLossCheck() {}

    /** Returns the reason and the corrected command; empty if the command may run. */
    static Optional<String> refusal(MarkedCommand command, CommandSettings settings, Line line) {
        List<Outline.Target> targets =
                command.outline().overwrittenFiles().filter(target -> leftovers(command, target).findAny().isPresent()).toList();
        List<Integer> leftovers = targets.stream().flatMapToInt(target -> leftovers(command, target)).boxed().toList();
        Optional<String> unknownColumn =
                leftovers.stream().map(command::symbol).filter(symbol -> !symbol.matches("[{}\\d./-]+")).findFirst();
        if (unknownColumn.isPresent() && settings.replaceText().isEmpty()) {
            return unknownColumn.map(new ColumnNames(line.columnNames())::describeUnknown);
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
