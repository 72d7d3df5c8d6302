package dev.braid.cli.help;

import dev.braid.cli.help.Part.Definition;
import dev.braid.cli.help.Part.Definitions;
import dev.braid.cli.help.Part.Examples;
import dev.braid.cli.help.Part.Heading;
import dev.braid.cli.help.Part.Paragraph;
import java.util.List;
import java.util.stream.Stream;

/** The formats, limits and edge cases of {@code braid run}. They come last in its help, so that the options stay easy to scan. */
final class RunReference {

    private static final List<Part> SCRIPTS = List.of(
            new Heading("Script rules"),
            new Paragraph("""
                    The shell must be a POSIX shell, not fish or csh. Exported functions work only locally; on a cluster, include the
                    definition in the script:"""),
            new Examples("""
                    "$(declare -f work); work {}"
                    """),
            new Paragraph("""
                    A first word is not a script if its only syntax is a placeholder, or if it expands to an existing program where
                    the job runs, as in './my tools/{}.sh'. Braid warns if such a word also starts with a command name."""),
            new Paragraph("""
                    An unambiguous script is never taken for a program, so a file named 'wc ./x' cannot hijack 'wc {}'. A script is
                    unambiguous if it starts with a known command, has a placeholder, and either has no literal slash or contains an
                    operator, an option or ' ./'."""),
            new Paragraph("""
                    A script has no positional parameters. Each placeholder refers to a read-only variable, and some positions have
                    rules of their own:"""),
            Definitions.of(
                    new Definition("{} as a whole, unquoted word", """
                            yields one word for each column or input; in other positions, {} joins them with spaces"""),
                    new Definition("several inputs per job", """
                            {} in an argument yields one word for each, even in quotes; assignments and redirections join them"""),
                    new Definition("where a number is expected", """
                            the job fails without running unless the value is an integer. This applies to arithmetic, array indexes,
                            ranges such as {1..{}}, and numeric tests other than bash's [ and test"""),
                    new Definition("a variable name or an associative array key", """
                            the job fails without running if the shell could evaluate the value"""),
                    new Definition("after >&", "the value is a file name, never a file descriptor"),
                    new Definition("the name in ${…}, or a here-document delimiter", "the script is rejected")),
            new Paragraph("""
                    Without a placeholder, the input is appended to the last command, even if a semicolon, newline or comment follows
                    it. A script that cannot take an argument, such as one ending in done, is rejected. With --pipe, -n0 or -I,
                    nothing is appended."""),
            new Paragraph("""
                    Without COMMAND, the braces in grep -E a{1,2} and in curl's URLs do not select bash, and stay literal if something
                    else on the line does. --dry-run shows the shell for each line."""),
            new Paragraph("""
                    Outside scripts, an operator is rejected if a command or a file follows it, and $(…) if it runs a command on the
                    input. In a file that rm, mv, touch or a similar program writes, so are quotes, ~/ and a leading variable, and a
                    glob that has matches fails its job. Where the program may expect such text, as in ssh {} uptime '|' wc, braid
                    only warns."""),
            new Heading("Displayed commands"),
            new Paragraph("""
                    --dry-run, --verbose, the job log and the HTML report show each job as one line that you can paste into bash. A
                    script is wrapped in bash -c if it has several lines, uses bash syntax, or would change your shell's state. If a
                    placeholder is in a here-document or in ${…}, or the shell is neither bash nor sh, the line shows the actual
                    invocation with its variables."""),
            new Paragraph("""
                    A rejected job is logged as a comment. Even on a cluster, --dry-run and --verbose use local files to distinguish
                    programs from scripts."""));

