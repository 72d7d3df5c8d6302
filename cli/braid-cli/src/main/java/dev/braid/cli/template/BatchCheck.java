package dev.braid.cli.template;

import dev.braid.cli.input.Grouping;
import dev.braid.cli.input.Job;
import dev.braid.cli.program.ProgramCall;
import dev.braid.cli.program.Role;
import dev.braid.cli.program.Trait;
import dev.braid.cli.script.Expansion;
import dev.braid.cli.script.Markers;
import dev.braid.cli.script.Outline;
import dev.braid.cli.script.Outline.Argument;
import dev.braid.cli.text.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds commands that would execute, misname or ignore some of a job's inputs. */
final class BatchCheck {

    /** Matches the ways in which a script uses all its arguments. */
    private static final Pattern ALL_ARGUMENTS = Pattern.compile("\\$\\{?[@*]|\\bfor \\w+\\s*[;\\s]\\s*do\\b");

    /** Matches a positional parameter. */
    private static final Pattern PARAMETER = Pattern.compile("(?<!\\\\)\\$(?:\\d|\\{\\d+)");

    /** Matches the ways in which a script can reach arguments that it does not name. */
    private static final Pattern OTHER_ARGUMENTS =
            Pattern.compile("\\$\\{?[#!]|\\b(?:shift|getopts|select|source|eval|argv|BASH_ARGV)\\b|(?<!\\S)\\. ");

    /** Matches a command that replaces the script's arguments. */
    private static final Pattern SET_ARGUMENTS = Pattern.compile("\\bset +(?:--|[^-+ ])");

    /** Matches quoted code and function bodies, which have their own arguments. */
    private static final String OTHER_SCOPES = "(?s)'[^']*'|(?:\\(\\)|\\bfunction +\\S+)\\s*\\{.*?[;\\n]\\s*}";

    /** Matches a directory or a file extension that is attached to a placeholder. */
    private static final Pattern PATH = Pattern.compile("/|\\.(?:\\w|" + Markers.ANY + ")");

    private static final Pattern POSITION = Pattern.compile("\\{-?\\d*[./]*}");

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
     * Returns an error message if the text around a placeholder is part of a file name, but is not repeated for each input. For example,
     * <code>-n 2 rm {}.bak</code> runs {@code rm a b.bak}.
     */
    static Optional<String> pathRefusal(MarkedCommand command, Expansion expansion) {
        Stream<Argument> written = command.outline().writtenOperands();
        Stream<Argument> paths = command.outline().plainArguments()
                .filter(argument -> !argument.program().equals("echo") && !argument.program().equals("printf"))
                .filter(argument -> Stream.of(argument.word().split(" ", -1))
                        .anyMatch(part -> hasList(command, part) && PATH.matcher(part).find()));
        return Stream.concat(written, paths)
                .filter(argument -> argument.word().length() > 1 && hasList(command, argument.word()))
                .filter(argument -> !expansion.repeats(argument.word(), command::isList))
                .findFirst()
                .map(argument -> command.typed(argument.word()) + ": only the first or last input of a job would get the text around the "
                        + "placeholder, so " + argument.program() + " would get wrong file names; use "
                        + (Expansion.REPEATED.repeats(argument.word(), command::isList)
                                ? "-N or -X, which repeat the word for each input"
                                : "one input per job"));
    }

