package dev.braid.cli.script;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/** Splits a script into simple commands. Implements only the necessary parts of bash's grammar, and leaves syntax errors to the shell. */
final class CommandScanner {

    private static final Pattern BLANKS = Pattern.compile("(?:[ \\t]++|\\\\\\n)*+");
    private static final Pattern REDIRECTION = Pattern.compile("&>>?|(?:\\d+|\\{\\w+})?(?:<<<|<<-?|<[&>]|>[>&|]|[<>](?!\\())");
    private static final Pattern OPERATOR = Pattern.compile(";;&?|;&|&&|\\|[|&]?|[;&()\\n]");
    private static final Pattern TEST_OPERATOR = Pattern.compile("[;&|()\\n]|[<>](?!\\()");

    /** Matches a reserved word that is followed by a command. */
    private static final Pattern OPENING_WORD = Pattern.compile(
            "(?:if|then|elif|else|while|until|do|coproc(?: +\\w+ +\\{)?|time(?: +-p)?"
                    + "|function\\s+[^\\s(]+|for\\s+\\w+\\s+do|[{!])(?=[\\s(;]|$)");

    private static final Pattern CLOSING_WORD = Pattern.compile("(?:fi|done|esac|})(?=[\\s;&|<>)]|$)");
    private static final Pattern ASSIGNMENT = Pattern.compile("(?s)[A-Za-z_]\\w*(?:\\[.*])?\\+?=.*");

    /** Matches a word that may expand to nothing, such as {@code $CMD}. */
    private static final Pattern VANISHING = Pattern.compile("(?s)(?:[$`]|\"\\$.*@)(?:[^/]*|.*[)}`\"])");

    /** Matches syntax that could absorb an adjacent unquoted value, such as a variable name or a tilde prefix. */
    private static final Pattern ABSORBING = Pattern.compile("\\$\\w*" + Markers.ANY + "|~(?!/)|(?<!\\$)\\{|[\\[\\\\]");

    /**
     * The position at which an argument can be appended to the last command.
     *
     * @param vanishingFrom the start of the command, present only if all its words may expand to nothing, like an unset {@code $CMD}
     */
    record ArgumentPosition(int offset, OptionalInt vanishingFrom) {}

    private final Cursor cursor;
    private final Findings findings;
    private final List<HereDocument> pendingDocuments = new ArrayList<>();
    private SimpleCommand command = new SimpleCommand();
    private Optional<ArgumentPosition> nextArgument = Optional.empty();
    private OptionalInt vanishingFrom = OptionalInt.empty();
    private int openSubshells;
    private boolean isInCasePattern;

    CommandScanner(Cursor cursor, Findings findings) {
        this.cursor = cursor;
        this.findings = findings;
    }

    /** Scans the whole script. If it ends with a simple command, returns the position at which an argument can be appended. */
    Optional<ArgumentPosition> scanScript() throws ScriptException {
        while (hasToken()) {
            scanToken();
        }
        finishCommand();
        findings.isUnbalanced |= openSubshells != 0;
        return nextArgument.filter(_ -> !findings.commands.getLast().wouldRunNextWord());
    }

    /** Scans past the parenthesis that closes a command substitution. */
    void scanSubstitution() throws ScriptException {
        while (hasToken() && !(cursor.isAt(")") && openSubshells == 0 && !isInCasePattern)) {
            scanToken();
        }
        finishCommand();
        findings.isUnbalanced |= !cursor.takeIf(")") || !pendingDocuments.isEmpty();
    }

    private boolean hasToken() {
        cursor.take(BLANKS);
        return cursor.hasMore();
    }

    private void scanToken() throws ScriptException {
        if (cursor.isAt("#")) {
            word().scanComment();
        } else if (scanReservedWord() || word().scanDoubleParentheses()) {
            finishCommand();
            nextArgument = Optional.empty();
        } else if (!cursor.lookingAt(REDIRECTION).isEmpty()) {
            scanRedirection(cursor.take(REDIRECTION));
        } else if (!cursor.lookingAt(OPERATOR).isEmpty()) {
            applyOperator(cursor.take(OPERATOR));
        } else if (isInCasePattern) {
            word().scanWord();
        } else {
            scanCommandWord();
        }
    }

    private boolean scanReservedWord() {
        if (!command.words().isEmpty() || !command.assignments().isEmpty()) {
            return false;
        }
        String closing = cursor.take(CLOSING_WORD);
        isInCasePattern &= !closing.equals("esac");
        return !closing.isEmpty() || !cursor.take(OPENING_WORD).isEmpty();
    }

