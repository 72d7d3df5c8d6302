package dev.braid.cli.script;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A command in a script. Its words have lost their quotes and the contents of their command substitutions, so a marker in a word is a value
 * that reaches the command directly. A quoted dollar sign is dropped, because it expands nothing.
 *
 * @param assignments the variable assignments before the name
 * @param words the name and the arguments
 * @param input text that is visibly sent to its standard input: here-documents, and the arguments of an {@code echo} that is piped into it
 */
record SimpleCommand(List<String> assignments, List<String> words, List<String> input) {

    static final Set<String> DECLARATIONS = Set.of("declare", "export", "local", "readonly", "typeset");

    private static final Set<String> PREFIXES = Set.of("", "env", "eval", "exec", "nice", "nohup", "sudo");

    /** Replaces the parenthesis of {@code a=(…)}, to tell that from {@code a="(…)"}. */
    static final char ELEMENTS = 0;

    SimpleCommand() {
        this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    /** Returns the name; empty if there are only assignments or redirections. */
    String name() {
        return call().findFirst().orElse("");
    }

    List<String> arguments() {
        return call().skip(1).toList();
    }

    /** Returns whether one more word would be run as a command, as after {@code exec}. */
    boolean wouldRunNextWord() {
        return PREFIXES.contains(name()) && arguments().stream().allMatch(word -> word.startsWith("-") || word.matches("(?s)\\w+=.*"));
    }

    /** Returns the assignments, including the ones that a declaration or a loop makes. */
    Stream<String> allAssignments() {
        List<String> arguments = arguments();
        if (name().equals("for")) {
            return arguments.stream().skip(2).map(value -> arguments.getFirst() + "=" + value);
        }
        return Stream.concat(assignments.stream(), arguments.stream().filter(word -> DECLARATIONS.contains(name()) && word.contains("=")));
    }

    /** Returns the name of the variable that an assignment sets. */
    static String variableOf(String assignment) {
        return assignment.replaceFirst("(?s)[\\[+=].*", "");
    }

    private Stream<String> call() {
        return words.stream().dropWhile(word -> word.equals("builtin") || word.equals("command") || word.equals("-p") || word.equals("--"));
    }
}
