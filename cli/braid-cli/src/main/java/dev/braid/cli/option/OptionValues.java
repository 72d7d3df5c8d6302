package dev.braid.cli.option;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.SpellingSuggester;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The command line of a command with few options.
 *
 * @param values by the name of the option, with its dashes
 * @param operands the other arguments
 */
public record OptionValues(Map<String, Bytes> values, List<String> operands) {

    /** Returns whether the help is asked for. */
    public static boolean isHelp(List<Bytes> args) {
        return args.stream().anyMatch(arg -> arg.latin1().equals("--help") || arg.latin1().equals("-h"));
    }

    /**
     * Parses the arguments.
     *
     * @param names the options, each with an example of its value; the example is empty if the option takes none
     */
    public static OptionValues parse(String command, List<Bytes> args, Map<String, String> names) throws UsageException {
        Map<String, Bytes> values = new HashMap<>();
        List<String> operands = new ArrayList<>();
        for (int i = 0; i < args.size(); i++) {
            String arg = args.get(i).text();
            if (!arg.startsWith("-")) {
                operands.add(arg);
                continue;
            }
            int equals = arg.indexOf('=');
            String name = equals < 0 ? arg : arg.substring(0, equals);
            if (!names.containsKey(name)) {
                throw new UsageException(args.get(i) + ": there is no such option; " + SpellingSuggester.suggest(name, List.copyOf(names.keySet()))
                        .map(word -> "did you mean " + word + "?")
                        .orElse(command + " --help lists all options"));
            }
            if (names.get(name).isEmpty()) {
                if (equals >= 0) {
                    throw new UsageException(args.get(i) + ": this option takes no value; use " + name + " alone");
                }
                values.put(name, Bytes.of(""));
                continue;
            }
            if (equals < 0 && i + 1 == args.size()) {
                throw new UsageException(name + ": a value is missing; say for example " + name + " " + names.get(name));
            }
            values.put(name, equals < 0 ? args.get(++i) : new Bytes(args.get(i).latin1().substring(equals + 1)));
        }
        return new OptionValues(values, operands);
    }

    public Optional<String> get(String name) {
        return bytes(name).map(Bytes::text);
    }

    Optional<Bytes> bytes(String name) {
        return Optional.ofNullable(values.get(name));
    }
}
