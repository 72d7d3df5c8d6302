package dev.braid.cli.script;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The results of scanning a script. Placeholders are identified by their index. */
final class Findings {

    /** Limits the nesting depth. This bounds both the recursion and the lookahead for {@code ((}, whose cost doubles at each level. */
    private static final int MAX_DEPTH = 16;

    /** The text between the brackets after an array's name. */
    record Subscript(String array, String text) {}

    /**
     * An argument or array element that contains a placeholder.
     *
     * @param code the word as it appears in the rewritten script
     * @param text the word in the unquoted form that {@link SimpleCommand} uses
     */
    record Argument(String code, String text) {}

    final Map<Integer, Quoting> quoting = new HashMap<>();

    /** Placeholders that are a whole word of a command, and can therefore expand to any number of words. */
    final Set<Integer> wholeWords = new HashSet<>();

    /** Placeholders whose values cannot merge with the surrounding syntax, so that simple values can be displayed without quotes. */
    final Set<Integer> inPlainWords = new HashSet<>();

    /** Placeholders in a range such as <code>{1..9}</code>, which the shell expands before it expands variables. */
    final Set<Integer> inRanges = new HashSet<>();

    /** The files that redirections truncate. */
    final List<String> outputFiles = new ArrayList<>();

    /** The {@link #outputFiles} that receive standard output. */
    final List<String> standardOutputs = new ArrayList<>();

    final List<Argument> arguments = new ArrayList<>();
    final List<SimpleCommand> commands = new ArrayList<>();
    final List<String> arithmetic = new ArrayList<>();
    final List<Subscript> subscripts = new ArrayList<>();

    /** Whether the script has an unmatched quote or bracket. */
    boolean isUnbalanced;

    /** Whether a placeholder is in a here-document or a parameter expansion, where no way of quoting a value is safe in all shells. */
    boolean needsVariables;

    private int depth;

    void addArgument(String code, String text) {
        if (Markers.occurIn(text)) {
            arguments.add(new Argument(code, text));
        }
    }

    void requireBalanced() throws ScriptException {
        if (isUnbalanced) {
            throw new ScriptException("the script has an unmatched quote or bracket; close it, or use -q if the command is not a script");
        }
    }

    void enter() throws ScriptException {
        if (++depth > MAX_DEPTH) {
            throw new ScriptException("the script nests expansions more than " + MAX_DEPTH + " deep; move it to a file, and pass {} to it");
        }
    }

    void leave() {
        depth--;
    }

    /** Returns empty findings for a lookahead from the current nesting depth. */
    Findings fork() {
        var fork = new Findings();
        fork.depth = depth;
        return fork;
    }
}
