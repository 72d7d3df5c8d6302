package dev.braid.cli.help;

import static java.util.stream.Collectors.joining;

import dev.braid.cli.option.OptionSpec;
import dev.braid.cli.option.Subcommand;
import java.util.Arrays;
import java.util.List;

/** Generates the bash completion from the option tables. */
public final class BashCompletion {

    private static final String SCRIPT =
            """
            # bash completion for braid, generated from its option tables.

            # Sets kind, choices and optional for the option $2 of the subcommand $1.
            _braid_option() {
              kind=NONE choices='' optional=''
              case $1 in
            %VALUES%
              esac
            }

            _braid_offer() {
              mapfile -t -O "${#COMPREPLY[@]}" COMPREPLY < <(compgen "$@" -- "$word")
            }

            _braid() {
              local word=${COMP_WORDS[COMP_CWORD]} subcommand=${COMP_WORDS[1]} kind=NONE choices='' optional='' i
              COMPREPLY=()
              if ((COMP_CWORD == 1)); then
                _braid_offer -W '%SUBCOMMANDS% --help --version'
                return
              fi
              # Skips options and their values, up to the cursor or the command. bash splits --jobs=4 and host:5701 into three words.
              for ((i = 2; i < COMP_CWORD; i++)); do
                case "$subcommand ${COMP_WORDS[i]}" in
                  'run --') ((i++)) && break ;;
                  'run '[!-]*) break ;;
                esac
                _braid_option "$subcommand" "${COMP_WORDS[i]}"
                [[ $kind != NONE ]] || continue
                if [[ ${COMP_WORDS[i + 1]} == = ]]; then
                  optional='' && ((i++))
                fi
                ((++i < COMP_CWORD)) || break
                if [[ $optional && " $choices " != *" ${COMP_WORDS[i]} "* ]]; then
                  ((i--))
                fi
                while ((i + 1 < COMP_CWORD)) && [[ ${COMP_WORDS[i + 1]} == [=:] ]]; do
                  (((i += 2) < COMP_CWORD)) || return
                done
                kind=NONE
              done
              if ((i < COMP_CWORD)); then
                if declare -F _comp_command_offset >/dev/null; then
                  _comp_command_offset "$i"
                elif declare -F _command_offset >/dev/null; then
                  _command_offset "$i"
                fi
                return # without a match, bash completes file names
              fi
              [[ $word != = ]] || word=''
              case $kind in
                DIRECTORY) compopt -o dirnames ;;
                CHOICE) _braid_offer -W "$choices" ;;
              esac
              [[ $kind == NONE || ($optional && ($word || ! $choices)) ]] || return
              case "$subcommand $word" in
            %NAMES%
                'run '*) _braid_offer -c ;;
              esac
            }
            complete -o default -F _braid braid
            """;

    private BashCompletion() {}

    public static String text() {
        List<Subcommand> commands = Arrays.asList(Subcommand.values());
        return SCRIPT.replace("%SUBCOMMANDS%", commands.stream().map(Subcommand::word).collect(joining(" ")))
                .replace("%VALUES%", commands.stream().map(BashCompletion::valueCases).collect(joining("\n")))
                .replace("%NAMES%", commands.stream().map(BashCompletion::nameCase).collect(joining("\n")));
    }

    private static String valueCases(Subcommand command) {
        return command.options().stream()
                .filter(OptionSpec::takesValue)
                .flatMap(option -> option.spellings().map(spelling -> valueCase(option, spelling)))
                .collect(joining("", "    " + command.word() + ") case $2 in\n", "    esac ;;"));
    }

    private static String valueCase(OptionSpec option, String spelling) {
        List<String> choices = option.value().choices();
        return "      " + spelling + ") kind=" + option.value().kind()
                + (choices.isEmpty() ? "" : " choices='" + String.join(" ", choices) + "'")
                + (option.isValueOptional(spelling) ? " optional=1" : "") + " ;;\n";
    }

    private static String nameCase(Subcommand command) {
        String names = command.options().stream().flatMap(option -> option.names().stream()).collect(joining(" "));
        return "    '" + command.word() + " -'*) _braid_offer -W '" + names + "' ;;";
    }
}
