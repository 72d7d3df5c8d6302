package dev.braid.cli.help;

import dev.braid.cli.admin.MemberCommand;
import dev.braid.cli.admin.MembersCommand;
import dev.braid.cli.admin.SecretCommand;
import dev.braid.cli.help.HelpText.Part;
import dev.braid.cli.option.RunOption;
import dev.braid.cli.plan.HaltPolicy;
import dev.braid.cli.plan.ProgressMode;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Completions of command lines for bash and zsh, made from the options that {@code --help} names. */
public final class Completion {

    private static final String BASH =
            """
            # Completion of the command braid for bash, made from braid run --help.
            _braid() {
              local word=${COMP_WORDS[COMP_CWORD]} option='' i
              COMPREPLY=()
              if ((COMP_CWORD == 1)); then
                mapfile -t COMPREPLY < <(compgen -W 'run report secret member members --help --version' -- "$word")
                return
              fi
              case "${COMP_WORDS[1]} $word" in
                'secret -'*) mapfile -t COMPREPLY < <(compgen -W '%SECRET%' -- "$word") ;;
                'member -'*) mapfile -t COMPREPLY < <(compgen -W '%MEMBER%' -- "$word") ;;
                'members -'*) mapfile -t COMPREPLY < <(compgen -W '%MEMBERS%' -- "$word") ;;
              esac
              if [[ ${COMP_WORDS[1]} == report && $word == -* ]]; then
                mapfile -t COMPREPLY < <(compgen -W '--compare --help' -- "$word")
              fi
              [[ ${COMP_WORDS[1]} == run ]] || return
              # Finds the command, which stands after the options and their values. bash makes a word of the = in --jobs=4.
              for ((i = 2; i < COMP_CWORD; i++)); do
                option=${COMP_WORDS[i]}
                case $option in
                  %VALUED%)
                    [[ ${COMP_WORDS[i + 1]} != = ]] || ((i++))
                    ((++i < COMP_CWORD)) || break
                    ;;
                  --) option='' && ((i++)) && break ;;
                  -*) ;;
                  *) break ;;
                esac
                option=''
              done
              [[ $word != = ]] || word=''
              if ((i < COMP_CWORD)); then
                if declare -F _comp_command_offset >/dev/null; then
                  _comp_command_offset $i
                elif declare -F _command_offset >/dev/null; then
                  _command_offset $i
                fi
                return # otherwise names of files
              fi
              case $option in
                %FOLDERS%) compopt -o dirnames ;;
            %WORDS%
                '')
                  if [[ $word == -* ]]; then
                    mapfile -t COMPREPLY < <(compgen -W '%OPTIONS%' -- "$word")
                  else
                    mapfile -t COMPREPLY < <(compgen -c -- "$word")
                  fi
                  ;;
              esac
            }
            complete -o default -F _braid braid
            """;

    private static final String ZSH =
            """
            #compdef braid
            # Completion of the command braid for zsh, made from braid run --help.
            if ((CURRENT == 2)); then
              compadd -- run report secret member members --help --version
            elif [[ $words[2] == member && $words[CURRENT] == -* ]]; then
              compadd -- %MEMBER%
            elif [[ $words[2] == members && $words[CURRENT] == -* ]]; then
              compadd -- %MEMBERS%
            elif [[ $words[2] == secret && $words[CURRENT] == -* ]]; then
              compadd -- %SECRET%
            elif [[ $words[CURRENT-1] == --secret-file ]]; then
              _files
            elif [[ $words[2] == report ]]; then
              _arguments '--compare[show what has changed between two runs]' '*:file:_files'
            elif [[ $words[2] == run ]]; then
              shift words
              ((CURRENT--))
              _arguments -s -S \\
            %SPECS%
                '(-)1: :_command_names -e' \\
                '*:: :_normal'
            fi
            """;

    /** An option with the word for its value, if there is one. */
    private static final Pattern SHOWN = Pattern.compile("(?<![\\w-])(--?\\w[\\w-]*)(?: ([A-Z]+)\\b)?");

    /** What follows the summary of an option in its explanation. */
    private static final Pattern DETAILS = Pattern.compile("(?:[;:.] | \\(|, such as ).*");

    /**
     * An option as {@code --help} shows it.
     *
     * @param names with their dashes
     * @param value the word that stands for its value, such as FILE; empty if it takes none
     */
    private record ShownOption(List<String> names, String value, String summary) {