    /**
     * Returns an error message if the command refers to single values only, and these do not cover all inputs of the job. With a count, as
     * in <code>-N 2 echo {1}</code>, the user has chosen which positions to skip, but a column name always refers to the first row.
     */
    static Optional<String> unusedInputRefusal(MarkedCommand command, Job job) {
        boolean hasCount = job.batch().filter(batch -> batch.grouping().size() == Grouping.AS_MANY_AS_FIT).isEmpty();
        String text = String.join(" ", command.words());
        List<Integer> inputs = Markers.indexesIn(text).filter(command::isInput).boxed().toList();
        boolean usesNames = !job.columnNames().isEmpty() && !inputs.stream().map(command::symbol).allMatch(POSITION.asMatchPredicate());
        if (job.inputCount() == 1 || job.isBlock() || (hasCount && !usesNames)) {
            return Optional.empty();
        }
        if (inputs.isEmpty() || hasList(command, text)) {
            return unusedParameterRefusal(command, job).filter(_ -> !hasCount);
        }
        List<Integer> positions = inputs.stream().map(index -> ((Placeholder.One) command.placeholder(index)).position()).toList();
        int size = job.arguments().size();
        long usedInputs = positions.stream()
                .map(position -> position < 0 ? size + position : position - 1)
                .filter(index -> index >= 0 && index < size)
                .map(index -> (long) index * job.inputCount() / size)
                .distinct()
                .count();
        boolean isRange = positions.contains(1) && positions.contains(-1); // as in echo from {1} to {-1}
        return usedInputs >= job.inputCount() || isRange
                ? Optional.empty()
                : Optional.of(new Bytes(command.symbol(inputs.getFirst())) + " stands for a single value, so the job's other inputs "
                        + "would be ignored; use {} for all of them, or one input per job");
    }

    /** Returns an error message if the first input of {@code sh -c '… "$@"'} would become {@code $0}, which the script does not use. */
    static Optional<String> scriptNameRefusal(MarkedCommand command, CommandSettings settings) {
        return shellsWithInputs(command)
                .filter(call -> call.role(call.words().size() - 2) == Role.CODE && !SET_ARGUMENTS.matcher(code(call)).find())
                .filter(call -> ignoresScriptName(code(call), settings))
                .findFirst()
                .map(call -> "the first input of each job would become $0, which the script ignores; put _ after the script, as in "
                        + call.program() + " -c '… \"$@\"' _");
    }

    private static boolean ignoresScriptName(String code, CommandSettings settings) {
        String own = code.replaceAll(OTHER_SCOPES, "");
        // With a single input, $1 is certain to be empty, unless it belongs to a function or a here-document.
        boolean missesOnlyInput = settings.columns() == 1 && settings.expansion() == Expansion.JOINED
                && PARAMETER.matcher(own).find() && !code.matches("(?s).*(?:\\(\\s*\\)|\\$\\{?0|<<).*");
        return missesOnlyInput || (ALL_ARGUMENTS.matcher(own).find() && !own.contains("$0") && !own.contains("${0"));
    }

    /** Finds {@code -X sh -c '… "$1"' _}. */
    private static Optional<String> unusedParameterRefusal(MarkedCommand command, Job job) {
        return shellsWithInputs(command)
                .filter(call -> !ALL_ARGUMENTS.matcher(code(call)).find() && !OTHER_ARGUMENTS.matcher(code(call)).find())
                .filter(call -> PARAMETER.matcher(code(call)).find() && countParameters(code(call)) < job.inputCount())
                .findFirst()
                .map(call -> "the script uses only some of its arguments, so the job's other inputs would be ignored; use "
                        + call.program() + " -c '… \"$@\"' _ for all of them, or one input per job");
    }

    /** Returns the calls of {@code sh -c} that get the job's inputs as their last arguments, and not as part of the code. */
    private static Stream<ProgramCall> shellsWithInputs(MarkedCommand command) {
        return command.outline().calls().stream()
                .flatMap(ProgramCall::possibleCalls)
                .filter(call -> call.has(Trait.SHELL) && !code(call).isEmpty() && !hasList(command, code(call)))
                .filter(call -> hasList(command, call.words().getLast()));
    }

    private static String code(ProgramCall call) {
        return String.join(" ", call.words(Role.CODE));
    }

    private static long countParameters(String code) {
        return PARAMETER.matcher(code).results().map(match -> match.group().replace("{", "")).distinct().count();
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
