package dev.braid.cli.script;

import dev.braid.cli.text.ShellBuiltins;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds places where a script visibly hands its input to something that parses it as code. This is a heuristic, not a guarantee. */
final class EvaluationWarning {

    private static final Set<String> WRAPPERS = Set.of(
            "docker", "env", "exec", "find", "flock", "kubectl", "nice", "nohup", "setsid", "srun", "stdbuf", "sudo",
            "time", "timeout", "xargs");

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(\\w+)");
    private static final Pattern IDENTIFIER = Pattern.compile("(?<![#\\w])([A-Za-z_]\\w*)");

    private final IntPredicate isInput;

    /** The variables that were assigned input. */
    private final Set<String> tainted = new HashSet<>();

    /** @param isInput tests whether the placeholder with an index can have any text as its value */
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
                .map(program -> "the script passes the input to " + program + " as code, so malicious input can run commands; "
                        + remedy(program))
                .or(() -> arithmetic.stream()
                        .filter(text -> text.contains(SimpleCommand.DERIVED_VALUE) || usesTainted(IDENTIFIER, text))
                        .findFirst()
                        .map(_ -> "the input reaches arithmetic through a variable or a command, so malicious input can run commands; "
                                + "put the placeholder directly in arithmetic, as in n=$(({})), which accepts only numbers"));
    }

    private Optional<String> evaluator(SimpleCommand command) {
        List<String> words = Stream.concat(Stream.of(command.name()), command.arguments().stream()).toList();
        int candidates = WRAPPERS.contains(command.program()) ? words.size() : 1;
        for (int i = 0; i < candidates; i++) {
            String program = baseName(words.get(i));
            if ((i == 0 || !ShellBuiltins.contains(program))
                    && code(program, words.subList(i + 1, words.size()), command.input()).stream().anyMatch(this::hasInput)) {
                return Optional.of(program);
            }
        }
        return Optional.empty();
    }

    /** Returns the texts that a program parses as code. */
    private static List<String> code(String program, List<String> arguments, List<String> input) {
        return switch (program) {
            case "alias", "compgen", "eval", "trap", "watch" -> arguments;
            case "ash", "bash", "dash", "ksh", "mksh", "sh", "zsh" -> {
                List<String> script = operands(arguments, "-\\w*[oO]").limit(1).toList();
                yield script.isEmpty() || arguments.getFirst().equals("-s")
                        ? input
                        : valuesOf(arguments, "-\\w*c\\w*").isEmpty() ? List.of() : script;
            }
            case "ssh" -> {
                List<String> remote = operands(arguments, "-[BbcDEeFIiJLlmOopQRSWw]").skip(1).toList();
                yield remote.isEmpty() ? input : remote;
            }
            case "awk", "gawk", "mawk" -> arguments.contains("-f") ? List.of() : operands(arguments, "-[Fv]").limit(1).toList();
            case "python", "python3" -> arguments.isEmpty() || arguments.contains("-") ? input : valuesOf(arguments, "-c");
            case "su" -> arguments.stream().dropWhile(word -> !word.equals("-c")).toList();
            case "node", "perl", "Rscript", "ruby" -> valuesOf(arguments, "-\\w*[eE]");
            default -> List.of();
        };
    }

    private static Stream<String> operands(List<String> arguments, String optionWithValue) {
        int first = 0;
        while (first < arguments.size() && arguments.get(first).startsWith("-")) {
            first += arguments.get(first).matches(optionWithValue) ? 2 : 1;
        }
        return arguments.stream().skip(first);
    }

    /** Returns the values of an option, unless a script file comes first, to which the option then belongs. */
    private static List<String> valuesOf(List<String> arguments, String option) {
        return IntStream.range(1, arguments.size())
                .takeWhile(i -> !arguments.get(i - 1).matches("[^-].*[./].*"))
                .filter(i -> arguments.get(i - 1).matches(option))
                .mapToObj(arguments::get)
                .toList();
    }

    private static String remedy(String program) {
        return switch (program) {
            case "awk", "gawk", "mawk" -> "pass it as data, as in " + program + " -v name={}";
            case "ash", "bash", "dash", "ksh", "mksh", "sh", "zsh" -> "pass it as an argument, as in " + program + " -c '… \"$1\"' _ {}";
            case "alias", "eval", "ssh", "su", "trap", "watch" -> "quote it with \"$(printf %q {})\"";
            default -> "pass it as an argument or in an environment variable";
        };
    }

    private boolean hasInput(String text) {
        return Markers.indexesIn(text).anyMatch(isInput) || text.contains(SimpleCommand.DERIVED_VALUE) || usesTainted(VARIABLE, text);
    }

    private boolean usesTainted(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).anyMatch(tainted::contains);
    }

    private static String baseName(String file) {
        return file.substring(file.lastIndexOf('/') + 1);
    }
}
