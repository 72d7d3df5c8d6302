package dev.braid.cli.template;

import dev.braid.cli.program.ProgramCall;
import dev.braid.cli.program.ProgramTable;
import dev.braid.cli.program.Role;
import dev.braid.cli.program.Trait;
import dev.braid.cli.text.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

    private ShellOperators() {}

    /** Returns whether a word seems to be meant for a shell rather than for the program. */
    static boolean isOperator(ProgramCall call, int at) {
        List<String> words = call.words();
        String word = words.get(at);
        boolean isOwnSyntax = call.role(at) == Role.TEXT || (call.role(at) == Role.CODE && !call.has(Trait.JOINS_CODE));
        if (isOwnSyntax || !looksLikeOperator(words, at) || words.get(at - 1).matches("--.*(?:delim|sep).*")) {
            return false;
        }
        boolean endsFindAction = word.equals(";") && words.subList(0, at).stream().anyMatch(ProgramTable.lookUp("find")::hasKeyword);
        return !endsFindAction && !isSearchPattern(words, at) && (!call.has(Trait.OWN_OPERATORS) || WITH_OPERAND.matcher(word).lookingAt());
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

    /** Finds a grep pattern, such as FASTA's {@code >}, that a shell would parse as a redirection and so overwrite the searched file. */
    public static Optional<Bytes> destructivePattern(List<Bytes> command) {
        List<String> words = command.stream().map(Bytes::latin1).toList();
        return IntStream.range(1, words.size())
                .filter(i -> words.get(i).matches("\\^?>") && isSearchPattern(words, i))
                .mapToObj(command::get)
                .findFirst();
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