        List<String> words() {
            return switch (value) {
                case "WHEN" -> lowerCase(HaltPolicy.Effect.values());
                case "MODE" -> lowerCase(ProgressMode.values());
                default -> List.of();
            };
        }

        private static List<String> lowerCase(Enum<?>[] values) {
            return Arrays.stream(values).map(value -> value.name().toLowerCase(Locale.ROOT)).toList();
        }
    }

    private Completion() {}

    /** Returns the completion for bash. */
    public static String bash() {
        Collection<ShownOption> options = options();
        String words = options.stream()
                .filter(option -> !option.words().isEmpty())
                .map(option -> "    %s) mapfile -t COMPREPLY < <(compgen -W '%s' -- \"$word\") ;;"
                        .formatted(String.join(" | ", option.names()), String.join(" ", option.words())))
                .collect(Collectors.joining("\n"));
        return withClusterOptions(BASH)
                .replace("%VALUED%", names(options.stream().filter(option -> !option.value().isEmpty()), " | "))
                .replace("%FOLDERS%", names(options.stream().filter(option -> option.value().equals("DIR")), " | "))
                .replace("%WORDS%", words)
                .replace("%OPTIONS%", names(options.stream(), " "));
    }

    /** Returns the completion for zsh. */
    public static String zsh() {
        return withClusterOptions(ZSH).replace("%SPECS%", options().stream().flatMap(Completion::specs).collect(Collectors.joining("\n")));
    }

    private static String withClusterOptions(String script) {
        return script.replace("%SECRET%", optionList(SecretCommand.OPTIONS))
                .replace("%MEMBER%", optionList(MemberCommand.OPTIONS))
                .replace("%MEMBERS%", optionList(MembersCommand.OPTIONS));
    }

    private static String optionList(Map<String, String> options) {
        return Stream.concat(options.keySet().stream().sorted(), Stream.of("--help")).collect(Collectors.joining(" "));
    }

    private static Stream<String> specs(ShownOption option) {
        String action = switch (option.value()) {
            case "FILE" -> "_files";
            case "DIR" -> "_files -/";
            default -> option.words().isEmpty() ? " " : "(" + String.join(" ", option.words()) + ")";
        };
        String value = option.value().isEmpty() ? "" : ":" + option.value() + ":" + action;
        String others = String.join(" ", option.names());
        return option.names().stream().map(name -> {
            String attached = value.isEmpty() ? "" : name.startsWith("--") ? "=" : "+";
            return "    '(" + others + ")" + name + attached + "[" + option.summary().replace("'", "'\\''").replace("]", "\\]") + "]" + value + "' \\";
        });
    }

    private static String names(Stream<ShownOption> options, String separator) {
        return options.flatMap(option -> option.names().stream()).collect(Collectors.joining(separator));
    }

    /** Returns the options in the order of the help, and then those that only an explanation names, such as {@code --resume}. */
    private static Collection<ShownOption> options() {
        List<Part.Item> items = HelpText.parse(Help.TEXT).stream()
                .filter(Part.Item.class::isInstance)
                .map(Part.Item.class::cast)
                .toList();
        Map<RunOption, ShownOption> options = new LinkedHashMap<>();
        for (Part.Item item : items) {
            List<MatchResult> shown = shownIn(item.term());
            if (!shown.isEmpty()) {
                List<String> names = shown.stream().map(name -> name.group(1)).toList();
                String text = String.join(" ", item.lines());
                options.put(option(shown.getFirst()).orElseThrow(), new ShownOption(names, value(shown.getLast()), summary(text)));
            }
        }
        for (Part.Item item : items) {
            String text = String.join(" ", item.lines());
            for (MatchResult name : shownIn(text)) {
                options.putIfAbsent(
                        option(name).orElseThrow(), new ShownOption(List.of(name.group(1)), value(name), summary(text.substring(name.end()))));
            }
        }
        return options.values();
    }

    private static List<MatchResult> shownIn(String text) {
        return SHOWN.matcher(text).results().filter(name -> option(name).isPresent()).toList();
    }

    private static Optional<RunOption> option(MatchResult shown) {
        return RunOption.named(shown.group(1).replaceFirst("^--?", ""));
    }

    private static String value(MatchResult shown) {
        return shown.group(2) == null ? "" : shown.group(2);
    }

    private static String summary(String text) {
        return DETAILS.matcher(text).replaceFirst("").strip();
    }
}
