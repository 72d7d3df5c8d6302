package dev.braid.cli.help;

import dev.braid.cli.console.Console;

/** The texts of {@code --help}, from which the manual page and the completions are made too ({@link HelpText}). */
public final class Help {

    /** The text of {@code braid run --help}. */
    static final String TEXT =
            """
            braid run [options] [--] COMMAND [ARG…]
            braid run [options] [--] COMMAND [ARG…] ::: LINE…

            Runs COMMAND once for each line of input, several processes at a time. The
            output of each process is printed whole, in the order of the lines. The first
            failure stops the rest: no more processes start, running ones are ended with
            all their children, and the failed line is shown, with its exit status and its
            output.

            COMMAND is started directly, not by a shell, so a line may contain any
            characters. The process has an empty standard input and no terminal. If bash has
            exported a function named COMMAND, and there is no such program, bash calls it.
            These placeholders are replaced in the arguments of COMMAND:
              {}    the line
              {.}   if the line is a file name: the name without its extension; {/} without
                    its folders, {/.} without both; {//} its folder
              {1}   the first column or input, {2} the second, {-1} the last; with {1.} {1/}
                    {1//} {1/.} as above
              {#}   the number of the line, from 1; also in the environment, as BRAID_SEQ
              {%}   the slot: a number from 1 to N that no other running process has; also
                    in the environment, as BRAID_SLOT
            Without a placeholder, the line is the last argument. Other braces are text, and
            so are {.} {1} and the like right after $ { @ ] ) as in ${1}. Without COMMAND,
            each line is a command itself, and sh runs it, or the shell that --shell or the
            variable PARALLEL_SHELL names.

            Input
              -a, --arg-file FILE   read lines from FILE instead of standard input
              ::: LINE…             use these lines
              :::: FILE…            read lines from these files.
                                    Several inputs are combined: each line of one with each
                                    line of the others. :::+ and ::::+ pair their lines with
                                    those of the input before
                  --link            take one line of each input at a time; shorter ones
                                    begin again
              -C, --colsep REGEX    split each line into columns
                  --csv             read tables as spreadsheets write them, with quotes;
                                    --colsep ';' names the separator if it is not clear
                  --header :        the first line has the names of the columns: {name}
                                    stands for one; without --csv and --colsep they are
                                    separated by tabs
              -0, --null            lines end with NUL, as from find -print0, and may
                                    contain newlines
              -d, --delimiter C     lines end with the byte C, such as , or '\\t'
              -I TEXT               TEXT is the only placeholder, and stands for the line;
                                    all braces are text
                  --pipe            cut the input into blocks of whole lines, and give one
                                    to each process on its standard input
                  --pipe-part       the same for a file (-a FILE), which is read in place
                  --block SIZE      how large a block is: 10M, 1G (default: 1M); with
                                    --pipe-part also -2: two for each process at a time
                  --recend TEXT     blocks end after TEXT, not at the end of a line; with
                                    --recstart TEXT they begin with TEXT
            Input may be UTF-8, or UTF-16 with a byte order mark, from Windows or not. Empty
            lines are left out. With -0, -d , and ::: each byte counts.

            Execution
              -j, -P, --jobs N      run at most N processes at a time (default: the number
                                    of processors); also +2, -1 or 50% of that number, or 0:
                                    as many as the limit on open files allows
              -k, --keep-going      run all lines, even if some fail; same as --halt never
                  --halt WHEN       after a failure: now (default): end running processes;
                                    soon: only start no more; never: run all lines. Only
                                    after several failures: soon,fail=3 or soon,fail=10%.
                                    Or after a success: now,success=1; failures then stop
                                    nothing
                  --retries N       run a failing line up to N times in all; the last output
                                    counts
                  --backoff T       wait T before the second attempt, and twice as long
                                    before each further one
                  --rate N/T        start at most N processes per T: 10/s, 100/m, 1/500ms;
                                    --delay T is the same as --rate 1/T
                  --timeout T       end the whole run after T: 30, 1.5s, 500ms, 2m, 1h
                  --task-timeout T  end a process after T; its line has then failed
                  --grace T         how long processes may take to end after TERM, before
                                    they are killed (default: 5s)
                  --memfree SIZE    start a process only while SIZE is free, such as 2G; if
                                    half of that is left, end the youngest, and run its line
                                    again later
                  --load N          start a process only while fewer than N run on this
                                    machine, those of others included; also 100%, as for -j
                  --shell SHELL     the shell for lines that are commands
                  --wd DIR          run the processes in DIR, which may have placeholders,
                                    and is created if it is not there
                  --cluster ADDR    run the processes on a cluster; ADDR is HOST:PORT of one
                                    of its members (see braid member --help). A process runs
                                    in the folder of its member. -j limits all members
                                    together (default: as many as they have slots)
                  --member-tag TAG  with --cluster, use only the members with this tag
                  --secret-file FILE  with --cluster, read the cluster secret from FILE
                                      instead of the default file (see braid secret --help)
                  --no-secret       with --cluster, connect without a secret
              -n, --dry-run         print the commands and run none. But -n 1, from
                                    xargs, changes nothing: one line for each process

            Output
                  --unordered       print each output whole, as soon as its process ends
                  --line-buffer     print each line of output at once, of all attempts
              -u, --ungroup         print everything at once, also parts of lines
                  --tag             put the input line and a tab before each line of output
                  --jsonl           print a JSON object for each input line: seq, input,
                                    queued, argv, slot, start, end, exit, signal, outcome
                                    (ok, failed, timeout, cancelled, skipped), stdout and
                                    stderr, null where there is none; also problem, attempts
                                    and columns where they apply, and member on a cluster.
                                    Text that is not UTF-8 has U+FFFD in it, and a second
                                    field with the exact bytes, such as stdout_base64
                  --progress MODE   show progress: auto (default): a bar if standard error
                                    is a terminal, plain if CI is set; plain: a line from
                                    time to time; none. NO_COLOR and TERM=dumb are respected
              -t, --verbose         print each command to standard error before it runs
            Outputs of processes that are ended with the run are not printed, except with
            --line-buffer, -u and --jsonl. Outputs that have to wait and do not fit into
            memory are stored in TMPDIR.

            Files
                  --joblog FILE     write a line for each line that was run, with its exit
                                    status, in GNU parallel's nine columns
                  --resume-failed   continue the run of that log: run the lines that failed
                                    or are not in it; --resume runs only lines that are
                                    not in the log
                  --results DIR     also keep the output of line 57 in DIR/57/stdout and
                                    DIR/57/stderr
                  --report FILE     write a page, HTML, that shows the run: what ran when,
                                    what was slow, what failed and why
                  --trace FILE      write the run as trace events, JSON, for Perfetto,
                                    speedscope or Chrome
                  --ui[=PORT]       show that page while the run lasts, in a browser on this
                                    machine; the address is printed. It can cancel the run

              -h, --help            print this text

            Examples
              find . -name '*.java' | braid run -j 4 md5sum {}
              find . -name '*.log' -print0 | braid run -0 gzip -9
              ls *.jpg | braid run convert {} {.}.png
              braid run -j 20 --keep-going --tag -a hosts -- ssh {} uptime
              braid run --jsonl -k -a urls curl -sf | jq -r 'select(.outcome != "ok").input'
              braid run convert {} -resize 50% small/{} ::: *.png
              seq 100 | braid run -- sh -c 'echo "$1 squared is $(($1 * $1))"' _ {}

            To use a shell, pass the line as an argument, as in the last example:
              sh -c '… "$1"' _ {}
            Do not put {} into the script itself: the shell would execute whatever the line
            contains (an injection).

            docs/command.md translates command lines of xargs and GNU parallel. Here -k is
            --keep-going, as the order is kept anyway, and --timeout is for the whole run.

            Background processes of a command that has ended get the --grace period, and are
            then ended too; setsid lets one live. Ctrl-Z suspends braid and its processes;
            time-outs continue.

            If OTEL_EXPORTER_OTLP_ENDPOINT is set, OpenTelemetry traces are sent: a span for
            the run, whose parent is TRACEPARENT, and below it a span for each line, which
            the process of the line gets as its TRACEPARENT.

            Exit status
              0    all went well
              1    lines have failed, the input could not be read or the output not written,
                   or the run was cancelled on its page
              2    the command line is wrong, or the cluster secret cannot be used
              124  --timeout has passed
              125  braid itself could not start, for example because of a low ulimit
              126  COMMAND cannot be executed
              127  COMMAND was not found
              129  the terminal was closed
              130  interrupted: the first Ctrl-C ends the processes and reports, the second
                   kills them
              141  the reader of the output has closed it, as | head does
              143  terminated by TERM
            """;

