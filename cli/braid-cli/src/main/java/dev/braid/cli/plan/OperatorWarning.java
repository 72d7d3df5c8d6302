package dev.braid.cli.plan;

import dev.braid.cli.text.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Warns of an argument that is meant for a shell: GNU parallel joins the words of a command and lets a shell run them. */
final class OperatorWarning {

    private static final Set<String> OPERATORS = Set.of("<", ">", ">>", "|", "||", "&&", "&", ";", "&>", "2>", "2>>", "2>&1", ">&2");

    /** Matches a word to which the end of a command is attached, as in <code>sleep {}\; echo done</code>. */
    private static final Pattern COMMAND_END = Pattern.compile("\\S+;");

    /** Matches the start of <code>> {}.out</code>, <code>>{}.out</code> or {@code |wc}, but no HTML tag or FASTA header. */
    private static final Pattern WITH_OPERAND = Pattern.compile("\\s*(?:\\{[^{}\\s]*}\\S*\\s+)?"
            + "(?:(?:[12&]?>>?|<|\\|[|&]?|&&|;)\\s+\\S|(?:[12&]>>?|>>|>&)[^>\\s]"
            + "|[<>][^<>=\\s]*[./{][^<>]*$|(?:\\|\\|?|&&)[a-z./][\\w./-]*(?:\\s|$))");

    /** Programs that have operators of their own. */
    private static final Set<String> WITH_OPERATORS = Set.of("expr", "test", "[", "tr");

    /** Programs whose arguments are another command. */
    private static final Set<String> WRAPPERS = Set.of("env", "nice", "nohup", "sudo", "time", "timeout");

    /** Programs with the option whose value is a separator. */
    private static final Set<String> SEPARATOR_OPTIONS = Set.of("awk -F", "column -o", "column -s", "cut -d", "join -t", "paste -d", "sort -t");

    private static final Pattern LONG_SEPARATOR_OPTION = Pattern.compile("--.*(?:delim|sep).*");

    /** The actions of {@code find} that end with a semicolon. */
    private static final Set<String> FIND_ACTIONS = Set.of("-exec", "-execdir", "-ok", "-okdir");

    private OperatorWarning() {}

    /** Returns the warning about the first operator; empty if there is none. */
    static Optional<String> of(List<Bytes> command) {
        List<String> words = command.stream().map(Bytes::latin1).toList();
        List<String> programs = programs(words);
        boolean takesOperators = programs.stream().anyMatch(WITH_OPERATORS::contains);
        return IntStream.range(1, words.size())
                .filter(i -> isOperator(words, i) && !takesSeparator(programs, words.get(i - 1)) && !isSearchPattern(words, i))
                .filter(i -> !takesOperators || WITH_OPERAND.matcher(words.get(i)).lookingAt())
                .mapToObj(i -> command.get(i) + " is passed to " + command.getFirst() + " as an argument, because no shell runs the command; "
                        + "to use a shell, quote the whole command, as in 'sort {} | uniq > {}.out'")
                .findFirst();
    }

    /** Returns a pattern for grep, such as FASTA's {@code >}, that would overwrite the searched file if a shell parsed it. */
    static Optional<Bytes> destructivePattern(List<Bytes> command) {
        List<String> words = command.stream().map(Bytes::latin1).toList();
        return IntStream.range(1, words.size())
                .filter(i -> words.get(i).matches("\\^?>") && isSearchPattern(words, i))
                .mapToObj(command::get)
                .findFirst();
    }

    private static boolean isSearchPattern(List<String> words, int at) {
        return words.subList(0, at).reversed().stream()
                .dropWhile(word -> word.startsWith("-"))
                .limit(1)
                .anyMatch(word -> word.matches("(?:\\S*/)?(?:z?[ef]?grep|rg)"));
    }

    /** Returns the words that may name the program, without their folders. */
    private static List<String> programs(List<String> words) {
        List<String> names = words.stream().map(word -> word.substring(word.lastIndexOf('/') + 1)).toList();
        return names.isEmpty() || WRAPPERS.contains(names.getFirst()) ? names : names.subList(0, 1);
    }

    private static boolean isOperator(List<String> words, int at) {
        String word = words.get(at);
        if (word.equals(";")) {
            return words.subList(0, at).stream().noneMatch(FIND_ACTIONS::contains);
        }
        return OPERATORS.contains(word)
                || WITH_OPERAND.matcher(word).lookingAt()
                || (at < words.size() - 1 && COMMAND_END.matcher(word).matches());
    }

    private static boolean takesSeparator(List<String> programs, String option) {
        return LONG_SEPARATOR_OPTION.matcher(option).matches() || programs.stream().anyMatch(program -> SEPARATOR_OPTIONS.contains(program + " " + option));
    }
}
