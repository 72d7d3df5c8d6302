package dev.braid.cli.template;

import dev.braid.cli.input.Job;
import dev.braid.cli.program.ProgramCall;
import dev.braid.cli.program.Role;
import dev.braid.cli.program.Trait;
import dev.braid.cli.script.Markers;
import dev.braid.cli.text.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Warns of text that GNU parallel or its shell would interpret, but that Braid passes to the program unchanged. */
final class LiteralWarning {

    /** Matches a word with a substitution, a leading variable or tilde, several arguments, or enclosing quotes. */
    private static final Pattern SHELL_SYNTAX = Pattern.compile(
            "\\$\\(.*\\)|`.*`|^~/|^\\$\\{?[A-Z]|^--?\\w[\\w-]* +\\S|^\\S*\\{}\\S* +--?[a-zA-Z]|^([\"'])[^\"']*\\1$");

    private LiteralWarning() {}

    /** Returns a warning about the first shell syntax in a command that runs without a shell. */
    static Optional<String> ofShellSyntax(MarkedCommand command) {
        var call = new ProgramCall(command.plainWords());
        String ignored = call.has(Trait.PRINTS_ARGUMENTS) ? "^[\"']" : ""; // echo '"{}"' is meant to print the quotes
        return IntStream.range(1, call.words().size())
                .filter(i -> ShellOperators.isOperator(call, i) || (isOrdinaryArgument(command, call, i)
                        && SHELL_SYNTAX.matcher(call.words().get(i).replaceFirst(ignored, "")).find()))
                .mapToObj(i -> command.typed(command.words().get(i)) + " is passed to " + command.typed(command.words().getFirst())
                        + " as an argument, because no shell runs the command; to use a shell, quote the whole command, "
                        + "as in 'sort {} | uniq > {}.out'. If the text is meant literally, add -q")
                .findFirst();
    }

    /**
     * Returns a warning about the first placeholder that {@code -I} disables. Ignores <code>{}</code>, because keeping it literal is the
     * usual reason for using {@code -I}.
     */
    static Optional<String> ofLeftover(MarkedCommand command, Job job) {
        List<Bytes> words = command.words().stream()
                .map(word -> new Bytes(Markers.replace(word, index -> command.isLeftover(index) ? command.symbol(index) : "{}")))
                .toList();
        return PlaceholderParser.parse(words, job.arguments().size(), job).words().stream()
                .flatMap(word -> word.symbols().stream())
                .filter(symbol -> !symbol.equals("{}"))
                .findFirst()
                .map(symbol -> new Bytes(symbol) + " is left as text, because -I disables the other placeholders; "
                        + "to have it replaced, omit -I and use {} for the line");
    }

    /**
     * Returns a warning about an unexpanded placeholder in an option that may specify the output file, as in
     * <code>zstd --rm -o [new]{1}</code>.
     */
    static Optional<String> ofOptionValue(MarkedCommand command) {
        return command.outline().calls().stream()
                .filter(ProgramCall::overwrites)
                .flatMap(call -> Stream.concat(call.words(Role.VALUE).stream(), call.words(Role.OUTPUT).stream()))
                .filter(word -> Markers.indexesIn(word).anyMatch(command::isLeftover))
                .findFirst()
                .map(word -> "braces in " + command.typed(word) + " are left as text; to insert the input there, use {} without -I");
    }

    /** Returns whether a word contains a placeholder and is not known to be code or text that the program interprets itself. */
    static boolean isOrdinaryArgument(MarkedCommand command, ProgramCall call, int at) {
        int fromEnd = call.words().size() - at;
        return Markers.indexesIn(command.words().get(at)).anyMatch(index -> !command.isLeftover(index))
                && call.possibleCalls()
                        .filter(inner -> inner.words().size() >= fromEnd)
                        .map(inner -> inner.role(inner.words().size() - fromEnd))
                        .noneMatch(role -> role == Role.TEXT || role == Role.CODE);
    }
}
