package dev.braid.cli.script;

import dev.braid.cli.text.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Restricts the values of placeholders in positions where quoting is not enough. Bash evaluates arithmetic operands and array subscripts
 * after expanding them, so it would run the command in a value such as {@code a[$(reboot)]}.
 */
final class ValueRules {

    private static final Pattern COMPARISON = Pattern.compile("-(?:eq|ne|lt|le|gt|ge)");
    private static final Pattern HEX_VALUE = Pattern.compile("(?:16#|0[xX])" + Markers.ANY);
    private static final Pattern CONVERSION = Pattern.compile("%[-+ #'\\d.l]*[a-zA-Z]");
    private static final Set<String> BUILTIN_INTEGERS = Set.of("HISTCMD", "OPTIND", "RANDOM", "SECONDS", "SRANDOM");

    /** The restrictions on a value, ordered from strictest to most lenient. */
    private enum Rule {
        NUMBER(" *[-+]?(?:\\d+|0[xX]\\p{XDigit}+) *", "is not a whole number, but the script uses it in arithmetic or a numeric test"),
        HEX_DIGITS("\\p{XDigit}+", "is not a hexadecimal number, but the script uses it as one"),
        NAME("(?!-)[^\\[($`]*", "is not safe where the script expects a variable name or an array"),
        NO_SUBSCRIPT("[^\\[$`]*", "is not safe where the script expects a number or the key of an array"),
        OPERAND("(?s)(?!-v).*", "would be read as the option -v of printf or test");

        private final Pattern allowed;
        private final String violation;

        Rule(String allowed, String violation) {
            this.allowed = Pattern.compile(allowed);
            this.violation = violation;
        }
    }

    private final Dialect dialect;
    private final Map<Integer, Rule> rules = new HashMap<>();
    private final Set<Integer> inTests = new HashSet<>();
    private final List<String> arithmetic = new ArrayList<>();
    private final Set<String> integers = new HashSet<>(BUILTIN_INTEGERS);
    private final Set<String> arrays = new HashSet<>();
    private final Set<String> associativeArrays = new HashSet<>();

    ValueRules(Findings findings, Dialect dialect) {
        this.dialect = dialect;
        arithmetic.addAll(findings.arithmetic);
        findings.subscripts.forEach(subscript -> arrays.add(subscript.array()));
        for (SimpleCommand command : findings.commands) {
            addCommand(command);
            command.allAssignments().forEach(this::addAssignment);
        }
        for (Findings.Subscript subscript : findings.subscripts) {
            if (associativeArrays.contains(subscript.array())) {
                require(Rule.NO_SUBSCRIPT, subscript.text());
            } else {
                arithmetic.add(subscript.text());
            }
        }
        arithmetic.forEach(this::addArithmetic);
        findings.inRanges.forEach(index -> rules.put(index, Rule.NUMBER));
    }

    static boolean isNumber(String value) {
        return Rule.NUMBER.allowed.matcher(value).matches();
    }

    boolean requiresNumber(int index) {
        return rules.get(index) == Rule.NUMBER;
    }

    /** Returns an error message if the value is not allowed for the placeholder at {@code index}. */
    Optional<String> violation(int index, Bytes value) {
        return Optional.ofNullable(rules.get(index))
                .filter(rule -> !rule.allowed.matcher(value.latin1()).matches())
                .map(rule -> describe(rule, value));
    }

    /** Returns an error message if the placeholder at {@code index} cannot safely expand to these separate words. */
    Optional<String> violationAsWords(int index, List<Bytes> words) {
        return Optional.of(new Bytes("-v"))
                .filter(option -> inTests.contains(index) && words.size() > 1 && words.contains(option))
                .map(option -> describe(Rule.OPERAND, option));
    }

    private static String describe(Rule rule, Bytes value) {
        return "\"" + value + "\" " + rule.violation + "; correct the input, or move the placeholder";
    }

    /** Returns all text that the shell evaluates as arithmetic. */
    List<String> arithmetic() {
        return arithmetic;
    }

    private void addArithmetic(String text) {
        require(Rule.NUMBER, HEX_VALUE.matcher(text).replaceAll(""));
        require(Rule.HEX_DIGITS, text);
    }