    private static final List<Part> INPUT = List.of(
            new Heading("Empty lines"),
            new Paragraph("""
                    With -N or positions such as {1}, an empty line inside a group is an error. An empty line before a group could be
                    its first value, so that group runs only once another empty line or the end of the input follows it. Use columns
                    or -0 if values may be empty. With --split-words, empty lines are always skipped."""),
            new Paragraph("""
                    Empty lines at the end of a file are ignored. With --link, they are an error if they pad a list to at least the
                    length of the longest one. --link skips empty lines between complete rotations of the shorter lists."""),
            new Paragraph("""
                    Where tabs separate columns, a row of only tabs or spaces is skipped, but keeps its number and its place in a group.
                    In paired lists, it runs with its partner. As the first row, it counts as the --header unless the command uses
                    column names."""),
            new Heading("Columns"),
            new Paragraph("""
                    A row fails without running if it has a nonempty value beyond the header, or lacks a column that the command, --wd
                    or --tagstring uses. If other values follow it in a job, it must have as many columns as the header or the first
                    row. Without --csv, it also fails if a used column is part of a quoted value that contains the separator, or is
                    counted across one, unless you pass -q or the pattern contains a quote."""),
            new Paragraph("""
                    With --csv, and in a text file with --header, a row fails if a used value is not valid UTF-8. A quoting error in
                    CSV stops the run, even with --keep-going."""),
            new Heading("Input limits"),
            Definitions.of(
                    new Definition("a line", """
                            its job fails beyond 2 MB, and the run stops if the line has no end within 32 MB. With --pipe, only the
                            second limit applies, and only to a header or a skipped line"""),
                    new Definition("a CSV row", "the run stops beyond 2 MB, including quoted line breaks"),
                    new Definition("columns", "the run stops beyond 500,000 in a row"),
                    new Definition("a --colsep pattern", "the run stops if one line takes 100 million steps or overflows the stack")),
            new Heading("Grouping rules"),
            new Paragraph("""
                    A job with several inputs fails and is retried as a whole, and error messages give its range of lines. A command
                    is rejected if the extra inputs would be run as code, as in sh -c 'ls {}' or ssh {} uptime, although braid
                    cannot detect every such case. With -n, --max-args and -m, text around {} is rejected if it has a slash or a
                    file extension, or if a program such as rm or touch gets it. Text for echo and printf is exempt. With -X or -m,
                    a job fails if placeholders such as {1} do not cover all its inputs. sh -c '… "$@"' is rejected without an
                    argument for $0, such as _, because it would miss the first input."""),
            new Paragraph("""
                    A job gets fewer inputs if its command line would exceed 128 KB or the system's limit, which is assumed to be 1 MB
                    on a cluster. With more than 64 slots, this limit is lowered to save memory. Groups of up to 16 inputs from -n,
                    -N or -L always stay together. With -X and -m, full jobs start while the input is still being read, so the job
                    boundaries in a long list can vary between runs."""),
            new Paragraph("""
                    With -n or -L, braid looks up to 64 KB ahead for lines that xargs would split, so jobs may already have run when
                    it finds one. Once the lines have proved to be file names, a missing file causes at most a warning, because a job
                    may have removed it."""),
            new Paragraph("""
                    Without -n or -L, braid checks the first 100 lines with blanks, and warns only if each word names a file; for
                    programs such as rm, that is an error. Neither check applies with -0, -d, -I, ::: or columns."""),
            new Heading("Truncated input"),
            new Paragraph("""
                    Once a stop signal has reached braid's process group, nothing that braid reads from a pipe afterward is run or logged.
                    A service manager may signal the producer first. So if the input ends in the middle of a line, a CSV row or a --pipe
                    record, braid waits 100 ms for a signal before running it, unless the producer had exited before braid started. With
                    --recstart, the last record always counts as incomplete, because nothing marks its end. It is not delayed, however, if
                    it ends with a newline or the --recend text, and the producer exits right after writing it."""),
            new Paragraph("""
                    If the input ends like that after SIGQUIT has reached the group, the jobs that need the incomplete record are not run,
                    and the earlier ones finish. To continue, use --resume with the complete input. Braid misses a SIGQUIT that arrives
                    while it is still starting."""),
            new Paragraph("""
                    A killed producer's buffered output ends at a multiple of 4,096 bytes. If a pipe ends there, in a line without its
                    newline or NUL, the job that needs that line is not run, the earlier ones finish, and the exit status is 1. This does
                    not apply to --pipe or to other delimiters."""));

