package dev.braid.cli.script;

import dev.braid.cli.text.BashSyntax;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.ShellBuiltins;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A shell script with placeholders. Immutable.
 *
 * <p>Values never become part of the code that is run. They are arguments of the shell, a prologue moves them to read-only variables, and
 * each placeholder is replaced by a reference that suits its quoting. Positional parameters would not survive functions and {@code shift}.
 * Pasting quoted values would turn every mistake of the scanners into code injection, so that is done only for display. The one exception
 * is a validated number in a brace range.
 *
 * <p>Methods take the values as one list per placeholder. Several values become separate words where the placeholder is a whole word. In
 * other arguments they follow the {@link Expansion}, and elsewhere they are joined with spaces.
 */
public final class ShellScript {

    private static final String VARIABLE_PREFIX = "BRAID_VALUE_";
    private static final Pattern PLAIN_VALUE = Pattern.compile("[\\w+./-][\\w%+,./:@-]*");

    /** Matches comments, history expansion, and parameters that differ in another shell. */
    private static final Pattern SHELL_DEPENDENT = Pattern.compile("[#!]|\\$\\{?[\\d$@*?-]|\\$\\{\\w+[^\\w}]|\\(\\s*\\)|\\(\\(|<<");

    private final Findings findings = new Findings();
    private final String text;
    private final ValueRules rules;
    private final Expansion expansion;

    private ShellScript(String marked, Dialect dialect, Expansion expansion) throws ScriptException {
        var cursor = new Cursor(marked);
        new CommandScanner(cursor, findings).scanScript();
        if (Markers.occurIn(marked)) {
            findings.requireBalanced();
        }
        this.text = cursor.copy().toString();
        this.rules = new ValueRules(findings, dialect);
        this.expansion = expansion;
    }

    /** Parses a script that has a placeholder between each two of these texts, which have one character per byte. */
    public static ShellScript parse(List<String> texts, Dialect dialect, Expansion expansion) throws ScriptException {
        if (texts.size() > Markers.MAX_COUNT) {
            throw new ScriptException("the script has too many placeholders; assign them to variables, as in f={}");
        }
        return new ShellScript(Markers.join(texts), dialect, expansion);
    }

    /** Parses a script without placeholders, and adds one as the last argument of its last command. */
    public static ShellScript parseAndAppend(String script, Dialect dialect) throws ScriptException {
        var findings = new Findings();
        Optional<CommandScanner.ArgumentPosition> position = new CommandScanner(new Cursor(script), findings).scanScript();
        findings.requireBalanced();
        CommandScanner.ArgumentPosition end = position.orElseThrow(() -> new ScriptException(
                "the script does not end with a command that can take the input as an argument; put {} where the input belongs, "
                        + "or use -n0 to ignore it"));
        var before = new StringBuilder(script.substring(0, end.offset()));
        end.vanishingFrom().ifPresent(start -> before.insert(start, "''")); // keeps the input from taking the place of an empty $CMD
        return parse(List.of(before + " ", script.substring(end.offset())), dialect, Expansion.JOINED);
    }

    /** Returns why the script must not run with these values; empty if it may. */
    public Optional<String> problem(List<List<Bytes>> values) {
        List<Findings.Argument> repeated = repeatedArguments(values);
        for (int i = 0; i < values.size(); i++) {
            int index = i;
            boolean isRepeated = repeated.stream().anyMatch(word -> word.code().indexOf(Markers.of(index)) >= 0);
            Optional<String> violation = (isRepeated ? values.get(index).stream() : Stream.of(Bytes.join(values.get(index))))
                    .flatMap(value -> rules.violation(index, value).stream())
                    .findFirst()
                    .or(() -> isSplit(index) ? rules.violationAsWords(index, values.get(index)) : Optional.empty());
            if (violation.isPresent()) {
                return violation;
            }
        }
        return Optional.empty();
    }

    /** Returns a warning if the script visibly evaluates a placeholder whose index passes {@code isInput}. */
    public Optional<String> warning(IntPredicate isInput) {
        return new EvaluationWarning(isInput.and(index -> !rules.requiresNumber(index))).find(findings.commands, rules.arithmetic());
    }

