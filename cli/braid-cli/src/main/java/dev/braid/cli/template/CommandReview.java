package dev.braid.cli.template;

import dev.braid.cli.input.Job;
import dev.braid.cli.program.ProgramCall;
import dev.braid.cli.program.Role;
import dev.braid.cli.script.Expansion;
import dev.braid.cli.text.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The result of checking a command for common mistakes. It depends on the typed words and the columns, but never on the input's values.
 *
 * @param refusal why the command must not run
 * @param globs the words that {@link GlobWarning} should check
 * @param sharedOutput the file that every job would replace
 */
record CommandReview(Optional<String> refusal, List<String> warnings, List<Word> globs, Optional<Bytes> sharedOutput) {

    static CommandReview of(TypedCommand typed, MarkedCommand.Kind kind, Job job) {
        CommandSettings settings = typed.settings();
        var command = new MarkedCommand(typed.template(), kind, settings, job);
        boolean isPlain = !command.isScript() && !settings.isLiteral();
        List<Word> globs = isPlain ? GlobWarning.candidates(command).mapToObj(typed.template().words(job)::get).toList() : List.of();
        Optional<Bytes> sharedOutput = isPlain ? FileLossCheck.sharedOutput(command, job) : Optional.empty();
        return new CommandReview(findRefusal(command, settings, job), findWarnings(command, settings, job), globs, sharedOutput);
    }

    private static Optional<String> findRefusal(MarkedCommand command, CommandSettings settings, Job job) {
        if (settings.isLiteral()) {
            return settings.expansion() == Expansion.JOINED ? Optional.empty() : BatchCheck.codeRefusal(command);
        }
        Optional<String> refusal = FileLossCheck.refusal(command, settings, job);
        return settings.expansion() == Expansion.JOINED
                ? refusal
                : refusal.or(() -> BatchCheck.codeRefusal(command)).or(() -> BatchCheck.fileRefusal(command, settings.expansion()));
    }

    private static List<String> findWarnings(MarkedCommand command, CommandSettings settings, Job job) {
        List<String> warnings = new ArrayList<>();
        BatchCheck.unusedInputWarning(command, job).ifPresent(warnings::add);
        BatchCheck.scriptNameWarning(command).ifPresent(warnings::add);
        if (!settings.isLiteral()) {
            Optional<String> syntax = command.isScript() ? Optional.empty() : LiteralWarning.ofShellSyntax(command);
            syntax.or(() -> settings.replaceText().flatMap(_ -> LiteralWarning.ofLeftover(command, job)))
                    .or(() -> LiteralWarning.ofOptionValue(command))
                    .ifPresent(warnings::add);
        }
        if (!command.isScript() && !runsInputAsCommand(command.outline().calls().getFirst())) { // scripts have their own analysis
            String placeholder = settings.replaceText().map(Bytes::toString).orElse("{}");
            command.outline().evaluationWarning(command::isInput).ifPresent(warning -> warnings.add(warning.replace("{}", placeholder)));
        }
        return warnings;
    }

    /** Recognizes <code>sh -c {}</code>, whose only purpose is to run the input. */
    private static boolean runsInputAsCommand(ProgramCall call) {
        return String.join(" ", call.words(Role.CODE)).length() == 1;
    }
}