    private static final List<Part> JSON_LINES = List.of(
            new Heading("JSON Lines"),
            new Paragraph("""
                    --jsonl prints an object for each job whose input was read. A stopped run lists only about 10,000 skipped jobs if
                    it combines several inputs. These fields are null if they have no value:"""),
            Definitions.of(
                    new Definition("seq, input", "the job number and the input line"),
                    new Definition("queued", "when the line was read, in UTC, such as 2026-12-22T01:22:28.407087114Z"),
                    new Definition("argv, slot", "the last attempt's arguments and slot number"),
                    new Definition("start, end", "the last attempt's start and end times"),
                    new Definition("command", "the command, ready to paste into a shell"),
                    new Definition("exit, signal", """
                            the exit status, or a signal such as SIGTERM. A status of 0 is omitted if the job failed because of its
                            background processes"""),
                    new Definition("outcome", "ok, failed, timeout, cancelled (stopped with the run) or skipped (never started)"),
                    new Definition("stdout, stderr", "the job's output"),
                    new Definition("run_command", "the braid run command line; null in all but one object, normally the first"),
                    new Definition("run_start", "when the run started, which identifies it"),
                    new Definition("run_jobs", """
                            the run's number of jobs, in at most one object. The run has completed if it has that many objects and
                            none is cancelled or skipped. No object has it if the input ends only after the last job"""),
                    new Definition("run_outcome", """
                            how the run was stopped, in the next object printed: failed, satisfied (by --halt), deadline or cancelled"""),
                    new Definition("run_stop_reason, run_stop_time", "why and when, in the same object")),
            new Paragraph("""
                    These fields are added where they apply:"""),
            Definitions.of(
                    new Definition("columns", "the line's columns, or the values from several inputs"),
                    new Definition("inputs, first_line, last_line", """
                            the inputs and their range of lines, if they were grouped or split; input joins them with spaces"""),
                    new Definition("member", "the address of the member that ran the last attempt"),
                    new Definition("attempts", "the number of attempts, if more than one"),
                    new Definition("problem", "why running the command or storing its output failed"),
                    new Definition("joblog, resumed", "the job log's absolute path, and whether the run continues an earlier one"),
                    new Definition("earlier_ok, earlier_failed", """
                            beside run_jobs, which excludes them: how many jobs succeeded in an earlier run, and the job numbers of
                            those that failed and were not repeated""")),
            new Paragraph("""
                    Invalid UTF-8 is replaced with U+FFFD, and an extra field such as stdout_base64 holds the exact bytes."""));

