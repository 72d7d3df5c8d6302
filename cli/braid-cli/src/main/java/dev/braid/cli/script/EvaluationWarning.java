package dev.braid.cli.script;

import dev.braid.cli.program.ProgramCall;
import dev.braid.cli.program.Role;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/**
 * Detects commands that have their input evaluated as code where Braid cannot check the value: in a language other than the shell's, or
 * after it has passed through a variable or a command. This is a heuristic, not a guarantee.
 */
final class EvaluationWarning {

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(\\w+)");
    private static final Pattern IDENTIFIER = Pattern.compile("(?<![#\\w])([A-Za-z_]\\w*)");

    private final IntPredicate isInput;

    /** The shell variables whose values are derived from the input. */
    private final Set<String> tainted = new HashSet<>();

    /** @param isInput tests whether the placeholder at a given index can contain arbitrary text */
    EvaluationWarning(IntPredicate isInput) {
        this.isInput = isInput;
    }

    Optional<String> find(List<SimpleCommand> commands, List<String> arithmetic) {
        for (SimpleCommand command : commands) {
            command.allAssignments().filter(this::hasInput).forEach(assignment -> tainted.add(SimpleCommand.variableOf(assignment)));
        }
        return commands.stream()
                .flatMap(command -> evaluator(command).stream())
                .findFirst()
                .map(call -> "the command passes the input to " + call.program() + " as code, so malicious input can run commands; "
                        + call.profile().safeForm())
                .or(() -> arithmetic.stream()
                        .filter(text -> text.contains(SimpleCommand.DERIVED_VALUE) || usesTainted(IDENTIFIER, text))
                        .findFirst()
                        .map(_ -> "the input reaches arithmetic through a variable or a command, so malicious input can run commands; "
                                + "put the placeholder directly in arithmetic, as in n=$(({})), which accepts only numbers"));
    }

    private Optional<ProgramCall> evaluator(SimpleCommand command) {
        return command.toProgramCall().possibleCalls()
                .filter(call -> (call.readsCodeFromStdin() ? command.input() : call.words(Role.CODE)).stream()
                        .anyMatch(command.shellCode(call).isPresent() ? this::hasIndirectInput : this::hasInput))
                .findFirst();
    }

    private boolean hasInput(String text) {
        return Markers.indexesIn(text).anyMatch(isInput) || hasIndirectInput(text);
    }

    private boolean hasIndirectInput(String text) {
        return text.contains(SimpleCommand.DERIVED_VALUE) || usesTainted(VARIABLE, text);
    }

    private boolean usesTainted(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).anyMatch(tainted::contains);
    }
}
