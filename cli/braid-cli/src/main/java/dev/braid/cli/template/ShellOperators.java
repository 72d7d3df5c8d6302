package dev.braid.cli.template;

import dev.braid.cli.program.ProgramCall;
import dev.braid.cli.program.ProgramTable;
import dev.braid.cli.program.Role;
import dev.braid.cli.program.Trait;
import dev.braid.cli.text.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds shell operators among the words of a command. GNU parallel users often pass operators as separate arguments, because that tool
 * joins the words and runs them in a shell.
 */
public final class ShellOperators {

    private static final Set<String> OPERATORS = Set.of(
            "<", "<<<", ">", ">>", ">|", ">&", "|", "|&", "||", "&&", "&", ";", "&>", "&>>", "1>", "1>>", "2>", "2>>", "2>&1", ">&2");

    /** Matches a word that ends with a command separator, as in <code>sleep {}\; echo done</code>. */
    private static final Pattern COMMAND_END = Pattern.compile("\\S+(?:;|&&)");

    /** Matches the start of <code>> {}.out</code>, <code>>{}.out</code> or {@code |wc}, but not an HTML tag or a FASTA header. */
    private static final Pattern WITH_OPERAND = Pattern.compile("\\s*(?:\\{[^{}\\s]*}\\S*\\s+)?"
            + "(?:(?:[12&]?>>?|<|\\|[|&]?|&&|;)\\s+\\S|(?:[12&]>>?|>>|>&)[^>\\s]"
            + "|[<>][^<>=\\s]*[./{][^<>]*$|(?:\\|\\|?|&&|;)[a-z./][\\w./-]*(?:\\s|$))");

    /** Matches a word that ends with an operator, or with an operator and another command, as in <code>{.}.out;./convert</code>. */
    private static final Pattern ATTACHED = Pattern.compile(
            "(?:.*\\{}[^\\s<]*|[\\w/-]+\\.\\w+)\\s*(?:[<>&|]|(?:;|&&|\\|)\\s*(?:[a-z][\\w-]+|\\.{0,2}/\\S+)(?: [-{].*)?)");

    /** Matches an operator within a word. The groups are the operator and the word that follows it, which may be empty. */
    private static final Pattern OPERATOR_AND_OPERAND = Pattern.compile("([12&]?>[>&|]?|<(?:<<)?|\\|[|&]?|&&?|;)\\s*(\\S*)");

    private ShellOperators() {}

    /** Returns whether a word seems to be meant for a shell rather than for the program. */
    static boolean isOperator(ProgramCall call, int at) {
        List<String> words = call.words();
        String word = words.get(at);
        boolean isOwnSyntax = call.role(at) == Role.TEXT || (call.role(at) == Role.CODE && !call.has(Trait.JOINS_CODE));
        if (isOwnSyntax || !looksLikeOperator(words, at) || words.get(at - 1).matches("-.*(?:delim|sep).*|--[io]?[fpr]s")) {
            return false;
        }
        boolean endsFindAction = word.equals(";") && words.subList(0, at).stream().anyMatch(ProgramTable.lookUp("find")::hasKeyword);
        return !endsFindAction && !isSearchPattern(words, at) && (!call.has(Trait.OWN_OPERATORS) || WITH_OPERAND.matcher(word).lookingAt());
    }