    private void addCommand(SimpleCommand command) {
        List<String> arguments = command.arguments();
        switch (command.name()) {
            case "integer", "let" -> arithmetic.addAll(arguments);
            // Zsh and ksh evaluate the arguments of these builtins as arithmetic.
            case "exit", "return", "shift" -> arguments.forEach(word -> require(Rule.NUMBER, word));
            case "repeat" -> arguments.stream().limit(1).forEach(arithmetic::add);
            case "ulimit" -> arguments.forEach(word -> require(Rule.NO_SUBSCRIPT, word));
            case "[[" -> arithmetic.addAll(addTest(arguments));
            case "[", "test" -> addTestCommand(arguments);
            case "printf" -> addPrintf(arguments);
            case "getopts" -> arguments.stream().skip(1).limit(1).forEach(this::addName);
            case "read" -> IntStream.range(0, arguments.size())
                    // Skip the values of -d, -i and -p, which are not variable names.
                    .filter(i -> i == 0 || !arguments.get(i - 1).matches("-[ers]*[dip]"))
                    .forEach(i -> addName(arguments.get(i)));
            case "mapfile", "readarray", "unset", "wait" -> arguments.forEach(this::addName);
            default -> {
                if (SimpleCommand.DECLARATIONS.contains(command.name())) { // a guarded case would be linked at every startup
                    addDeclaration(arguments);
                }
            }
        }
    }

    private void addTestCommand(List<String> words) {
        List<String> numbers = addTest(words);
        if (dialect != Dialect.BASH) {
            numbers.forEach(word -> require(Rule.NUMBER, word));
        }
        words.stream().flatMapToInt(Markers::indexesIn).forEach(inTests::add);
    }

    /** Returns the operands of the numeric comparisons. */
    private List<String> addTest(List<String> words) {
        List<String> operands = new ArrayList<>();
        for (int i = 0; i + 1 < words.size(); i++) {
            String word = words.get(i);
            String next = words.get(i + 1);
            if (i > 0 && COMPARISON.matcher(word).matches()) {
                operands.addAll(List.of(words.get(i - 1), next));
            } else if (word.equals("-v") || word.equals("-t")) {
                addName(next);
            } else if (Markers.occurIn(word) && Markers.occurIn(next)) {
                require(Rule.OPERAND, word);
            }
        }
        return operands;
    }

    private void addPrintf(List<String> words) {
        String first = words.isEmpty() ? "" : words.getFirst();
        if (first.startsWith("-v")) {
            addName(first.equals("-v") && words.size() > 1 ? words.get(1) : first);
        } else if (!first.isEmpty()) {
            require(Rule.OPERAND, first.substring(0, 1));
            // Zsh and ksh evaluate the arguments of numeric conversions.
            List<String> conversions = CONVERSION.matcher(first.replace("%%", "")).results().map(MatchResult::group).toList();
            for (int i = 1; i < words.size() && !conversions.isEmpty(); i++) {
                if (conversions.get((i - 1) % conversions.size()).matches(".*[diouxXeEfgG]")) {
                    require(Rule.NO_SUBSCRIPT, words.get(i));
                }
            }
        }
    }

    private void addDeclaration(List<String> words) {
        String flags = words.stream().takeWhile(word -> word.startsWith("-")).collect(Collectors.joining());
        for (String word : words) {
            String variable = SimpleCommand.variableOf(word);
            if (flags.contains("i")) {
                integers.add(variable);
            }
            if (flags.contains("A")) {
                associativeArrays.add(variable);
            }
            if (flags.contains("a") || flags.contains("A")) {
                arrays.add(variable);
            }
            // If a declaration assigns a string to an array, the shell parses that string as a list of elements.
            boolean isValueParsed = flags.contains("n") || (arrays.contains(variable) && !SimpleCommand.isElementList(word));
            addName(isValueParsed || !word.contains("=") ? word : word.substring(0, word.indexOf('=')));
        }
    }

    private void addAssignment(String assignment) {
        String variable = SimpleCommand.variableOf(assignment);
        if (SimpleCommand.isElementList(assignment)) {
            arrays.add(variable);
        }
        if (integers.contains(variable)) {
            arithmetic.add(assignment.substring(variable.length()));
        }
    }

    private void addName(String word) {
        require(Rule.NAME, word);
    }

    private void require(Rule rule, String text) {
        Markers.indexesIn(text).forEach(index -> rules.merge(index, rule, (one, other) -> one.compareTo(other) < 0 ? one : other));
    }
}
