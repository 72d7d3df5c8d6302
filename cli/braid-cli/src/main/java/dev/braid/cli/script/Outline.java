package dev.braid.cli.script;

import dev.braid.cli.program.ProgramCall;
import dev.braid.cli.program.Role;
import dev.braid.cli.program.Trait;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Summarizes the program calls that appear in a command, so that checks can treat scripts and plain commands alike. Words may contain
 * {@link Markers}.
 */
public final class Outline {

    /**
     * A file that gets deleted or overwritten.
     *
     * @param writer the name of the program
     */
    public record Target(String word, String writer) {}

    private final List<SimpleCommand> commands;
    private final List<ProgramCall> calls;
    private final List<String> outputFiles;

    private Outline(List<SimpleCommand> commands, List<String> outputFiles) {
        this.commands = commands;
        this.calls = commands.stream().map(SimpleCommand::toProgramCall).toList();
        this.outputFiles = outputFiles;
    }

    /** Returns the outline of a command that runs without a shell. */
    public static Outline ofWords(List<String> words) {
        return new Outline(List.of(new SimpleCommand(List.of(), words, List.of())), List.of());
    }

    /** Returns the outline of a script, up to the first construct that cannot be scanned. */
    public static Outline ofScript(String script) {
        var findings = new Findings();
        try {
            new CommandScanner(new Cursor(script), findings).scanScript();
        } catch (ScriptException e) {
            // Keep the partial result. ShellScript reports the error if it matters.
        }
        return new Outline(findings.commands, findings.outputFiles);
    }

    public List<ProgramCall> calls() {
        return calls;
    }

    /** Returns the file operands of programs that delete or overwrite them. */
    public Stream<Target> overwrittenOperands() {
        return callsWithFinalArguments()
                .filter(ProgramCall::overwrites)
                .flatMap(call -> call.words(Role.FILE).stream().map(word -> new Target(word, call.program())));
    }

    /** Returns the overwritten operands and the targets of output redirections, including those in nested {@code sh -c} scripts. */
    public Stream<Target> overwrittenFiles() {
        Stream<Target> nested = callsWithFinalArguments()
                .filter(call -> call.has(Trait.SHELL))
                .flatMap(call -> call.words(Role.CODE).stream())
                .flatMap(script -> ofScript(script).overwrittenFiles());
        Stream<Target> redirected = outputFiles.stream().map(word -> new Target(word, "the shell"));
        return Stream.concat(overwrittenOperands(), Stream.concat(redirected, nested));
    }

    /** Returns a warning if a program evaluates input as code. {@code isInput} selects the markers that hold input, by index. */
    public Optional<String> evaluationWarning(IntPredicate isInput) {
        return new EvaluationWarning(isInput).find(commands, List.of());
    }

    /** Returns whether a word has the form {@code name=(…)}. */
    public static boolean isArrayAssignment(String word) {
        return SimpleCommand.isElementList(word);
    }

    /** Omits commands such as <code>xargs -I{} rm {}</code>, in which another program replaces the braces. */
    private Stream<ProgramCall> callsWithFinalArguments() {
        return calls.stream().filter(call -> !call.has(Trait.OWN_PLACEHOLDERS));
    }
}
