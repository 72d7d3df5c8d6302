package dev.braid.cli.template;

import dev.braid.cli.input.Job;
import dev.braid.cli.program.ProgramCall;
import dev.braid.cli.program.Role;
import dev.braid.cli.script.Expansion;
import dev.braid.cli.script.PastedInput;
import dev.braid.cli.text.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The result of checking a command for common mistakes. It depends on the typed words and the columns, but never on the input's values.
 *
 * @param refusal why the command must not run
 * @param globs the words that {@link GlobCheck} should check
 * @param pastedInputs the inputs that become part of shell code
 * @param sharedOutput the file that every job would replace
 */
record CommandReview(
        Optional<String> refusal, List<String> warnings, List<GlobCheck.Candidate> globs, List<Pasted> pastedInputs,
        Optional<Bytes> sharedOutput) {

    /** @param symbol the placeholder as it was typed */
    record Pasted(PastedInput position, Placeholder placeholder, String symbol) {}

    /** @param isCommand tests whether a shell would find a command with the given name */
    static CommandReview of(TypedCommand typed, MarkedCommand.Kind kind, Job job, Predicate<String> isCommand) {
        CommandSettings settings = typed.settings();
        var command = new MarkedCommand(typed.template(), kind, settings, job);
        Optional<LiteralCheck> literals =
                settings.isLiteral() ? Optional.empty() : Optional.of(new LiteralCheck(command, settings, job, isCommand));
        List<String> warnings = new ArrayList<>();
        literals.flatMap(LiteralCheck::warning).ifPresent(warnings::add);
        evaluationWarning(command, settings).ifPresent(warnings::add);
        return new CommandReview(
                literals.flatMap(LiteralCheck::refusal).or(() -> batchRefusal(command, settings, job)),
                warnings,
                literals.map(check -> check.globs(typed.template().words(job))).orElse(List.of()),
                pastedInputs(command),
                settings.isLiteral() ? Optional.empty() : SharedOutputCheck.find(command, job));
    }

    /** Returns the reason why the command cannot run with this job's values, or an empty string if it can. */
    String problem(Job job) {
        if (refusal.isPresent() || pastedInputs.isEmpty()) {
            return refusal.orElse("");
        }
        return pastedInputs.stream()
                .flatMap(pasted -> pasted.placeholder().values(job, 1).stream()
                        .flatMap(value -> pasted.position().problem(value, pasted.symbol()).stream()))
                .findFirst()
                .orElse("");
    }

    private static Optional<String> batchRefusal(MarkedCommand command, CommandSettings settings, Job job) {
        Optional<String> refusal = BatchCheck.scriptNameRefusal(command, settings);
        return settings.expansion() == Expansion.JOINED
                ? refusal
                : refusal.or(() -> BatchCheck.codeRefusal(command))
                        .or(() -> BatchCheck.pathRefusal(command, settings.expansion()))
                        .or(() -> BatchCheck.unusedInputRefusal(command, job));
    }

    private static List<Pasted> pastedInputs(MarkedCommand command) {
        return command.outline().pastedInputs()
                .filter(position -> command.isInput(position.index()))
                .map(position -> new Pasted(
                        position, command.placeholder(position.index()), new Bytes(command.symbol(position.index())).toString()))
                .toList();
    }

    private static Optional<String> evaluationWarning(MarkedCommand command, CommandSettings settings) {
        String placeholder = settings.replaceText().map(Bytes::toString).orElse("{}");
        return !command.isScript() && runsInputAsCode(command.outline().calls().getFirst())
                ? Optional.empty()
                : command.outline().evaluationWarning(command::isInput).map(warning -> warning.replace("{}", placeholder));
    }

    /** Recognizes <code>python3 -c {}</code>, whose only purpose is to run the input. */
    private static boolean runsInputAsCode(ProgramCall call) {
        return String.join(" ", call.words(Role.CODE)).length() == 1;
    }
}