    private void scanRedirection(String operator) throws ScriptException {
        int operatorEnd = cursor.copy().length();
        cursor.take(BLANKS);
        int start = cursor.position();
        int offset = cursor.copy().length();
        String target = word().scanWord();
        String source = cursor.since(start);
        if (operator.endsWith("<<<")) {
            command.input().add(target);
        } else if (operator.contains("<<")) {
            if (Markers.occurIn(source)) {
                throw new ScriptException("a placeholder cannot be the delimiter of a here-document; use <<EOF, or <<< {} for a string");
            }
            pendingDocuments.add(new HereDocument(operator, source, offset, command));
        } else if (operator.matches("1?>&") && Markers.occurIn(source)) {
            // Bash expands the file name after >& twice, which would run a command substitution in the value.
            cursor.copy().append(" 2>&1").setCharAt(operatorEnd - 1, ' ');
        }
        if (operator.matches("[&\\d]*>[&|]?")) {
            findings.outputFiles.add(target);
        }
        if (operator.matches("1?>\\|?")) {
            findings.standardOutputs.add(target);
        }
        notePlainWord(source, target);
        boolean canAppend = !command.words().isEmpty() && (!source.isEmpty() || operator.equals("<") || operator.equals("<<<"));
        nextArgument = canAppend ? Optional.of(new ArgumentPosition(cursor.position(), vanishingFrom)) : Optional.empty();
    }

    private void applyOperator(String operator) throws ScriptException {
        SimpleCommand previous = command;
        finishCommand();
        switch (operator) {
            case "\n" -> scanDocuments();
            case "(" -> openSubshells += isInCasePattern ? 0 : 1;
            case ")" -> {
                openSubshells -= isInCasePattern ? 0 : 1;
                isInCasePattern = false;
            }
            case ";;", ";&", ";;&" -> isInCasePattern = true;
            case "|" -> command.input().addAll(previous.output());
            default -> {}
        }
        if (!operator.matches("[;&\n]")) {
            nextArgument = Optional.empty();
        }
    }

    private void scanDocuments() throws ScriptException {
        for (HereDocument document : pendingDocuments) {
            document.scanBody(cursor, findings);
        }
        pendingDocuments.clear();
    }

    private void scanCommandWord() throws ScriptException {
        int start = cursor.position();
        int offset = cursor.copy().length();
        boolean isLeading = command.words().isEmpty();
        String text = isLeading ? word().scanLeadingWord() : word().scanWord();
        String source = cursor.since(start);
        nextArgument = Optional.empty();
        if (isLeading && source.equals("[[")) {
            scanConditional();
        } else if (isLeading && source.equals("case")) {
            // Skip the "WORD in" part of "case WORD in" as if it were a pattern.
            isInCasePattern = true;
        } else if (isLeading && ASSIGNMENT.matcher(source).matches()) {
            command.assignments().add(text);
            notePlainWord(source, text);
        } else {
            if (!VANISHING.matcher(source).matches()) {
                vanishingFrom = OptionalInt.empty();
            } else if (command.wouldRunNextWord()) {
                vanishingFrom = OptionalInt.of(start);
            }
            command.words().add(text);
            if (!SimpleCommand.isElementList(text)) {
                findings.addArgument(cursor.copy().substring(offset), text);
            }
            if (source.length() == 1) {
                Markers.indexesIn(source).forEach(findings.wholeWords::add);
            }
            if (!isLeading) {
                notePlainWord(source, text);
            }
            nextArgument = Optional.of(new ArgumentPosition(cursor.position(), vanishingFrom));
        }
    }

    /** Scans the rest of {@code [[…]]}, where operators such as {@code &&} do not separate commands. */
    private void scanConditional() throws ScriptException {
        command.words().add("[[");
        for (String source = ""; !source.equals("]]") && hasToken(); ) {
            int start = cursor.position();
            if (cursor.isAt("#") && Character.isWhitespace(cursor.peek(-1))) {
                word().scanComment();
            } else if (cursor.take(TEST_OPERATOR).isEmpty()) {
                command.words().add(word().scanWord());
            }
            source = cursor.since(start);
        }
        finishCommand();
    }

    private void notePlainWord(String source, String text) {
        // An unquoted number directly before < or > would be parsed as a file descriptor.
        if (!ABSORBING.matcher(source).find() && !cursor.isAtAny("<>")) {
            Markers.indexesIn(text).forEach(findings.inPlainWords::add);
        }
    }

    private void finishCommand() {
        if (!command.words().isEmpty() || !command.assignments().isEmpty()) {
            findings.commands.add(command);
            command = new SimpleCommand();
        }
    }

    private WordScanner word() {
        return new WordScanner(cursor, findings);
    }
}
