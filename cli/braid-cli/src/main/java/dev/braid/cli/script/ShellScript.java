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
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A shell script with placeholders. Immutable.
 *
 * <p>Values never become part of the executed code. They are passed as shell arguments, and a prologue moves them to read-only variables,
 * because positional parameters would not survive function calls and {@code shift}. Each placeholder is replaced by a variable reference
 * that suits its quoting. Inlining quoted values would turn any scanner bug into code injection, so that is done only for display. The one
 * exception is a validated number in a brace range.
 *
 * <p>Methods take one list of values per placeholder. If the placeholder is a whole word, each value becomes a separate word. If it is part
 * of an argument, the {@link Expansion} applies. Anywhere else, the values are joined with spaces.
 */
public final class ShellScript {

    private static final String VARIABLE_PREFIX = "BRAID_VALUE_";
    private static final Pattern PLAIN_VALUE = Pattern.compile("[\\w+./-][\\w%+,./:@-]*");

    /** Matches syntax that may behave differently when pasted into another shell, such as comments, history expansion and {@code $$}. */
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

    /** Parses a script, given as the fragments of text around its placeholders. The fragments have one character per byte. */
    public static ShellScript parse(List<String> texts, Dialect dialect, Expansion expansion) throws ScriptException {
        if (texts.size() > Markers.MAX_COUNT) {
            throw new ScriptException("the script has too many placeholders; assign them to variables, as in f={}");
        }
        return new ShellScript(Markers.join(texts), dialect, expansion);
    }

    /** Parses a script that has no placeholders, and appends a placeholder as the last argument of its last command. */
    public static ShellScript parseAndAppend(String script, Dialect dialect) throws ScriptException {
        var findings = new Findings();
        Optional<CommandScanner.ArgumentPosition> position = new CommandScanner(new Cursor(script), findings).scanScript();
        findings.requireBalanced();
        CommandScanner.ArgumentPosition end = position.orElseThrow(() -> new ScriptException(
                "the script does not end with a command that can take the input as an argument; put {} where the input belongs, "
                        + "or use -n0 to ignore it"));
        var before = new StringBuilder(script.substring(0, end.offset()));
        // If the command is a variable that expands to nothing, the empty quotes prevent the input from being run in its place.
        end.vanishingFrom().ifPresent(start -> before.insert(start, "''"));
        return parse(List.of(before + " ", script.substring(end.offset())), dialect, Expansion.JOINED);
    }

    /** Returns an error message if these values are unsafe for this script, or empty if they are safe. */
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

    /** Returns an equivalent script with the values inlined, for display. Returns empty if they cannot be inlined safely. */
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

    /** Returns whether the script can be pasted into a shell as is, because it neither depends on that shell nor changes its state. */
    public boolean isSelfContained() {
        return !SHELL_DEPENDENT.matcher(text).find()
                && BashSyntax.findIn(text.replaceAll(Markers.ANY, "0")).isEmpty()
                && findings.commands.stream()
                        .map(SimpleCommand::name)
                        .noneMatch(name -> name.isEmpty() || ShellBuiltins.contains(name) || Markers.occurIn(name));
    }

    /**
     * Returns the code that moves the arguments to variables. They are exported so that functions exported by the script can use them. The
     * prologue contains no newline, which preserves the script's line numbers.
     */
    private static String prologue(List<String> variables) {
        if (variables.isEmpty()) {
            return "";
        }
        var prologue = new StringBuilder("export");
        for (int i = 0; i < variables.size(); i++) {
            // Quote the name too. With an inherited "set -k", bash would otherwise treat the word as an assignment, not as an argument.
            prologue.append(" \"").append(variables.get(i)).append("=${").append(i + 1).append("}\"");
        }
        return prologue + "; readonly " + String.join(" ", variables) + "; set --; ";
    }

    private String render(List<List<Bytes>> values, BiFunction<Integer, Bytes, String> toCode) {
        var code = new StringBuilder();
        int from = 0;
        for (Findings.Argument word : repeatedArguments(values)) {
            int start = text.indexOf(word.code(), from); // unambiguous, because each marker occurs only once
            if (start >= 0) { // a word that is not found is nested in the previous word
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

    /** Returns the words that are repeated for each value, in source order. */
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
