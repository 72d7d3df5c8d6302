package dev.braid.cli.process;

/**
 * The script of the {@link Watchdog}, for any POSIX shell. Arguments: {@code watchdog-of PID GRACE}, with the process id of braid and the
 * grace period in hundredths of a second. Descriptor 3 is the {@link SessionTable}. Standard input is a pipe whose only writer is braid, so
 * it ends when braid has ended for whatever reason.
 *
 * <p>The script ends all processes of a child's session, also those in other process groups, which a shell creates with {@code set -m}.
 * Processes started with {@code setsid} are in another session and survive.
 *
 * <p>The command line does not contain "braid", so that {@code pkill -9 -f braid} spares the watchdog. The script is a string and not a
 * resource, because reading it from the jar would take longer than all other work for the watchdog.
 */
final class WatchdogScript {

    static final String TEXT =
            """
            # Sets now, in hundredths of a second.
            read_clock() {
              read -r now _ <uptime
              now=${now%.*}${now#*.}
            }

            # Sets parent, group and session of process $1. Fails if the process has ended. Its name may contain any characters, even newlines.
            read_process() {
              stat=
              while IFS= read -r line; do stat=$stat$line; done <"$1/stat" || return
              set -- ${stat##*)}
              parent=${2:-} group=${3:-} session=${4:-}
              [ "$session" ]
            }

            # Reads the session table. Sets found to the sessions of running children, starting and reaped to grep patterns for the variables of
            # the other children, and reaped_sessions to the sessions of reaped children.
            read_table() {
              found=none starting='' reaped='' reaped_sessions=none
              while read -r serial number; do
                case $serial:$number in
                  free:* | :*) ;;
                  *-:*) reaped="$reaped -e BRAID_CHILD=$braid-${serial%-}" reaped_sessions="$reaped_sessions|$number" ;;
                  *:) starting="$starting -e BRAID_CHILD=$braid-$serial" ;;
                  *) found="$found|$number" ;;
                esac
              done <&3
            }

            # Succeeds if the list $2 contains the number $1.
            is_in() {
              case "|$2|" in
                *"|$1|"*) ;;
                *) return 1 ;;
              esac
            }

            add_found() {
              is_in "$1" "$found" || found="$found|$1"
            }

            # Prints PID/environ for each process whose environment matches one of the patterns.
            find_marked() {
              [ $# -eq 0 ] || grep -lsF "$@" [0-9]*/environ
            }

            # Adds sessions to found that only the environment of their processes reveals. For a child that was starting, only its own session
            # counts, not one that it has already created with setsid: the child now has the same parent as this process, because both were
            # children of braid.
            add_marked() {
              read_process $$
              reaper=$parent
              for file in $(find_marked $starting); do
                pid=${file%/*}
                if read_process "$pid" && [ "$session $parent" = "$pid $reaper" ]; then add_found "$session"; fi
              done
              for file in $(find_marked $reaped); do
                if read_process "${file%/*}" && is_in "$session" "$reaped_sessions"; then add_found "$session"; fi
              done
            }

            # Sends TERM to a group, once, and CONT in case it is suspended.
            terminate() {
              if ! is_in "$1" "$asked"; then
                asked="$asked|$1"
                kill -TERM "-$1"
                kill -CONT "-$1"
              fi
            }

            # Signals all live processes of the sessions, and sets found to the sessions that still have processes. Signals whole groups, the
            # leader's first: otherwise a shell would continue with its next command when the current one ends.
            end_sessions() {
              found=none
              for file in $(grep -lsE "[)] [^XZ] [0-9]+ [0-9]+ ($sessions)( -?[0-9]+){20,}"'$' [0-9]*/stat); do
                if read_process "${file%/*}" && is_in "$session" "$sessions"; then
                  add_found "$session"
                  if [ "$now" -lt "$deadline" ]; then
                    terminate "$session"
                    terminate "$group"
                  else
                    kill -KILL "-$group"
                  fi
                fi
              done
            }

            watch() {
              trap '' HUP INT QUIT TERM
              cd /proc || exit
              braid=$2 grace=$3
              while read -r _; do :; done

              export LC_ALL=C PATH="/usr/bin:/bin${PATH:+:$PATH}"
              read_table
              read_clock
              deadline=$((now + grace)) until_started=$now asked=none
              # A child that is starting can be recognised only after it has executed its program.
              [ -z "$starting$reaped" ] || until_started=$((now + 300))
              # A session without processes is dropped, because its id may be reused, but only after two empty scans: a single scan may miss a
              # process that starts another one and ends.
              previous=none
              while [ "$previous $found" != 'none none' ] || [ "$now" -lt "$until_started" ]; do
                sessions="$previous|$found"
                previous=$found
                end_sessions
                [ "$now" -ge "$until_started" ] || add_marked
                sleep 0.1 || sleep 1
                read_clock
                # Processes that cannot be killed are in an uninterruptible system call.
                [ "$now" -lt $((deadline + 300)) ] || break
              done
            }

            watch "$@"; exit
            """;

    private WatchdogScript() {}
}
