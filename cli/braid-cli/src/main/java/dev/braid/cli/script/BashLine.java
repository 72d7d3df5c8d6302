package dev.braid.cli.script;

import dev.braid.cli.program.ProgramCall;
import dev.braid.cli.program.Role;
import dev.braid.cli.text.BashSyntax;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides whether an input line that is run as a command needs bash. All other lines run in {@code sh}, because bash would change their
 * meaning: it expands the braces in <code>grep -E a{1,2}</code>, and its {@code echo} ignores escape sequences.
 */
public final class BashLine {

    private static final Pattern BRACE_LIST = Pattern.compile("(?<![$\\\\])\\{[\\w./+-]*+(?:,[\\w./+-]*+)++}");
    private static final Pattern QUANTIFIER = Pattern.compile("\\{\\d*,\\d*}");
    private static final Pattern REGEX_SYNTAX = Pattern.compile("[\\^|]|\\.[*+]|\\$$|^s/.*/|(?:[\\])]|(?<!\\w)\\.)" + Markers.ANY);
    private static final Pattern REGEX_OPTION = Pattern.compile("-[\\w-]*(?:regex|pattern|grep|match)");
    private static final Pattern FILE_SYNTAX = Pattern.compile("/|\\.\\w|\\w[._-]\\w*" + Markers.ANY);
    private static final Pattern ECHO_ESCAPES = Pattern.compile("-[nE]*e[neE]*");

    private final List<String> braceLists = new ArrayList<>();
    private final Set<Integer> expanded = new HashSet<>();
    private final Set<Integer> literal = new HashSet<>();

    private BashLine() {}

    /**
     * Returns the script to pass to bash, or empty if the line should run in {@code sh}. Braces in regex quantifiers and curl URLs are
     * escaped, so that bash does not expand them.
     *
     * @param line the input line, with one character per byte
     * @param functions the names of the exported functions
     */
    public static Optional<String> scriptFor(String line, Set<String> functions) {
        boolean needsScan = (line.contains("{") && line.contains(","))
                || line.contains("source")
                || (line.contains("echo") && line.contains("-"))
                || functions.stream().anyMatch(line::contains);
        return needsScan ? new BashLine().scan(line, functions) : BashSyntax.findIn(line).map(_ -> line);
    }

    private Optional<String> scan(String line, Set<String> functions) {
        String marked = BRACE_LIST.matcher(line).replaceAll(this::mark);
        var findings = new Findings();
        try {
            new CommandScanner(new Cursor(marked), findings).scanScript();
        } catch (ScriptException e) {
            return BashSyntax.findIn(line).map(_ -> line);
        }
        findings.commands.stream()
                .filter(command -> !command.name().equals("[[")) // bash does not expand braces inside [[ ]]
                .flatMap(command -> command.toProgramCall().possibleCalls())
                .forEach(call -> classify(call, index -> findings.quoting.get(index) == Quoting.BARE));
        expanded.removeAll(literal);
        String script = Markers.replace(marked, index -> (literal.contains(index) ? "\\" : "") + braceLists.get(index));
        boolean needsBash = !expanded.isEmpty()
                || BashSyntax.findIn(script).isPresent()
                || findings.commands.stream().anyMatch(command -> functions.contains(command.name()) || usesBashBuiltin(command));
        return needsBash ? Optional.of(script) : Optional.empty();
    }

    private String mark(MatchResult list) {
        if (braceLists.size() == Markers.MAX_COUNT) {
            return list.group();
        }
        braceLists.add(list.group());
        return String.valueOf(Markers.of(braceLists.size() - 1));
    }

    /**
     * Classifies unquoted brace lists. A list in a URL argument is literal. A list that could be a regex quantifier is literal in a pattern
     * and expanded in a file name; anywhere else, it is left to whichever shell the rest of the line needs.
     */
    private void classify(ProgramCall call, IntPredicate isUnquoted) {
        for (int i = 1; i < call.words().size(); i++) {
            String word = call.words().get(i);
            for (int index : Markers.indexesIn(word).filter(isUnquoted).toArray()) {
                boolean mayBeQuantifier = QUANTIFIER.matcher(braceLists.get(index)).matches();
                if (call.role(i) == Role.URL || (mayBeQuantifier && isPattern(call, i))) {
                    literal.add(index);
                } else if (mayBeQuantifier && !word.contains("://") && (call.role(i) == Role.FILE || FILE_SYNTAX.matcher(word).find())) {
                    expanded.add(index);
                }
            }
        }
    }

    private static boolean isPattern(ProgramCall call, int at) {
        String word = call.words().get(at);
        return switch (call.role(at)) {
            case TEXT, CODE -> true;
            case FILE -> false;
            default -> REGEX_SYNTAX.matcher(word).find()
                    || REGEX_OPTION.matcher(word.startsWith("-") ? word : call.words().get(at - 1)).lookingAt();
        };
    }

    private static boolean usesBashBuiltin(SimpleCommand command) {
        Stream<String> options = command.arguments().stream().takeWhile(word -> word.startsWith("-"));
        return command.name().equals("source") || (command.name().equals("echo") && options.anyMatch(ECHO_ESCAPES.asMatchPredicate()));
    }
}
