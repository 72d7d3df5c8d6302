package dev.braid.cli.template;

import dev.braid.cli.program.ProgramCall;
import dev.braid.cli.program.Role;
import dev.braid.cli.script.Markers;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.ShellQuoter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Suggests the command that the user probably intended when {@link LiteralCheck} rejects a command. */
final class Correction {

    private static final int MAX_LIST_WORDS = 20;

    private final MarkedCommand command;
    private final CommandSettings settings;
    private final List<Integer> leftovers;
    private final List<Integer> expansions;
    private final Predicate<String> isCommand;

    /**
     * Creates a correction that turns the given {@linkplain MarkedCommand leftovers} into working placeholders.
     *
     * @param expansions the indexes of the words with a glob or an expansion that a shell should interpret
     * @param isCommand tests whether a shell would find a command with the given name
     */
    Correction(
            MarkedCommand command, CommandSettings settings, List<Integer> leftovers, List<Integer> expansions,
            Predicate<String> isCommand) {
        this.command = command;
        this.settings = settings;
        this.leftovers = leftovers;
        this.expansions = expansions;
        this.isCommand = isCommand;
    }

    String commandLine() {
        List<Bytes> arguments = new ArrayList<>();
        settings.replaceText().filter(_ -> leftovers.isEmpty()).ifPresent(text -> arguments.addAll(List.of(Bytes.of("-I"), text)));
        arguments.addAll(settings.options());
        words().forEach(word -> arguments.add(new Bytes(word)));
        boolean isShort = settings.lists().size() <= MAX_LIST_WORDS;
        arguments.addAll(isShort ? settings.lists() : settings.lists().subList(0, 1));
        return "braid run " + arguments.stream().map(Correction::quote).collect(Collectors.joining(" ")) + (isShort ? "" : " …");
    }

    private List<String> words() {
        String joined = String.join(" ", command.words());
        if (command.isScript()) {
            return List.of(restore(joined));
        }
        Set<Integer> unquoted = shellWords();
        if (unquoted.isEmpty() && expansions.isEmpty()
                && Markers.indexesIn(joined).noneMatch(index -> isHidden(joined, index) || mustStayText(index))) {
            return command.words().stream().map(this::restore).toList();
        }
        String target = command.appendsInput() && joined.matches("(?s).* [12&]?>>?") ? " {}" : ""; // a script does not append it there
        return List.of(restore(IntStream.range(0, command.words().size())
                .mapToObj(i -> {
                    String word = command.words().get(i);
                    return unquoted.contains(i) ? word : expansions.contains(i) ? exposeInScript(word) : quoteInScript(word);
                })
                .collect(Collectors.joining(" "))) + target);
    }

    /**
     * Returns the indexes of the words that a shell should interpret: the operators and, if there is at least one operator, the globs and
     * variables. Each word is classified according to the program that it belongs to, so the argument in {@code cut -d ';'} is not mistaken
     * for an operator.
     */
    private Set<Integer> shellWords() {
        List<String> words = command.plainWords();
        Set<Integer> operators = new HashSet<>();
        Set<Integer> operands = new HashSet<>();
        for (int start = 0, i = 1; i < words.size(); i++) {
            // Look only one word ahead, because later options may belong to another program.
            var call = new ProgramCall(words.subList(start, Math.min(i + 2, words.size())));
            if (i > start && isOperator(call, i - start)) {
                operators.add(i);
                start = words.get(i).matches(".*[;&|]") ? i + 1 : start;
            } else if (words.get(i).matches("[\\w./{}*?$~-]+") && Set.of(Role.FILE, Role.UNKNOWN).contains(call.role(i - start))) {
                operands.add(i);
            }
        }
        if (!operators.isEmpty()) {
            operators.addAll(operands);
        }
        return operators;
    }

    private boolean isOperator(ProgramCall call, int at) {
        return ShellOperators.isOperatorAsFile(call, at)
                || ShellOperators.isMeantForShell(call, at, isCommand)
                || ShellOperators.followsLastSet(call, at)
                || (ShellOperators.isOperator(call, at) && !ShellOperators.mayBeOptionValue(call, at)
                        && !ShellOperators.mayForwardOperator(call, at));
    }

    private String restore(String marked) {
        return Markers.replace(marked, index -> {
            String quotes = ShellQuoter.emptyQuotesAfter(before(marked, index));
            if (mustStayText(index)) {
                return "{" + quotes + symbol(index).substring(1);
            }
            return (isHidden(marked, index) ? quotes : "") + symbol(index);
        });
    }

    /** Returns whether these braces must stay literal when {@code -I} is removed, as in <code>find -exec rm {}</code>. */
    private boolean mustStayText(int index) {
        return dropsReplaceOption() && command.isLeftover(index) && command.symbol(index).equals("{}") && !leftovers.contains(index);
    }

    private boolean dropsReplaceOption() {
        return settings.replaceText().isPresent() && !leftovers.isEmpty();
    }

    private String symbol(int index) {
        String typed = command.symbol(index);
        if (leftovers.contains(index)) {
            return settings.columns() == 1 ? typed.replaceFirst("-?\\d+", "") : typed;
        }
        return dropsReplaceOption() && !command.isLeftover(index) ? "{}" : typed;
    }

    /** Returns whether the preceding character would still prevent these braces from being recognized as a placeholder. */
    private boolean isHidden(String marked, int index) {
        return leftovers.contains(index) && (before(marked, index) + symbol(index)).matches("(?s).*(?:[\\])]\\{\\d+|@\\{[\\d./]+)}");
    }

    private static String before(String marked, int index) {
        return marked.substring(0, marked.indexOf(Markers.of(index)));
    }

    private static String quoteInScript(String word) {
        return word.matches("[\\w%+,./:=@" + Markers.ANY + "-]+") ? word : '"' + word.replaceAll("[\"$`\\\\]", "\\\\$0") + '"';
    }

    /** Quotes a word so that the shell expands it, but does not split it. */
    private static String exposeInScript(String word) {
        if (word.matches("(?s)[\"'].*[\"']")) {
            return word;
        }
        return word.matches("(?s).*[$`].*")
                ? word.replaceFirst("(?s)(~/)?(.*)", "$1\"$2\"")
                : word.replaceAll("[\\s;&|<>()'\"\\\\#" + (word.matches("(?s).*\\{.*,.*}.*") ? "]" : "{}]"), "\\\\$0");
    }

    private static String quote(Bytes word) {
        return word.latin1().matches("(?!.*\\.\\.)[\\w./{}-]+") ? word.latin1() : ShellQuoter.quote(word);
    }
}
