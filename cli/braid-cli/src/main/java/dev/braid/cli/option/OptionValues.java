package dev.braid.cli.option;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.text.Bytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The parsed command line of a subcommand with only a few simple options, such as {@code member}.
 *
 * @param values the option values, keyed by option name including dashes
 * @param operands the other arguments
 */
public record OptionValues(Map<String, Bytes> values, List<String> operands) {

    /** Returns whether the arguments include {@code -h} or {@code --help}. */
    public static boolean isHelp(List<Bytes> args) {
        return args.stream().anyMatch(arg -> SubcommandOptions.HELP.isSpelled(arg.latin1()));
    }

    public static OptionValues parse(Subcommand command, List<Bytes> args) throws UsageException {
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
            OptionSpec option = resolve(command, args.get(i), name);
            if (!option.takesValue()) {
                if (equals >= 0) {
                    throw new UsageException(args.get(i) + ": this option takes no value; use " + name + " alone");
                }
                values.put(option.name(), Bytes.of(""));
                continue;
            }
            if (equals < 0 && i + 1 == args.size()) {
                throw new UsageException(name + ": requires a value, as in " + option.example());
            }
            values.put(option.name(), equals < 0 ? args.get(++i) : new Bytes(args.get(i).latin1().substring(equals + 1)));
        }
        return new OptionValues(values, operands);
    }

    private static OptionSpec resolve(Subcommand command, Bytes arg, String name) throws UsageException {
        for (OptionSpec option : command.options()) {
            if (option.isSpelled(name)) {
                return option;
            }
        }
        throw new UsageException(arg + ": unknown option; " + command.similarOption(name)
                .map(word -> "did you mean " + word + "?")
                .orElse("braid " + command.word() + " --help lists all options"));
    }

    public Optional<String> get(OptionSpec option) {
        return bytes(option).map(Bytes::text);
    }

    Optional<Bytes> bytes(OptionSpec option) {
        return Optional.ofNullable(values.get(option.name()));
    }
}