    /** The text of {@code braid report --help}. */
    public static final String REPORT =
            """
            braid report FILE [PAGE]

            Writes a page, HTML, that shows a run: what ran when, what was slow, what failed
            and why. FILE is the output of braid run --jsonl, or a page. PAGE is by default
            the same name with .html. Only you can read it.

              braid report --compare OLD NEW [PAGE]

            shows what has changed between two such files: the tasks that fail now, are
            slower, or are gone, and the times before and after. PAGE is by default the name
            of NEW with -compared.html.

            braid run --report PAGE writes such a page at once, with the attempts of retried
            lines.
            """;

    /** The text of {@code braid secret --help}. */
    public static final String SECRET =
            """
            braid secret [--secret-file FILE]

            Creates a random cluster secret in a file that only you can read. A member with
            a secret runs commands only for callers that have the same one. An existing file
            is never overwritten.

              --secret-file FILE     create FILE instead of the default file
              -h, --help             print this text

            The default file is ~/.config/braid/cluster-secret; XDG_CONFIG_HOME, if set,
            replaces ~/.config. Once it exists, braid member, braid members and braid run
            --cluster use it. It must belong to you and be private (chmod 600); a file that
            you pass with --secret-file need not be.

            Copy the file to every machine that runs a member or a caller. Running members
            must be restarted to adopt it.
            """;

