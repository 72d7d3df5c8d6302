package dev.braid.cli.option;

import static dev.braid.cli.option.SubcommandOptions.BIND;
import static dev.braid.cli.option.SubcommandOptions.CLASS_PATH;
import static dev.braid.cli.option.SubcommandOptions.COMPARE;
import static dev.braid.cli.option.SubcommandOptions.HELP;
import static dev.braid.cli.option.SubcommandOptions.JOIN;
import static dev.braid.cli.option.SubcommandOptions.NEW_SECRET_FILE;
import static dev.braid.cli.option.SubcommandOptions.NO_SECRET;
import static dev.braid.cli.option.SubcommandOptions.RESOURCES;
import static dev.braid.cli.option.SubcommandOptions.SECRET_FILE;
import static dev.braid.cli.option.SubcommandOptions.SLOTS;
import static dev.braid.cli.option.SubcommandOptions.TAGS;

import dev.braid.cli.text.SpellingSuggester;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The subcommands of {@code braid} and their options. */
public enum Subcommand {
    RUN,
    REPORT,
    SECRET,
    MEMBER,
    MEMBERS;

    /** Returns the word that selects this subcommand. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the options in the order in which the help lists them. */
    public List<OptionSpec> options() {
        return switch (this) {
            case RUN -> Arrays.stream(RunOption.values()).map(RunOption::spec).toList();
            case REPORT -> List.of(COMPARE, HELP);
            case SECRET -> List.of(NEW_SECRET_FILE, HELP);
            case MEMBER -> List.of(JOIN, SLOTS, BIND, CLASS_PATH, TAGS, RESOURCES, SECRET_FILE, NO_SECRET, HELP);
            case MEMBERS -> List.of(SECRET_FILE, NO_SECRET, HELP);
        };
    }

    /** Suggests a correction for a misspelled long option. */
    Optional<String> similarOption(String typed) {
        List<String> spellings = options().stream().flatMap(OptionSpec::spellings).filter(name -> name.startsWith("--")).toList();
        return SpellingSuggester.suggest(typed, spellings);
    }
}