    private static final List<Part> JOB_LOG = List.of(
            new Heading("Job log"),
            new Paragraph("""
                    The log has GNU parallel's format, so either tool can resume from the other's log. The columns are separated by
                    tabs, and the header line identifies the format:"""),
            new Examples("""
                    Seq Host Starttime JobRuntime Send Receive Exitval Signal Command
                    """),
            new Paragraph("""
                    Seq is the job number, and Host is the member's address, or : for local jobs. Send is the block size, and Receive
                    counts the bytes printed. Exitval is -1 after a timeout, or if a job failed only because of its background processes.
                    A comment after the command identifies grouped or split inputs, or a block:"""),
            new Examples("""
                    md5sum 4 5 6 # inputs 4-6 crc32 60c07dfe (-X)
                    wc -l # bytes 0-975 of 3893 (--pipepart --block 974)
                    """),
            new Paragraph("""
                    Jobs are logged as soon as they finish. If job 57's output has to wait, it is saved in a private directory, as
                    FILE.waiting/57.out and 57.err. So if braid is killed, finished jobs do not run again, except one whose output was
                    being printed. If the directory is not writable, jobs are logged only when their output is printed."""),
            new Paragraph("""
                    Cancelled jobs are omitted, including those awaiting a retry. A job is also omitted, so that --resume runs it, if
                    its last attempt failed for one of these reasons:"""),
            Definitions.of(
                    new Definition("an outage", "no member could run it, or its member was lost before delivering the output"),
                    new Definition("a lack of resources", """
                            it could not start for lack of processes, memory, file descriptors or disk space"""),
                    new Definition("an I/O error", """
                            its output could not be stored, or its block could not be read. The job may have run in part or in full""")),
            new Paragraph("""
                    Such a job still counts as a failure, but its partial standard output is not printed. It is logged, however, if it
                    has printed output with --line-buffer or -u, or if another run has used its number in +FILE. Timeouts of running
                    jobs, missing or non-executable programs, rejected inputs, and jobs that lost three or more members are always
                    logged."""),
            new Paragraph("""
                    If SIGTERM reaches braid and all its child processes, as it does under systemd, the running jobs count as cancelled
                    whatever their exit status. When a job dies of SIGTERM, SIGINT or SIGHUP, the run pauses for half a second to see
                    whether braid was signaled too. If not, the job fails, and there is no such pause for the next minute.
                    On a cluster, only that job's member pauses."""),
            new Paragraph("""
                    Only its owner can read a new log, because it contains the commands. FILE.braid-sums records a checksum of each
                    job's input, and whether the run has finished. Unless it has, a run without --resume first moves the log, the
                    checksums and the saved output to FILE.1, FILE.2 and so on. A log in a read-only directory has no checksums, and
                    is replaced."""),
            new Paragraph("""
                    A run locks its job log, so a second run with the same log exits with status 2 before it reads input or changes a
                    file. A killed run leaves no stale lock. Pipes and devices are not locked, and --dry-run only reads the log. If
                    the file system does not support locks, braid warns and continues. GNU parallel ignores the lock."""),
            new Heading("Resuming"),
            new Paragraph("""
                    The log alone determines which jobs have finished. The last entry for each job number counts, so a line runs again
                    if a run that appended to +FILE without resuming has reused its number. The command and -j may change. Saved
                    output is printed in order, or last if its line has left the input. A skipped job that has failed makes the exit
                    status 1, unless the runs together have reached the --halt success count. How a job is matched depends on its
                    kind:"""),
            Definitions.of(
                    new Definition("one line per job", """
                            by the checksum of its values, wherever it is in the input. Duplicate lines count separately. The index takes
                            about 40 MB per million jobs"""),
                    new Definition("a line without a checksum", """
                            by line number, as in the logs of GNU parallel and earlier versions. If the logged command shows that a
                            finished line has changed, the run stops there with status 1"""),
                    new Definition("several inputs per job, or --split-words", """
                            the job boundaries come from the log, and you can append inputs. A different grouping is rejected, and so
                            is a log without comments, such as GNU parallel's. If a skipped job's inputs have changed, the run stops
                            there with status 1"""),
                    new Definition("blocks from --pipe", """
                            if a finished block is missing or has a different checksum, the run stops there with status 1. Failed
                            blocks may change"""),
                    new Definition("blocks from --pipe-part", """
                            a change to the file size or to a finished block is rejected, which requires reading those blocks first. With
                            a negative --block, the logged block size is used""")),
            new Paragraph("""
                    For blocks, a change to --block, -N, -L, --recstart, --recend, --header or --skip-first-line is rejected before
                    any job starts."""),
            new Paragraph("""
                    GNU parallel's --pipe logs, and --pipe-part logs without checksums, are verified only by block size. Logs that
                    record no sizes, such as its --pipe-part logs, resume with a warning. Such a log is rejected if you use -L, if it
                    has more blocks than the input, or if --block is negative, in which case the message gives the size to use."""),
            new Paragraph("""
                    Finish an -X, -m or --pipe-part run with the tool that started it. GNU parallel ignores the comments, and its
                    block boundaries can differ by one record."""),
            new Heading("Results directory"),
            new Paragraph("""
                    A resumed run adds to its own --results directory. Any other run first moves the jobs' stdout and stderr files to
                    DIR.1, DIR.2 and so on, or to DIR/.earlier.1 if DIR is the working directory or a mount point, or its parent is
                    read-only. They are deleted at the end only if the new run has repeated all of their inputs, as recorded in
                    DIR/.braid-sums. Two runs cannot use a directory at the same time."""));

