package dev.braid.cli.script;

import java.util.regex.Pattern;

/** Scans one word of a script, with its quotes and expansions, and records the context of each placeholder in it. */
final class WordScanner {

    private static final String METACHARACTERS = " \t\n;&|<>()";
    private static final Pattern PARAMETER = Pattern.compile("[#!]?(?:\\w+|[-@*#?$!])");
    private static final Pattern DEFAULT_OPERATOR = Pattern.compile(":?[-=+?]");
    private static final Pattern ELEMENT_ASSIGNMENT = Pattern.compile("[A-Za-z_]\\w*(?=\\[[^\\n]*]\\+?=)");
    private static final Pattern ELEMENT_KEY = Pattern.compile("\\[(?=[^\\n]*]\\+?=)");
    private static final Pattern ARRAY_ASSIGNMENT = Pattern.compile("[A-Za-z_]\\w*\\+?=\\(");
    private static final Pattern EXTENDED_GLOB = Pattern.compile("[?*+@!]\\(");
    private static final Pattern RANGE = Pattern.compile("\\{B+\\.\\.B+(?:\\.\\.B+)?}".replace("B", "[-\\d" + Markers.ANY + "]"));
    private static final Pattern COMMENT = Pattern.compile("#[^\\n]*");

    private final Cursor cursor;
    private final Findings findings;

    /** The word scanned so far, in the unquoted form that {@link SimpleCommand} uses. */
    private final StringBuilder text = new StringBuilder();

    WordScanner(Cursor cursor, Findings findings) {
        this.cursor = cursor;
        this.findings = findings;
    }

    /** Scans a word that may be an assignment. Only such a word can have blanks in a subscript, as in {@code a[i + 1]=x}. */
    String scanLeadingWord() throws ScriptException {
        String array = cursor.take(ELEMENT_ASSIGNMENT);
        if (!array.isEmpty()) {
            text.append(array);
            scanSubscript(array);
        }
        return scanWord();
    }

    String scanWord() throws ScriptException {
        String array = cursor.take(ARRAY_ASSIGNMENT);
        if (!array.isEmpty()) {
            text.append(array.replace('(', SimpleCommand.ELEMENTS));
            scanElements(SimpleCommand.variableOf(array));
        }
        scanToEndOfWord();
        return text.toString();
    }

    /** Scans the rest of the source as the body of an unquoted here-document. */
    String scanHereDocument() throws ScriptException {
        while (cursor.hasMore()) {
            scanExpanding(Quoting.UNSPLIT);
        }
        return text.toString();
    }

    /**
     * Scans an arithmetic expression {@code ((…))}. Returns false without advancing for anything else, including nested subshells such as
     * {@code ((a); b)}.
     */
    boolean scanDoubleParentheses() throws ScriptException {
        return cursor.isAt("((") && new WordScanner(cursor.fork(), findings.fork()).scanArithmetic() && scanArithmetic();
    }

    void scanComment() {
        Markers.indexesIn(cursor.take(COMMENT)).forEach(index -> findings.quoting.put(index, Quoting.COMMENT));
    }

    private boolean scanArithmetic() throws ScriptException {
        cursor.take(2);
        findings.arithmetic.add(scanGroup("(", ")", Quoting.UNSPLIT));
        return cursor.takeIf(")");
    }

    private void scanElements(String array) throws ScriptException {
        while (!isClosedBy(")")) {
            int start = cursor.position();
            if (cursor.isAt("#")) {
                scanComment();
            } else if (!cursor.lookingAt(ELEMENT_KEY).isEmpty()) {
                scanSubscript(array);
            }
            int offset = cursor.copy().length();
            int element = text.length();
            scanToEndOfWord();
            findings.addArgument(cursor.copy().substring(offset), text.substring(element));
            if (cursor.position() == start) {
                text.append(cursor.take(1));
            } else if (cursor.position() == start + 1) {
                Markers.indexesIn(cursor.since(start)).forEach(findings.wholeWords::add);
            }
        }
    }

