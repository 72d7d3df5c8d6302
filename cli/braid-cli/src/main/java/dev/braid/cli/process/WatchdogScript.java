package dev.braid.cli.process;

/**
 * The POSIX shell script that the {@link Watchdog} runs. Its arguments are {@code watchdog-of PID GRACE}, where PID identifies braid and
 * GRACE is the grace period in hundredths of a second. Descriptor 3 is the {@link SessionTable}. Standard input is a pipe whose only writer
 * is braid, so it reaches EOF when braid exits for any reason.
 *
 * <p>The script terminates all processes in a child's session, including the separate process groups that a shell creates under
 * {@code set -m}. Processes started with {@code setsid} are in another session and survive.
 *
 * <p>The command line does not contain "braid", so that {@code pkill -9 -f braid} spares the watchdog. The script is a string rather than a
 * resource, because reading it from the JAR would take longer than the rest of the watchdog's setup.
 */
final class WatchdogScript {

    static final String TEXT =
            """
            # Sets $now to the uptime in hundredths of a second.
            read_clock() {
              read -r now _ <uptime
              now=${now%.*}${now#*.}
            }

            # Sets $parent, $group and $session for process $1, or fails if the process is gone. The process name in the stat file can
            # contain any character, even a newline.
            read_process() {
              stat=
              while IFS= read -r line; do stat=$stat$line; done <"$1/stat" || return
              set -- ${stat##*)}
              parent=${2:-} group=${3:-} session=${4:-}
              [ "$session" ]
            }

            # Reads the session table. $found receives the sessions of running children, and $reaped_sessions the sessions of reaped
            # children. $starting and $reaped receive grep patterns for the BRAID_CHILD values of starting and reaped children.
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

            # Adds the sessions that can only be identified by BRAID_CHILD to $found. If a child was still starting, add only its own
            # session, not sessions that it has created with setsid. The child is recognized by having the same parent as this shell,
            # because both were reparented when braid died.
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

            # Sends TERM to a process group at most once, followed by CONT in case the group is suspended.
            terminate() {
              if ! is_in "$1" "$asked"; then
                asked="$asked|$1"
                kill -TERM "-$1"
                kill -CONT "-$1"
              fi
            }

            # Signals all live processes in $sessions, and sets $found to the sessions that are not yet empty. Whole process groups are
            # signaled, and the session leader's group gets TERM first. Otherwise, a shell would start its next command when the current
            # one is terminated.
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
              # A child that is starting can be recognized only after it has called exec.
              [ -z "$starting$reaped" ] || until_started=$((now + 300))
              # Empty sessions are dropped, because their IDs may be reused. That requires two empty scans in a row, because a single scan
              # can miss a process that forks and then exits.
              previous=none
              while [ "$previous $found" != 'none none' ] || [ "$now" -lt "$until_started" ]; do
                sessions="$previous|$found"
                previous=$found
                end_sessions
                [ "$now" -ge "$until_started" ] || add_marked
                sleep 0.1 || sleep 1
                read_clock
                # Eventually give up on processes that survive KILL, because they are stuck in an uninterruptible system call.
                [ "$now" -lt $((deadline + 300)) ] || break
              done
            }

            watch "$@"; exit
            """;

    private WatchdogScript() {}
}