    private static final List<Part> OVERWRITING = List.of(
            new Heading("Overwrite protection"),
            new Paragraph("""
                    --joblog, --report, --trace and braid report refuse to overwrite these files:"""),
            Definitions.of(
                    new Definition("inputs and outputs", """
                            a file from -a or ::::, redirected standard input, the cluster secret or another output, under any name or
                            link"""),
                    new Definition("files of another kind", """
                            any regular file that is neither blank nor an earlier output of the same kind. GNU parallel's logs count as
                            job logs""")),
            new Paragraph("""
                    --joblog +FILE also appends to other data, unless that is JSON Lines, a report or a trace, or the command names the
                    file. --results never overwrites the run's inputs or other outputs. --dry-run does not check --joblog, --report or
                    --trace."""),
            new Paragraph("""
                    If several jobs would replace the same regular file with tar, jar or sort -o, the run stops with status 1 before
                    the first job starts (with --pipe or --pipe-part, before the second). This check covers scripts whose other
                    commands are as simple as echo, cat, gzip or rm. It does not cover --cluster or other programs. If --wd has
                    placeholders, it covers only an absolute path that is spelled out, in a command without a wrapper such as sudo."""),
            new Paragraph("""
                    When braid checks whether a program such as rm would take a literal operator or placeholder for a file, it also
                    looks behind wrappers such as sudo and timeout."""));

    private static final List<Part> RESOURCES = List.of(
            new Heading("Memory"),
            new Paragraph("""
                    A million jobs need less than 100 MB, unless many outputs are waiting to be printed. Up to 32,768 finished jobs
                    can wait behind a slow one."""),
            new Paragraph("""
                    With --pipe, braid needs at most 150 MB plus one block per running job, and up to two blocks that are read ahead.
                    Blocks use at most a third of the memory that the machine, container or ulimit leaves available, and spill to
                    TMPDIR beyond that. If TMPDIR is full, unwritable or a tmpfs, fewer jobs run concurrently, and a block that fits
                    nowhere stops the run."""),
            new Paragraph("""
                    --link keeps a copy of each list that may have to wrap around, and moves long copies to TMPDIR. If TMPDIR is full,
                    unwritable or a tmpfs, it uses up to 128 MB of memory instead. A list that does not fit is an error only when it
                    has to wrap around. ::::+ needs no copy."""),
            new Paragraph("""
                    A job fails if storing its output on a tmpfs would leave the container less than 16 MB. Braid does not limit the
                    jobs' own memory. --memfree and --load monitor the whole machine and ignore container limits."""),
            new Heading("Installation and startup"),
            new Paragraph("""
                    An unpacked package can be moved, symlinked, shared or read-only, but its path must not contain a colon. For zsh
                    completion, add its share/zsh/site-functions to fpath before compinit."""),
            new Paragraph("""
                    A checkout starts about 20 ms slower than a package, partly because it checks for changed sources. Building the
                    startup cache adds a few seconds to the first run with a different JDK, and about ten seconds to the first
                    --cluster run after a build. Copying a package without its timestamps also invalidates the cluster cache. If that
                    copy is read-only, every --cluster run starts a second slower."""),
            new Paragraph("""
                    ulimit -v must be at least 600000. Terminating the jobs after braid is killed requires /bin/sh and memfd_create.
                    Detecting input that a signal has cut short requires /bin/sh too. If the JVM crashes, it writes a log to $TMPDIR
                    or /tmp and prints the path."""),
            new Heading("Job environment"),
            new Paragraph("Local jobs inherit your exact environment, including exported shell options, plus these variables:"),
            Definitions.of(
                    new Definition("BRAID_SEQ, PARALLEL_SEQ", "the job number"),
                    new Definition("BRAID_SLOT, PARALLEL_JOBSLOT", "the slot number"),
                    new Definition("PWD", "the --wd directory, if set"),
                    new Definition("BRAID_VALUE_1, …", "reserved for the placeholders in scripts"),
                    new Definition("BRAID_CHILD", "marks the processes to terminate if braid is killed")));