    private void scanToEndOfWord() throws ScriptException {
        while (cursor.hasMore()) {
            if (cursor.takeIf("<(") || cursor.takeIf(">(")) {
                scanSubstitution();
            } else if (!cursor.take(EXTENDED_GLOB).isEmpty()) {
                scanGroup("(", ")", Quoting.BARE);
            } else if (cursor.isAtAny(METACHARACTERS)) {
                return;
            } else {
                Markers.indexesIn(cursor.lookingAt(RANGE)).forEach(findings.inRanges::add);
                scanPart(Quoting.BARE);
            }
        }
    }

    /** Scans a quoted string, an expansion or a character. */
    private void scanPart(Quoting context) throws ScriptException {
        if (cursor.takeIf("'")) {
            while (!isClosedBy("'")) {
                scanCharacter(Quoting.SINGLE);
            }
        } else if (cursor.takeIf("$'")) {
            while (!isClosedBy("'")) {
                scanEscapable(Quoting.ANSI_C);
            }
        } else if (cursor.takeIf("\"")) {
            while (!isClosedBy("\"")) {
                scanExpanding(Quoting.DOUBLE);
            }
        } else {
            scanExpanding(context);
        }
    }

    private void scanExpanding(Quoting context) throws ScriptException {
        if (cursor.isAt("`")) {
            scanBackquotes(context);
        } else if (cursor.isAt("$")) {
            scanDollar(context);
        } else {
            scanEscapable(context);
        }
    }

    private void scanEscapable(Quoting context) {
        if (cursor.takeIf("\\\n")) {
            return;
        }
        if (cursor.isAt("\\") && Markers.isMarker(cursor.peek(1))) {
            // The backslash must not escape the code that replaces the marker. Outside of quotes, the shell would have removed it.
            cursor.skip(1);
            cursor.copy().append(context == Quoting.BARE ? "''" : "\\\\");
        } else if (cursor.takeIf("\\")) {
            findings.isUnbalanced |= !cursor.hasMore();
            boolean isKept = (context == Quoting.DOUBLE || context == Quoting.UNSPLIT)
                    && !cursor.isAtAny(context == Quoting.DOUBLE ? "$`\\\"" : "$`\\");
            text.append(isKept ? "\\" : "");
        }
        scanCharacter(context);
    }

    private void scanCharacter(Quoting context) {
        if (Markers.isMarker(cursor.peek(0))) {
            findings.quoting.put(Markers.indexOf(cursor.peek(0)), context);
        }
        text.append(cursor.take(1).replace('$', SimpleCommand.QUOTED_DOLLAR));
    }

    private void scanDollar(Quoting context) throws ScriptException {
        if (Markers.isMarker(cursor.peek(1)) || (cursor.peek(1) == '\\' && Markers.isMarker(cursor.peek(2)))) {
            cursor.copy().append('\\');
        }
        text.append(cursor.take(1));
        if (cursor.takeIf("$") || scanDoubleParentheses()) {
            return;
        }
        if (cursor.takeIf("(")) {
            scanSubstitution();
        } else if (cursor.takeIf("[")) {
            findings.arithmetic.add(scanGroup("[", "]", Quoting.UNSPLIT));
        } else if (cursor.takeIf("{")) {
            scanParameter(context);
        }
    }

    private void scanSubstitution() throws ScriptException {
        int earlier = findings.commands.size();
        findings.enter();
        new CommandScanner(cursor, findings).scanSubstitution();
        findings.leave();
        appendOutput(earlier);
    }