    /** The text of {@code braid member --help}. */
    public static final String MEMBER =
            """
            braid member [options]

            Starts a member of a cluster, which runs the processes of braid run --cluster,
            in this folder and with this environment, and the tasks of programs that use the
            library.

              --join HOST:PORT,…     join the cluster of these members; it does not matter
                                     which of them are there already
              --slots N              run at most N processes at a time (default: the number
                                     of processors)
              --bind ADDRESS[:PORT]  listen at this address of this machine (default:
                                     127.0.0.1, and the first free port from 5701 on)
              --classpath PATH       jars and folders with the classes of programs that use
                                     the library, with colons between them
              --tags TAG,…           for braid run --member-tag, and for tasks of the
                                     library that want a tag
              --resources NAME=N,…   how much of each the tasks of the library may hold
                                     here together, such as gpu=2
              --secret-file FILE     read the cluster secret from FILE instead of the
                                     default file (see braid secret --help)
              --no-secret            run without a secret, even if the default file exists
              -h, --help             print this text

            Run braid secret first. Without a secret, anyone who can reach the port can run
            commands as you, including every other user of this machine. A secret does not
            encrypt traffic, so use --bind only in a trusted network, or go through ssh -L.

            TERM and Ctrl-C end it when its processes have ended; a second one kills them.
            """;

    /** The text of {@code braid members --help}. */
    public static final String MEMBERS =
            """
            braid members [options] HOST:PORT[,HOST:PORT…]

            Lists the members of the cluster that has a member at one of these addresses,
            each with the number of processes that it runs at a time, its version and its
            tags.

              --secret-file FILE     read the cluster secret from FILE instead of the
                                     default file (see braid secret --help)
              --no-secret            connect without a secret
              -h, --help             print this text
            """;

    private Help() {}

    public static int print(Console console) {
        return console.print(TEXT);
    }
}
