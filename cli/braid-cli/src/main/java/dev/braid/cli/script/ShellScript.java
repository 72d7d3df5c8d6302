package dev.braid.cli.script;

import dev.braid.cli.text.BashSyntax;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.ShellBuiltins;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A shell script with placeholders. Immutable.
 *
 * <p>Values never become part of the code that is run. They are arguments of the shell, a prologue moves them to read-only variables, and
 * each placeholder is replaced by a reference that suits its quoting. Positional parameters would not survive functions and {@code shift}.
 * Pasting quoted values would turn every mistake of the scanners into code injection, so that is done only for display. The one exception
 * is a validated number in a brace range.
 *
 * <p>Methods take the values as one list per placeholder. Several values become separate words where the placeholder is a whole word, and
 * are joined with spaces elsewhere.
 */
public final class ShellScript {

    private static final String VARIABLE_PREFIX = "BRAID_VALUE_";
    private static final Pattern PLAIN_VALUE = Pattern.compile("[\\w+./-][\\w%+,./:@-]*");

    /** Matches comments, history expansion, and parameters that differ in another shell. */
    private static final Pattern SHELL_DEPENDENT = Pattern.compile("[#!]|\\$\\{?[\\d$@*?-]|\\$\\{\\w+[^\\w}]|\\(\\s*\\)|\\(\\(|<<");

    private final Findings findings = new Findings();
    private final String text;
    private final ValueRules rules;

    private ShellScript(String marked) throws ScriptException {
        var cursor = new Cursor(marked);
        new CommandScanner(cursor, findings).scanScript();
        if (Markers.occurIn(marked)) {
            findings.requireBalanced();
        }
        this.text = cursor.copy().toString();
        this.rules = new ValueRules(findings);
    }

    /** Parses a script that has a placeholder between each two of these texts, which have one character per byte. */
    public static ShellScript parse(List<String> texts) throws ScriptException {
        if (texts.size() > Markers.MAX_COUNT) {
            throw new ScriptException("the script has too many placeholders; assign them to variables, as in f={}");
        }
        var marked = new StringBuilder(texts.getFirst());
        for (int i = 1; i < texts.size(); i++) {
            marked.append(Markers.of(i - 1)).append(texts.get(i));
        }
        return new ShellScript(marked.toString());
    }

    /** Parses a script without placeholders, and adds one as the last argument of its last command. */
    public static ShellScript parseAndAppend(String script) throws ScriptException {
        var findings = new Findings();
        Optional<CommandScanner.ArgumentPosition> position = new CommandScanner(new Cursor(script), findings).scanScript();
        findings.requireBalanced();
        CommandScanner.ArgumentPosition end = position.orElseThrow(() -> new ScriptException(
                "the script does not end with a command that can take the input as an argument; put {} where the input belongs, "
                        + "or use -n0 to ignore it"));
        var before = new StringBuilder(script.substring(0, end.offset()));
        end.vanishingFrom().ifPresent(start -> before.insert(start, "''")); // keeps the input from taking the place of an empty $CMD
        return parse(List.of(before + " ", script.substring(end.offset())));
    }

    /** Returns why the script must not run with these values; empty if it may. */
    public Optional<String> problem(List<List<Bytes>> values) {
        return IntStream.range(0, values.size())
                .boxed()
                .flatMap(index -> rules.violation(index, Bytes.join(values.get(index))).stream())
                .findFirst();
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
        for (int i = 0; i < text.length(); i++) {
            int index = Markers.indexOf(text.charAt(i));
            if (index < 0) {
                code.append(text.charAt(i));
            } else if (findings.wholeWords.contains(index)) {
                code.append(values.get(index).stream().map(value -> toCode.apply(index, value)).collect(Collectors.joining(" ")));
            } else if (quoting(index) != Quoting.COMMENT) {
                code.append(toCode.apply(index, Bytes.join(values.get(index))));
            }
        }
        return code.toString();
    }

    private boolean needsDigits(int index) {
        return quoting(index) == Quoting.UNSPLIT || findings.inRanges.contains(index);
    }

    private Quoting quoting(int index) {
        return findings.quoting.getOrDefault(index, Quoting.BARE);
    }
}
