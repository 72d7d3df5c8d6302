package dev.braid.cli.template;

import dev.braid.cli.input.Grouping;
import dev.braid.cli.input.Job;
import dev.braid.cli.program.ProgramCall;
import dev.braid.cli.program.Role;
import dev.braid.cli.program.Trait;
import dev.braid.cli.script.Expansion;
import dev.braid.cli.script.Markers;
import dev.braid.cli.script.Outline;
import dev.braid.cli.text.Bytes;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds commands that are safe with one input per job, but would execute, destroy or ignore inputs if a job had several. */
final class BatchCheck {

    /** Matches the ways in which a script uses all its arguments. */
    private static final Pattern ALL_ARGUMENTS = Pattern.compile("\\$\\{?[@*]|\\bfor \\w+\\s*[;\\s]\\s*do\\b");

    /** Matches quoted code and function bodies, which have their own arguments. */
    private static final String OTHER_SCOPES = "(?s)'[^']*'|\\(\\)\\s*\\{.*?[;\\n]\\s*}";

    private BatchCheck() {}

    /** Returns an error message if an input could be executed as code, or empty if no such risk is detected. */
    static Optional<String> codeRefusal(MarkedCommand command) {
        return command.outline().calls().stream()
                .flatMap(call -> IntStream.range(1, call.words().size())
                        .filter(i -> hasList(command, call.words().get(i)) && !acceptsList(call, i))
                        .mapToObj(i -> command.typed(call.words().get(i)) + ": with several inputs per job, this expands to several "
                                + "arguments, and " + command.typed(call.words().getFirst()) + " could run inputs as code or ignore them; "
                                + "use {1} and {2} for single inputs, or pass them last, as in sh -c '… \"$@\"' _ {}"))
                .findFirst();
    }

    /**
     * Returns an error message if an input file could be deleted or overwritten by mistake. For example, <code>-n 2 rm {}.bak</code> runs
     * {@code rm a b.bak}.
     */
    static Optional<String> fileRefusal(MarkedCommand command, Expansion expansion) {
        return command.outline().overwrittenOperands()
                .filter(target -> target.word().length() > 1 && hasList(command, target.word()))
                .filter(target -> !expansion.repeats(target.word(), command::isList))
                .findFirst()
                .map(target -> command.typed(target.word()) + ": only the first or last input of a job would get the text around the "
                        + "placeholder, so " + target.writer() + " could delete or overwrite the others; use "
                        + (expansion == Expansion.SPLIT ? "-N or -X, which repeat the word for each input" : "one input per job"));
    }

    /** Returns a warning if the command uses only single-value placeholders, and these cannot cover all inputs of the job. */
    static Optional<String> unusedInputWarning(MarkedCommand command, Job job) {
        String text = String.join(" ", command.words());
        return job.batch()
                .filter(batch -> batch.inputs().size() > 1 && !hasList(command, text))
                .filter(batch -> batch.grouping().size() == Grouping.AS_MANY_AS_FIT || !job.columnNames().isEmpty())
                .flatMap(_ -> Markers.indexesIn(text).filter(command::isInput).mapToObj(command::symbol).findFirst())
                .map(symbol -> new Bytes(symbol) + " stands for a single value, so a job's other inputs may be ignored; "
                        + "use {} for all of them, or one input per job");
    }

    /** Returns a warning if {@code sh -c '… "$@"'} lacks an argument for {@code $0}, so that the first input would become {@code $0}. */
    static Optional<String> scriptNameWarning(MarkedCommand command) {
        return command.outline().calls().stream()
                .flatMap(ProgramCall::possibleCalls)
                .filter(call -> call.has(Trait.SHELL) && call.role(Math.max(0, call.words().size() - 2)) == Role.CODE)
                .filter(call -> hasList(command, call.words().getLast()))
                .filter(call -> call.words(Role.CODE).stream().map(code -> code.replaceAll(OTHER_SCOPES, ""))
                        .anyMatch(code -> ALL_ARGUMENTS.matcher(code).find() && !code.contains("$0") && !code.contains("${0")))
                .findFirst()
                .map(call -> "the first input of each job becomes $0, so \"$@\" omits it; put _ after the script, as in "
                        + call.program() + " -c '… \"$@\"' _");
    }

    private static boolean hasList(MarkedCommand command, String word) {
        return Markers.indexesIn(word).anyMatch(command::isList);
    }

    private static boolean acceptsList(ProgramCall call, int at) {
        String word = call.words().get(at);
        if (call.role(at) == Role.CODE) {
            return call.has(Trait.JOINS_CODE) && !word.contains(" ");
        }
        if (call.has(Trait.SETS_VARIABLES)) {
            return Outline.isArrayAssignment(word);
        }
        return IntStream.range(at + 1, call.words().size()).noneMatch(i -> call.role(i) == Role.CODE || call.role(i) == Role.PROGRAM);
    }
}
