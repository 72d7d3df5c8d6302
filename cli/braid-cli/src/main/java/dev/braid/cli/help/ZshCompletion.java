package dev.braid.cli.help;

import static java.util.stream.Collectors.joining;

import dev.braid.cli.option.OptionSpec;
import dev.braid.cli.option.Subcommand;
import dev.braid.cli.option.ValueSpec;
import java.util.Arrays;
import java.util.stream.Stream;

/** Generates the zsh completion from the option tables. */
public final class ZshCompletion {

    private static final String SCRIPT =
            """
            #compdef braid
            # zsh completion for braid, generated from its option tables.
            if ((CURRENT == 2)); then
              compadd -- %SUBCOMMANDS% --help --version
              return
            fi
            shift words
            ((CURRENT--))

            # Succeeds if the option $1 is followed by one of the choices $2..., or by the start of one at the cursor.
            _braid_has_choice() {
              local next=$((${words[(ie)$1]} + 1)) choice
              for choice in "${@:2}"; do
                [[ $choice == "$words[next]" || ($next == $CURRENT && $choice == "$words[next]"*) ]] && return
              done
            }

            case $words[1] in
            %CASES%
            esac
            """;

    private ZshCompletion() {}

    public static String text() {
        return SCRIPT.replace("%SUBCOMMANDS%", Arrays.stream(Subcommand.values()).map(Subcommand::word).collect(joining(" ")))
                .replace("%CASES%", Arrays.stream(Subcommand.values()).map(ZshCompletion::subcommandCase).collect(joining("\n")));
    }

    private static String subcommandCase(Subcommand command) {
        Stream<String> options = command.options().stream().flatMap(option -> option.spellings().map(spelling -> spec(option, spelling)));
        Stream<String> operands = switch (command) {
            case RUN -> Stream.of("'(-)1: :_command_names -e'", "'*:: :_normal'");
            case REPORT -> Stream.of("'*:file:_files'");
            case MEMBERS -> Stream.of("'*:address:()'");
            case SECRET, MEMBER -> Stream.empty();
        };
        return Stream.concat(options, operands)
                .map(spec -> " \\\n    " + spec)
                .collect(joining("", "  " + command.word() + ") _arguments -s -S", " ;;"));
    }

    /** Returns an option spec for zsh's {@code _arguments}. The prefix {@code *} allows repetition, and {@code !} hides an alias. */
    private static String spec(OptionSpec option, String spelling) {
        String name = (option.aliases().contains(spelling) ? "!*" : "*") + spelling;
        String summary = "[" + option.summary().replaceAll("[\\\\\\]:]", "\\\\$0") + "]";
        return quote(name) + valuePosition(option, spelling) + quote(summary + value(option.value()));
    }

    /**
     * Returns the suffix that tells zsh where to expect the option's value. {@code +} means attached or in the next word, {@code =} means
     * after an equals sign or in the next word, and {@code =-} means only after an equals sign.
     */
    private static String valuePosition(OptionSpec option, String spelling) {
        if (!option.takesValue()) {
            return "";
        }
        if (!option.isValueOptional(spelling)) {
            return spelling.startsWith("--") ? "=" : "+";
        }
        String choices = String.join(" ", option.value().choices());
        return choices.isEmpty() ? "=-" : "=$(_braid_has_choice " + spelling + " " + choices + " || print -- -)";
    }

    private static String value(ValueSpec value) {
        String label = ":" + value.label().replace(":", "\\:").replace("…", "...") + ":";
        return switch (value.kind()) {
            case NONE -> "";
            case TEXT -> label + " ";
            case CHOICE -> label + "(" + String.join(" ", value.choices()) + ")";
            case FILE -> label + "_files";
            case DIRECTORY -> label + "_files -/";
        };
    }

    private static String quote(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