    private static final List<Part> TRACING = List.of(
            new Heading("Tracing"),
            new Paragraph("""
                    Braid exports OpenTelemetry traces over OTLP/HTTP, with an INTERNAL span for the run and a CLIENT span for each
                    job, following the semantic conventions for CLI programs. The SDK is loaded only if tracing is enabled."""),
            Definitions.of(
                    new Definition("OTEL_EXPORTER_OTLP_ENDPOINT", "enables tracing; spans go to /v1/traces and log records to /v1/logs"),
                    new Definition("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", """
                            if set alone, exports only spans, with exceptions as span events"""),
                    new Definition("OTEL_EXPORTER_OTLP_PROTOCOL", """
                            braid sends http/protobuf, even for http/json; grpc disables tracing with a warning"""),
                    new Definition("OTEL_TRACES_EXPORTER", "otlp enables tracing and none disables it; no other exporter is bundled"),
                    new Definition("OTEL_LOGS_EXPORTER", """
                            any value except otlp records exceptions as span events, for trace-only backends"""),
                    new Definition("OTEL_SDK_DISABLED", "true disables tracing"),
                    new Definition("OTEL_SERVICE_NAME", "the service name; the default is braid"),
                    new Definition("OTEL_PROPAGATORS", """
                            selects other context formats: b3 (the variable B3), b3multi (X_B3_TRACEID, X_B3_SPANID, X_B3_SAMPLED),
                            jaeger (UBER_TRACE_ID) or ottrace"""),
                    new Definition("OTEL_JAVA_EXPORTER_OTLP_RETRY_DISABLED", """
                            true disables retries when the collector is busy or unreachable"""),
                    new Definition("BRAID_TRACE_COMMAND_ARGS", """
                            true exports the arguments, the text of launch and input errors, and the tail of a failed job's output,
                            which may all contain secrets"""),
                    new Definition("BRAID_TRACE_FLUSH_TIMEOUT", "the seconds to wait for the final flush; the default is 5"),
                    new Definition("TRACEPARENT, TRACESTATE, BAGGAGE", """
                            the parent context. A job receives the first two for its own span, or for the run's if it has none, and
                            BAGGAGE unchanged. Without tracing, all three pass through""")),
            new Paragraph("""
                    Credentials in an endpoint's URL are not sent, so put them in OTEL_EXPORTER_OTLP_HEADERS, with %20 for a space.
                    Other SDK variables work as usual, and blank ones count as unset. Braid exports no metrics, and ignores
                    OTEL_METRICS_EXPORTER and OTEL_CONFIG_FILE. A sampler or propagator that is not bundled, such as xray, falls back to
                    the default, with a warning if that changes the trace."""),
            new Paragraph("""
                    The export queues hold 16,384 entries by default. Standard output stays open until the final flush, and a signal
                    during the flush terminates braid as usual. There is no trace if COMMAND is missing or not executable."""),
            new Paragraph("""
                    Braid reports dropped and undelivered spans, but does not detect those that a collector receives and then rejects. A
                    failed job's span has status ERROR, even with --keep-going. So does the run's span if the run fails or times out, but
                    not if a signal or a broken pipe stops it."""),
            new Heading("Span attributes"),
            Definitions.of(
                    new Definition("braid.line.number", "the job number"),
                    new Definition("braid.task.attempts", """
                            the number of attempts; retries share one span, which describes the last attempt"""),
                    new Definition("process.pid, process.executable.name, process.executable.path", """
                            the job's process, such as 75107, sh and /usr/bin/sh"""),
                    new Definition("process.command_args", "up to 1,000 characters of the command, with BRAID_TRACE_COMMAND_ARGS=true"),
                    new Definition("process.exit.code", """
                            the exit status of the job or run; replaced by braid.process.signal if a signal killed the job"""),
                    new Definition("error.type", """
                            the exit status, the signal name, timeout or background_terminated. If a failed job stops the run, the run has
                            the same value"""),
                    new Definition("braid.run.tasks.succeeded, .failed, .cancelled, .not_started", """
                            the counts from the summary; .not_started is set only if all input was read"""),
                    new Definition("braid.run.end", """
                            failed if a job or an input or output error stopped the run, completed after failures with -k or --halt
                            soon, deadline_exceeded after --timeout, and cancelled after a signal or a broken pipe""")),
            new Paragraph("""
                    A failure is described in its span's status and in a braid.task.exception log record."""));

    static final List<Part> PARTS =
            Stream.of(SCRIPTS, INPUT, JSON_LINES, JOB_LOG, OVERWRITING, RESOURCES, TRACING).flatMap(List::stream).toList();

    private RunReference() {}

    /** Returns a paragraph that lists the headings, so that readers know what to search for. */
    static Paragraph contents() {
        List<String> headings = PARTS.stream().filter(Heading.class::isInstance).map(Heading.class::cast).map(Heading::text).toList();
        return new Paragraph(
                "These reference sections follow the options, examples and exit statuses: " + String.join(", ", headings) + ".");
    }
}