    /** Rewrites {@code `…`} as {@code $(…)} if it has a placeholder, so that values need no second level of escaping. */
    private void scanBackquotes(Quoting context) throws ScriptException {
        int start = cursor.copy().length();
        String escapable = context == Quoting.DOUBLE ? "$`\\\"" : "$`\\";
        var body = new StringBuilder();
        cursor.take(1);
        while (!isClosedBy("`")) {
            if (cursor.isAt("\\") && escapable.indexOf(cursor.peek(1)) >= 0) {
                cursor.take(1);
            }
            body.append(cursor.take(1));
        }
        var inner = new Cursor(body.toString());
        int earlier = findings.commands.size();
        findings.enter();
        new CommandScanner(inner, findings).scanScript();
        findings.leave();
        String script = inner.copy().toString();
        // Bash 5.2 misparses a word that contains a brace, which every substituted variable reference does. It then treats any $( inside
        // "`…`" as code, even within single quotes.
        boolean misleadsBash = context != Quoting.BARE && script.contains("$(");
        if ((Markers.occurIn(script) || misleadsBash) && !findings.isUnbalanced) {
            cursor.copy().setLength(start);
            cursor.copy().append("$( ").append(script).append(script.contains("#") || script.contains("\n") ? "\n)" : " )");
        }
        appendOutput(earlier);
    }

    /** Appends a token that represents the output of the command substitution that was just scanned. */
    private void appendOutput(int earlierCommands) {
        boolean isDerived = findings.commands.size() > earlierCommands
                && findings.commands.getLast().output().stream().anyMatch(Markers::occurIn);
        text.append(isDerived ? SimpleCommand.DERIVED_VALUE : "()");
    }

    private void scanParameter(Quoting context) throws ScriptException {
        int start = cursor.position();
        String name = cursor.take(PARAMETER);
        text.append('{').append(name);
        if (Markers.isMarker(cursor.peek(0))) {
            throw new ScriptException("a placeholder cannot be part of a variable name in ${…}; to edit the input, assign it first, "
                    + "as in f={}; echo \"${f%.gz}\"");
        }
        if (cursor.isAt("[")) {
            scanSubscript(name.replaceFirst("^[#!]", ""));
        }
        boolean isDefault = !cursor.lookingAt(DEFAULT_OPERATOR).isEmpty();
        boolean isSubstring = !isDefault && cursor.isAt(":");
        int operand = text.length();
        findings.enter();
        while (!isClosedBy("}")) {
            if (isDefault && context != Quoting.BARE && !cursor.isAt("\"")) {
                scanExpanding(Quoting.UNSPLIT); // single quotes are ordinary characters in "${x:-'a'}"
            } else {
                scanPart(isSubstring ? Quoting.UNSPLIT : Quoting.BARE);
            }
        }
        findings.leave();
        if (isSubstring) {
            findings.arithmetic.add(text.substring(operand));
        }
        text.append('}');
        findings.needsVariables |= Markers.occurIn(cursor.since(start));
    }

    private void scanSubscript(String array) throws ScriptException {
        text.append(cursor.take(1));
        findings.subscripts.add(new Findings.Subscript(array, scanGroup("[", "]", Quoting.UNSPLIT)));
    }

    /** Scans from just after an opening bracket through the matching closing bracket, and returns the text between them. */
    private String scanGroup(String open, String close, Quoting context) throws ScriptException {
        int start = text.length();
        findings.enter();
        for (int depth = 0; (depth > 0 && cursor.hasMore()) || !isClosedBy(close); ) {
            depth += cursor.isAt(open) ? 1 : cursor.isAt(close) ? -1 : 0;
            if (context == Quoting.UNSPLIT && open.equals("(") && cursor.peek(-1) == '-' && Markers.isMarker(cursor.peek(0))) {
                // Without this space, a negative value would turn x-{} into a decrement.
                cursor.copy().append(' ');
            }
            scanPart(context);
        }
        findings.leave();
        String group = text.substring(start);
        text.append(close);
        return group;
    }

    /** Consumes the delimiter if it comes next. Also returns true at the end of the script, which is then marked as unbalanced. */
    private boolean isClosedBy(String delimiter) {
        findings.isUnbalanced |= !cursor.hasMore();
        return !cursor.hasMore() || cursor.takeIf(delimiter);
    }
}
