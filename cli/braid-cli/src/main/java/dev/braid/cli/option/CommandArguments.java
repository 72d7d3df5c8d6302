package dev.braid.cli.option;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.ShellQuoter;
import dev.braid.cli.text.SpellingSuggester;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Splits a command line into options and operands, like {@code getopt}. The parser is handwritten because option libraries cannot
 * distinguish {@code -n 1 gzip} (one argument per job) from {@code -n gzip} (a dry run).
 */
public final class CommandArguments {

    private static final String END_OF_OPTIONS = "--";

    /**
     * An option on the command line.
     *
     * @param name the name as typed, including its dashes
     * @param value the value, with one character per byte; empty if the option takes no value
     */
    public record GivenOption(RunOption option, String name, String value) {

        /** Converts this option back to command-line arguments. */
        public Stream<Bytes> words() {
            if (!option.spec().takesValue()) {
                return Stream.of(new Bytes(name));
            }
            return (option.spec().isValueOptional(name) ? Stream.of(name + "=" + value) : Stream.of(name, value)).map(Bytes::new);
        }

        public UsageException invalid(String reason) {
            return new UsageException(name + " " + (value.isEmpty() ? "''" : new Bytes(value)) + ": " + reason);
        }

        /** Like {@link #invalid}, but also suggests a valid choice if the value looks like a typo. */
        public UsageException invalidChoice(String reason) {
            Optional<String> similar = SpellingSuggester.suggest(value, option.spec().value().choices());
            return invalid(reason + similar.map(choice -> "; did you mean " + choice + "?").orElse(""));
        }
    }

    private final List<Bytes> args;
    private final List<GivenOption> options = new ArrayList<>();
    private int index;

    /** @throws UsageException if an option is unknown or lacks its value */
    public CommandArguments(List<Bytes> args) throws UsageException {
        this.args = args;
        while (index < args.size() && isOption(args.get(index).latin1())) {
            String arg = args.get(index++).latin1();
            if (arg.equals(END_OF_OPTIONS)) {
                break;
            }
            if (arg.startsWith("--")) {
                addLongOption(arg);
            } else if (isLongOptionWithOneDash(arg)) {
                addLongOption("-" + arg);
            } else {
                addShortOptions(arg);
            }
        }
    }

    private static boolean isOption(String arg) {
        return arg.length() > 1 && arg.charAt(0) == '-';
    }

    /** Detects a long option typed with a single dash, as in {@code -halt soon}, so that it is not parsed as short options. */
    private static boolean isLongOptionWithOneDash(String arg) {
        String name = arg.substring(1).replaceFirst("=.*", "");
        return name.length() > 2 && RunOption.spelled("--" + name).isPresent();
    }

    private void addLongOption(String arg) throws UsageException {
        int equals = arg.indexOf('=');
        String typed = equals < 0 ? arg : arg.substring(0, equals);
        RunOption option = resolve(arg, typed, equals < 0 ? "" : arg.substring(equals + 1));
        if (equals >= 0 && !option.spec().takesValue()) {
            throw new UsageException(new Bytes(arg) + ": " + typed + " takes no value");
        }
        options.add(new GivenOption(option, typed, equals < 0 ? separateValue(option.spec(), typed) : arg.substring(equals + 1)));
    }

    /** Parses a group of short options; the last may have its value attached. */
    private void addShortOptions(String arg) throws UsageException {
        for (int i = 1; i < arg.length(); i++) {
            String typed = "-" + arg.charAt(i);
            String rest = arg.substring(i + 1);
            RunOption option = isMaxArgs(typed, rest) ? RunOption.MAX_ARGS : resolve(arg, typed, rest);
            if (option.spec().takesValue()) {
                String value = rest.isEmpty() ? separateValue(option.spec(), typed) : attachedValue(option, rest);
                options.add(new GivenOption(option, typed, value));
                return;
            }
            options.add(new GivenOption(option, typed, ""));
        }
    }

    /** Drops the equals sign in {@code -j=4} and {@code -a=FILE}. For other options, it may be the value itself, as in {@code -d=}. */
    private static String attachedValue(RunOption option, String rest) {
        boolean hasEqualsSign = rest.startsWith("=") && (option == RunOption.JOBS || option == RunOption.ARG_FILE);
        return hasEqualsSign ? rest.substring(1) : rest;
    }

    /** Returns whether this is {@code -n} followed by a number, which means {@code --max-args} as in xargs, rather than a dry run. */
    private boolean isMaxArgs(String typed, String rest) {
        return typed.equals("-n") && isNumber(rest.isEmpty() && index < args.size() ? args.get(index).latin1() : rest);
    }

    private static boolean isNumber(String text) {
        return !text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    private String separateValue(OptionSpec option, String typed) throws UsageException {
        if (!option.takesValue()) {
            return "";
        }
        String implicit = option.implicitValues().get(typed);
        boolean isChoiceNext = index < args.size() && option.value().choices().contains(args.get(index).latin1());
        if (implicit != null && !isChoiceNext) {
            return implicit;
        }
        if (index == args.size()) {
            throw new UsageException(typed + ": requires a value, as in " + option.example());
        }
        return args.get(index++).latin1();
    }

    private RunOption resolve(String arg, String typed, String attached) throws UsageException {
        return RunOption.spelled(typed).orElseThrow(() -> unknown(new Bytes(arg).toString(), new Bytes(typed).toString(), attached));
    }

    private UsageException unknown(String arg, String typed, String attached) {
        String next = index < args.size() ? args.get(index).latin1() : "";
        Optional<String> alternative = UnsupportedOptions.alternative(typed.replaceFirst("^--?", ""), attached, next);
        if (alternative.isPresent()) {
            return new UsageException(typed + ": unsupported option; " + alternative.get());
        }
        if (!arg.startsWith("--")) {
            return new UsageException(arg + ": unknown option " + typed + "; braid run --help lists all options");
        }
        Optional<String> suggestion = Subcommand.RUN.similarOption(typed).map(name -> withOptionalValue(name, attached));
        return new UsageException(arg + ": unknown option"
                + suggestion.map(word -> "; did you mean " + word + "?").orElse("; braid run --help lists all options.")
                + " Put -- before a command that starts with -");
    }

    /** Adds the value to a suggested option that would otherwise silently use its default. */
    private static String withOptionalValue(String name, String value) {
        boolean isOptional = RunOption.spelled(name).orElseThrow().spec().isValueOptional(name);
        return isOptional && !value.isEmpty() ? name + "=" + ShellQuoter.quote(new Bytes(value)) : name;
    }

    /** Returns the options in the order in which they were typed. */
    public List<GivenOption> options() {
        return options;
    }

    /** Returns the last occurrence of an option. */
    public Optional<GivenOption> last(RunOption option) {
        return options.stream().filter(typed -> typed.option() == option).reduce((_, last) -> last);
    }

    public boolean has(RunOption option) {
        return last(option).isPresent();
    }

    /** Returns the arguments after the options. */
    public List<Bytes> operands() {
        return args.subList(index, args.size());
    }
}