    /**
     * Returns whether an {@linkplain #isOperator operator} has the operand that a shell needs: a command after {@code |}, {@code ;} and
     * {@code &&}, or a file after a redirection. It is otherwise a separator or a comparison, as in <code>echo {1} '|' {2}</code>.
     *
     * @param isCommand tests whether a shell would find a command with the given name
     */
    static boolean isMeantForShell(ProgramCall call, int at, Predicate<String> isCommand) {
        if (!isOperator(call, at) || mayForwardOperator(call, at)) {
            return false;
        }
        List<String> words = call.words();
        Matcher match = OPERATOR_AND_OPERAND.matcher(words.get(at));
        if (!match.find()) {
            return false;
        }
        boolean appendsInput = words.stream().noneMatch(word -> word.contains("{}"));
        String operand = !match.group(2).isEmpty() ? match.group(2) : at + 1 < words.size() ? words.get(at + 1) : appendsInput ? "{}" : "";
        boolean isAlone = OPERATORS.contains(words.get(at).strip());
        boolean isFirst = words.subList(1, at).stream().allMatch(word -> word.startsWith("-") || word.contains("%"));
        boolean mayBeValue = mayBeOptionValue(call, at);
        if (mayBeValue && (!isAlone || words.subList(0, at).stream().noneMatch(word -> word.contains("{}")))) {
            return false;
        }
        // These are text to print: echo '> {}', echo '<' {} and the FASTA header '>{}'.
        if (call.has(Trait.PRINTS_ARGUMENTS) && ((isFirst && (!isAlone || operand.equals("{}")) && !words.get(at).endsWith(";"))
                || match.group(1).startsWith("<") || words.get(at).equals(">{}"))) {
            return false;
        }
        if (match.group(1).matches("[|&;]+")) {
            return operand.matches("\\w+=.*") || isCommand.test(operand.split(" ", -1)[0]);
        }
        boolean needsPath = mayBeValue || (isFirst && !isAlone);
        return match.group(1).endsWith(">&") || (needsPath ? operand.matches(".*(?:/|\\.[a-z]).*") : !operand.matches("[-+\\d.<>|&;]*"));
    }

    /** Returns whether the word follows an option that may take a value, as in {@code csvcut -d ';'}. */
    static boolean mayBeOptionValue(ProgramCall call, int at) {
        return call.role(at) == Role.VALUE
                || (call.words().get(at - 1).matches("--?\\w[\\w-]*") && call.role(at) != Role.FILE && !call.has(Trait.PRINTS_ARGUMENTS));
    }

    /**
     * Returns whether a file operand looks like shell syntax. The last word is exempt if it starts with a placeholder, as in
     * <code>'{1} | {2}.mp3'</code>, because it is a plausible file name and puts no other file at risk.
     */
    static boolean isOperatorAsFile(ProgramCall call, int at) {
        String word = call.words().get(at);
        if (call.role(at) != Role.FILE) {
            return false;
        }
        if (at < call.words().size() - 1 && (COMMAND_END.matcher(word).matches() || ATTACHED.matcher(word).matches())) {
            return true;
        }
        return !word.startsWith("{}") && (looksLikeOperator(call.words(), at) || word.matches(">[\\w-]+|[\\w./-]+;"));
    }

    /** Returns whether the word is an operator after the character sets of {@code tr}, which may look like operators themselves. */
    static boolean followsLastSet(ProgramCall call, int at) {
        List<String> before = call.words().subList(1, at);
        return call.program().equals("tr") && OPERATORS.contains(call.words().get(at))
                && before.stream().filter(word -> !word.matches("-[a-zA-Z]+")).count() >= (before.contains("-d") ? 1 : 2);
    }

    /** Finds a grep pattern, such as FASTA's {@code >}, that a shell would parse as a redirection and so overwrite the searched file. */
    public static Optional<Bytes> destructivePattern(List<Bytes> command) {
        List<String> words = command.stream().map(Bytes::latin1).toList();
        return IntStream.range(1, words.size())
                .filter(i -> words.get(i).matches("\\^?>") && isSearchPattern(words, i))
                .mapToObj(command::get)
                .findFirst();
    }

    /** Recognizes <code>ssh {} uptime '|' wc</code>, also as part of a longer command such as {@code gcloud compute ssh}. */
    static boolean mayForwardOperator(ProgramCall call, int at) {
        return call.possibleCalls()
                        .filter(inner -> inner.words().size() > call.words().size() - at)
                        .anyMatch(inner -> inner.has(Trait.JOINS_CODE) || inner.has(Trait.OWN_OPERATORS))
                || call.words().subList(0, at).stream().anyMatch(word -> word.endsWith("ssh") && !word.endsWith(".ssh"));
    }

    private static boolean looksLikeOperator(List<String> words, int at) {
        String word = words.get(at);
        return OPERATORS.contains(word.strip())
                || WITH_OPERAND.matcher(word).lookingAt()
                || (at < words.size() - 1 && COMMAND_END.matcher(word).matches());
    }

    private static boolean isSearchPattern(List<String> words, int at) {
        return words.subList(0, at).reversed().stream()
                .dropWhile(word -> word.startsWith("-"))
                .limit(1)
                .anyMatch(word -> ProgramTable.lookUp(word).has(Trait.SEARCHES));
    }
}
