package dev.braid.cli.script;

import dev.braid.cli.program.ProgramCall;
import dev.braid.cli.program.ProgramTable;
import dev.braid.cli.program.Role;
import dev.braid.cli.program.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A command in a script. Quotes and the contents of command substitutions are stripped from its words, so any remaining marker is a value
 * that is passed directly to the command. Quoted dollar signs are replaced, because they do not start an expansion.
 *
 * @param assignments the variable assignments before the name
 * @param words the name and the arguments
 * @param input the text known to reach its standard input, from here-documents or from an {@code echo} that is piped into it
 */
record SimpleCommand(List<String> assignments, List<String> words, List<String> input) {

    static final Set<String> DECLARATIONS = Set.of("declare", "export", "local", "readonly", "typeset");

    /** Replaces the opening parenthesis of the array assignment {@code a=(…)}, to distinguish it from the string {@code a="(…)"}. */
    static final char ELEMENTS = 0;

    /** Represents a command substitution whose output is derived from a placeholder, such as <code>$(basename {})</code>. */
    static final String DERIVED_VALUE = "\1";

    /** Replaces a dollar sign that does not start an expansion. */
    static final char QUOTED_DOLLAR = 2;

    SimpleCommand() {
        this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    /** Returns the name; empty if there are only assignments or redirections. */
    String name() {
        return call().findFirst().orElse("");
    }

    /** Returns the name without its directory. */
    String program() {
        return name().substring(name().lastIndexOf('/') + 1);
    }

    /** Returns the arguments that the command is known to print, in whole or in part. */
    List<String> output() {
        boolean copies = ProgramTable.lookUp(name()).has(Trait.PRINTS_ARGUMENTS)
                && words.stream().noneMatch(word -> word.contains("%q"));
        return copies ? arguments() : List.of();
    }

    ProgramCall toProgramCall() {
        return new ProgramCall(Stream.concat(Stream.of(name()), arguments().stream()).toList());
    }

    /**
     * Returns the code that a shell will parse, if {@code receiver} takes shell code and its text is known.
     *
     * @param receiver this command, or a call among its arguments
     */
    Optional<String> shellCode(ProgramCall receiver) {
        if (!receiver.profile().has(Trait.SHELL) && !receiver.profile().has(Trait.CALLS_SHELL)) {
            return Optional.empty();
        }
        List<String> parts = receiver.readsCodeFromStdin()
                ? input.stream().dropWhile(word -> word.matches("-[neE]+")).toList() // the options of echo
                : receiver.words(Role.CODE);
        String code = withDollars(String.join(" ", parts));
        boolean isFormat = receiver.readsCodeFromStdin() && parts.size() > 1 && parts.getFirst().contains("%"); // printf moves the rest
        return Optional.of(code).filter(_ -> !code.isEmpty() && !code.startsWith(":::") && !isFormat);
    }

    /** Restores the quoted dollar signs of a word, so that it is the text that the program receives. */
    static String withDollars(String word) {
        return word.replace(QUOTED_DOLLAR, '$');
    }

    List<String> arguments() {
        return call().skip(1).toList();
    }

    /** Returns whether one more word would be run as a command, as after {@code exec}. */
    boolean wouldRunNextWord() {
        return (program().isEmpty() || ProgramTable.lookUp(name()).has(Trait.PREFIX))
                && call().skip(1).allMatch(word -> word.startsWith("-") || word.matches("(?s)\\w+=.*"));
    }

    /** Returns the assignments, including the ones that a declaration, a loop or {@code read} makes. */
    Stream<String> allAssignments() {
        List<String> arguments = arguments();
        if (name().equals("for")) {
            return arguments.stream().skip(2).map(value -> arguments.getFirst() + "=" + value);
        }
        if (name().equals("read")) {
            return arguments.stream().flatMap(variable -> input.stream().map(value -> variable + "=" + value));
        }
        return Stream.concat(assignments.stream(), arguments.stream().filter(word -> DECLARATIONS.contains(name()) && word.contains("=")));
    }

    /** Returns the name of the variable that an assignment sets. */
    static String variableOf(String assignment) {
        return assignment.replaceFirst("(?s)[\\[+=].*", "");
    }

    static boolean isElementList(String assignment) {
        return assignment.contains("=" + ELEMENTS);
    }

    private Stream<String> call() {
        return words.stream().dropWhile(word -> word.equals("builtin") || word.equals("command") || word.equals("-p") || word.equals("--"));
    }
}
