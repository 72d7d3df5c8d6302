package dev.braid.cli.script;

import dev.braid.cli.program.ProgramCall;
import dev.braid.cli.program.Role;
import dev.braid.cli.program.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Summarizes the program calls that appear in a command, so that checks can treat scripts and plain commands alike. Words may contain
 * {@link Markers}. Shell code that the command passes on, as to {@code sh -c} or {@code ssh}, has an outline of its own.
 */
public final class Outline {

    /**
     * A word of the command.
     *
     * @param program the name of the program that receives it
     */
    public record Argument(String word, String program) {}

    /**
     * Shell code that a command passes on.
     *
     * @param caller the whole command
     * @param receiver the program that gets the code; the same as {@code caller} unless it is somewhere among a wrapper's arguments
     */
    private record Nested(ProgramCall caller, ProgramCall receiver, Outline outline) {}

    private final String script;
    private final Findings findings;
    private final List<ProgramCall> calls = new ArrayList<>();
    private final List<Nested> nested = new ArrayList<>();

    private Outline(String script, Findings findings) {
        this.script = script;
        this.findings = findings;
        for (SimpleCommand command : findings.commands) {
            var call = new ProgramCall(command.toProgramCall().words().stream().map(SimpleCommand::withDollars).toList());
            calls.add(call);
            call.possibleCalls().forEach(receiver ->
                    command.shellCode(receiver).ifPresent(code -> nested.add(new Nested(call, receiver, ofScript(code)))));
        }
    }

    /** Returns the outline of a command that runs without a shell. */
    public static Outline ofWords(List<String> words) {
        var findings = new Findings();
        findings.commands.add(new SimpleCommand(List.of(), words, List.of()));
        return new Outline("", findings);
    }

    /** Returns the outline of a script, up to the first construct that cannot be scanned. */
    public static Outline ofScript(String script) {
        var findings = new Findings();
        scan(script, findings);
        return new Outline(script, findings);
    }

    /** Returns the outline of a script whose last command gets one more argument. */
    public static Outline ofScript(String script, String argument) {
        int end = scan(script, new Findings()).map(CommandScanner.ArgumentPosition::offset).orElse(script.length());
        return ofScript(script.substring(0, end) + " " + argument + script.substring(end));
    }

    private static Optional<CommandScanner.ArgumentPosition> scan(String script, Findings findings) {
        try {
            return new CommandScanner(new Cursor(script), findings).scanScript();
        } catch (ScriptException e) {
            return Optional.empty(); // keep the partial findings; ShellScript reports the error if it matters
        }
    }

    /** Returns the text of the script; empty if no shell runs the command. */
    public String script() {
        return script;
    }

    public List<ProgramCall> calls() {
        return calls;
    }

    /** Returns the files that the script replaces with a command's standard output. */
    public List<String> redirectedOutputs() {
        return findings.standardOutputs.stream().map(SimpleCommand::withDollars).toList();
    }

    /** Returns the files that programs create, overwrite or delete. */
    public Stream<Argument> writtenOperands() {
        return arguments(ProgramCall::writes);
    }

    /** Returns the written operands and the targets of output redirections. */
    public Stream<Argument> writtenFiles() {
        return Stream.concat(
                writtenOperands(),
                all().flatMap(outline -> outline.findings.outputFiles.stream())
                        .map(word -> new Argument(SimpleCommand.withDollars(word), "the shell")));
    }

    /** Returns the arguments of the programs, except for code and other text that a program interprets itself. */
    public Stream<Argument> plainArguments() {
        return arguments((call, at) -> !call.isOwnSyntax(at));
    }

    /** Returns the placeholders in nested shell code. One that stands for a whole command is code on purpose, and is omitted. */
    public Stream<PastedInput> pastedInputs() {
        return nested.stream().flatMap(code -> Stream.concat(code.outline().placeholders(code.receiver()), code.outline().pastedInputs()));
    }

    /**
     * Returns a warning if input is evaluated as code in a way that {@link #pastedInputs} does not cover. {@code isInput} selects the
     * markers that hold input, by index.
     */
    public Optional<String> evaluationWarning(IntPredicate isInput) {
        var rules = new ValueRules(findings, Dialect.BASH);
        return new EvaluationWarning(isInput.and(index -> !rules.requiresNumber(index)))
                .find(findings.commands, rules.arithmetic())
                .or(() -> nested.stream().flatMap(code -> code.outline().evaluationWarning(isInput).stream()).findFirst());
    }

    /** Returns whether a word has the form {@code name=(…)}. */
    public static boolean isArrayAssignment(String word) {
        return SimpleCommand.isElementList(word);
    }

    /** Returns this outline and the nested ones, except where another program may replace braces, as <code>xargs -I{}</code> does. */
    private Stream<Outline> all() {
        return Stream.concat(Stream.of(this), nested.stream()
                .filter(code -> code.receiver().equals(code.caller()) && !code.caller().has(Trait.OWN_PLACEHOLDERS))
                .flatMap(code -> code.outline().all()));
    }

    private Stream<Argument> arguments(BiPredicate<ProgramCall, Integer> isSelected) {
        return all().flatMap(outline -> outline.calls.stream())
                .filter(call -> !call.has(Trait.OWN_PLACEHOLDERS))
                .flatMap(call -> IntStream.range(1, call.words().size())
                        .filter(at -> isSelected.test(call, at))
                        .mapToObj(at -> new Argument(call.words().get(at), call.program())));
    }

    private Stream<PastedInput> placeholders(ProgramCall receiver) {
        var rules = new ValueRules(findings, Dialect.BASH);
        return Markers.indexesIn(script)
                .filter(index -> !isCommand(index))
                .mapToObj(index -> new PastedInput(index, script, findings.quoting.getOrDefault(index, Quoting.BARE), rules, receiver));
    }

    private boolean isCommand(int index) {
        return findings.wholeWords.contains(index)
                && calls.stream().anyMatch(call -> call.words(Role.PROGRAM).contains(String.valueOf(Markers.of(index))));
    }
}