    /** Returns the arguments that follow {@code -c}: the code, the name of the shell, and the values. */
    public List<Bytes> arguments(Bytes shell, List<List<Bytes>> values) {
        Map<Bytes, String> variables = new LinkedHashMap<>();
        String body = render(values, (index, value) -> findings.inRanges.contains(index) && ValueRules.isNumber(value.latin1())
                ? value.latin1().strip()
                : quoting(index).reference(variables.computeIfAbsent(value, _ -> VARIABLE_PREFIX + (variables.size() + 1))));
        List<Bytes> arguments = new ArrayList<>(List.of(new Bytes(prologue(List.copyOf(variables.values())) + body), shell));
        arguments.addAll(variables.keySet());
        return arguments;
    }

    /** Returns an equivalent script with the values written into it, for people to read; empty if that cannot be done safely. */
    public Optional<Bytes> withLiterals(List<List<Bytes>> values) {
        boolean hasUnquotable = IntStream.range(0, values.size())
                .anyMatch(index -> needsDigits(index) && !ValueRules.isNumber(Bytes.join(values.get(index)).latin1()));
        if (findings.isUnbalanced || findings.needsVariables || hasUnquotable) {
            return Optional.empty();
        }
        return Optional.of(new Bytes(render(values, (index, value) -> {
            boolean isPlain = findings.inPlainWords.contains(index) && PLAIN_VALUE.matcher(value.latin1()).matches();
            return isPlain || needsDigits(index) ? value.latin1().strip() : quoting(index).literal(value.latin1());
        })));
    }

    /** Returns whether the script neither depends on nor changes the shell that runs it, so that it can be pasted as it is. */
    public boolean isSelfContained() {
        return !SHELL_DEPENDENT.matcher(text).find()
                && BashSyntax.findIn(text.replaceAll(Markers.ANY, "0")).isEmpty()
                && findings.commands.stream()
                        .map(SimpleCommand::name)
                        .noneMatch(name -> name.isEmpty() || ShellBuiltins.contains(name) || Markers.occurIn(name));
    }

    /** The variables are exported for functions that the script itself exports. The prologue adds no line, to keep line numbers. */
    private static String prologue(List<String> variables) {
        if (variables.isEmpty()) {
            return "";
        }
        var prologue = new StringBuilder("export");
        for (int i = 0; i < variables.size(); i++) {
            prologue.append(' ').append(variables.get(i)).append("=\"${").append(i + 1).append("}\"");
        }
        return prologue + "; readonly " + String.join(" ", variables) + "; set --; ";
    }

    private String render(List<List<Bytes>> values, BiFunction<Integer, Bytes, String> toCode) {
        var code = new StringBuilder();
        int from = 0;
        for (Findings.Argument word : repeatedArguments(values)) {
            int start = text.indexOf(word.code(), from); // its markers make it unique
            if (start >= 0) { // otherwise it is nested in the previous word
                code.append(render(text.substring(from, start), values, toCode)).append(repeat(word.code(), values, toCode));
                from = start + word.code().length();
            }
        }
        return code + render(text.substring(from), values, toCode);
    }

    private String render(String part, List<List<Bytes>> values, BiFunction<Integer, Bytes, String> toCode) {
        return Markers.replace(part, index -> {
            if (findings.wholeWords.contains(index) || (values.get(index).size() > 1 && isSplit(index))) {
                return values.get(index).stream()
                        .map(value -> toCode.apply(index, value))
                        .collect(Collectors.joining(quoting(index).wordBreak()));
            }
            return quoting(index) == Quoting.COMMENT ? "" : toCode.apply(index, Bytes.join(values.get(index)));
        });
    }

    private String repeat(String word, List<List<Bytes>> values, BiFunction<Integer, Bytes, String> toCode) {
        return Expansion.rows(values).map(row -> render(word, row, toCode)).collect(Collectors.joining(" "));
    }

    /** Returns the words that appear once for each value, in the order of the script. */
    private List<Findings.Argument> repeatedArguments(List<List<Bytes>> values) {
        return findings.arguments.stream()
                .filter(word -> expansion.repeats(word.text(), index -> values.get(index).size() > 1))
                .sorted(Comparator.comparingInt(word -> text.indexOf(word.code())))
                .toList();
    }

    /** Returns whether the values of a placeholder become separate words. */
    private boolean isSplit(int index) {
        return expansion == Expansion.JOINED
                ? findings.wholeWords.contains(index)
                : findings.arguments.stream().anyMatch(word -> word.text().indexOf(Markers.of(index)) >= 0);
    }

    private boolean needsDigits(int index) {
        return quoting(index) == Quoting.UNSPLIT || findings.inRanges.contains(index);
    }

    private Quoting quoting(int index) {
        return findings.quoting.getOrDefault(index, Quoting.BARE);
    }
}
