package dev.braid.cli.help;

import dev.braid.cli.help.Part.Definition;
import dev.braid.cli.help.Part.Definitions;
import dev.braid.cli.help.Part.Examples;
import dev.braid.cli.help.Part.Heading;
import dev.braid.cli.help.Part.Paragraph;
import dev.braid.cli.option.RunOption.Section;
import dev.braid.cli.option.Subcommand;
import java.util.List;
import java.util.stream.Stream;

/** The documentation of a subcommand: the prose around its option table. {@link Help} and {@link ManualPage} format it. */
record HelpPage(List<String> synopsis, List<Part> parts) {

    private static final HelpPage RUN = new HelpPage(
            List.of("braid run [options] [--] COMMAND [ARG…]", "braid run [options] [--] COMMAND [ARG…] ::: LINE…"),
            List.of(
                    new Paragraph("""
                            Runs COMMAND once for each line of input, several jobs in parallel. Output is grouped by job and printed
                            in input order. The first failure stops the run: no more jobs start, running jobs are terminated along
                            with their child processes, and the failed job is reported with its input, exit status and output."""),
                    RunReference.contents(),
                    new Heading("Command"),
                    new Paragraph("""
                            COMMAND is a shell script if its first word contains whitespace or shell syntax, or is VAR=value, unless
                            a program with that name exists. Any further words are appended to the script. Other commands run
                            without a shell, except that bash calls an exported function, even if a program has the same name. Jobs
                            have no terminal, and their standard input is empty unless you use --pipe or --pipe-part."""),
                    new Paragraph("""
                            Without COMMAND, each input line is run as a script, by default with sh. Bash runs the lines that need it:
                            those with syntax such as {1..3}, &> or [[, with source, echo -e or an exported function, or with {1,2} in a
                            file name."""),
                    new Paragraph("""
                            Unless you pass -q, a command is rejected if an operator, a glob or a placeholder would be left as text
                            by mistake, as in echo {} '>' {}.out. The error shows the corrected command. A run also stops if every
                            job would replace the same file, as with tar czf FILE or sort -o FILE."""),
                    Definitions.ofOptions(Section.COMMAND.options()),
                    new Heading("Placeholders"),
                    Definitions.of(
                            new Definition("{}", "the line"),
                            new Definition("{.}", "the line without its file extension"),
                            new Definition("{/}", "the line without its directory; {/.} also drops the extension"),
                            new Definition("{//}", "the directory part of the line"),
                            new Definition("{1}", "the first column or input, {2} the second, {-1} the last; also {1.} {1/} {1//} {1/.}"),
                            new Definition("{#}", "the job number, starting at 1; also available as $BRAID_SEQ"),
                            new Definition("{%}", "the slot number (1 to N), unique among running jobs; also available as $BRAID_SLOT")),
                    new Paragraph("""
                            Without a placeholder, the line becomes the last argument. Braces that do not form a placeholder are
                            literal, as are most that follow $ or {, and numbers that follow ] or ), such as ${1} and [0-9]{2}."""),
                    new Paragraph("""
                            After @, a named column is replaced, and so is a numbered column that follows another column, as in
                            {user}@{host}, {1}@{2} and scp {1} root@{2}:/tmp. In Git's HEAD@{1} and in {}@{1}, {1} is literal.
                            root@{1} is rejected unless the command mentions git; use root@{}."""),
                    new Paragraph("""
                            In a script, a placeholder yields exactly the input, whether it is bare or quoted, and the shell never
                            parses the input as code. In shell code that you pass on to eval, sh -c or ssh, an input that would be
                            split or interpreted fails its job. A placeholder in code for awk or another language allows
                            command injection."""),
                    new Heading("Input"),
                    Definitions.of(
                            new Definition("::: LINE…", "use these arguments as the input lines"),
                            new Definition(":::: FILE…", """
                                    read lines from these files. Several inputs yield every combination of their lines; :::+ and ::::+
                                    pair their lines with the previous input, which must be equally long. Arguments and regular files
                                    are compared before any job starts""")),
                    Definitions.ofOptions(Section.INPUT.options()),
                    new Paragraph("""
                            Input may be UTF-8, or UTF-16 with a byte order mark. Lines may end with LF or CRLF, and empty lines are
                            skipped. Input with no LF in its first 2 MB is split at CR, except with -0, -d or --pipe. With :::, -0 or
                            a -d other than newline, every byte is preserved, and empty lines are kept. A job fails if its line
                            contains NUL or is too long for an argument. An empty line is an error if its partner in a paired list is not
                            empty, or if it could shift a group of inputs that uses -N or positions such as {1}."""),
                    new Heading("Several inputs per job"),
                    Definitions.ofOptions(Section.BATCHES.options()),
                    new Paragraph("""
                            Each input is a separate argument: {} stands for all of them, and {1} and {2} for single ones. With -N,
                            -L and -X, a word such as old/{}.bak is repeated for each input. With -n, --max-args and -m, the text
                            around {} is attached only to the first and last input, and is rejected if it looks like part of a path."""),
                    new Paragraph("""
                            With -n or -L, a line that has blanks and names no file is an error, or a warning if N is 1, because xargs
                            would split it. Add --split-words to split it, or -d '\\n' to keep it whole."""),
                    new Heading("Blocks"),
                    Definitions.ofOptions(Section.BLOCKS.options()),
                    new Heading("Execution"),
                    Definitions.ofOptions(Section.EXECUTION.options()),
                    new Paragraph("""
                            Background processes that outlive their job by the --grace period, or by a second if that is longer, are
                            terminated, and the job fails. Use wait to let them finish, or setsid to keep them running.
                            When braid terminates a job, it also terminates what the job started with setsid, unless
                            braid itself was killed. Ctrl-Z suspends braid and its jobs, but does not pause timeouts. SIGQUIT
                            is ignored, unless a piped input then ends inside a record (see Truncated input)."""),
                    new Heading("Cluster"),
                    Definitions.ofOptions(Section.CLUSTER.options()),
                    new Heading("Output"),
                    Definitions.ofOptions(Section.OUTPUT.options()),
                    new Paragraph("""
                            The output of a cancelled job is printed only with --line-buffer, -u or --jsonl. Buffered output that
                            does not fit in memory spills to temporary files. Because jobs write to a pipe, many programs buffer their
                            own output, even with --line-buffer."""),
                    new Paragraph("""
                            With ordered output, the progress display identifies a slow job that is holding back others, and reports
                            the first ten failures among them immediately. With -X or -m, progress is counted in inputs."""),
                    new Paragraph("""
                            Jobs can be terminated even while the output is blocked, as with | less. After a signal or --timeout, the
                            remaining output is dropped if the reader accepts nothing for the --grace period."""),
                    new Heading("Files"),
                    Definitions.ofOptions(Section.FILES.options()),
                    new Heading("Other options"),
                    Definitions.ofOptions(Section.OTHER.options()),
                    new Paragraph("A long option of three or more letters also works with a single dash, as in -halt soon."),
                    new Paragraph("""
                            Unlike in GNU parallel, -k means --keep-going (output is ordered by default), and --timeout applies to
                            the whole run. For all differences, see migrating/xargs-and-gnu-parallel.md, which is in share/doc/braid
                            in a package and in docs in a checkout."""),
                    new Heading("Examples"),
                    new Examples("""
                            find . -name '*.java' | braid run -j 4 md5sum {}
                            find . -name '*.log' -print0 | braid run -0 gzip -9
                            braid run sort -o {.}.sorted {} ::: *.txt
                            braid run 'gzip -c {} > {}.gz' ::: *.csv
                            braid run -j 20 --keep-going --tag -a hosts -- ssh {} uptime
                            braid run --jsonl -k -a urls curl -sf | jq -r 'select(.outcome != "ok").input'
                            seq 100 | braid run 'echo "{} squared is $(({} * {}))"'
                            """),
                    new Heading("Exit status"),
                    Definitions.of(
                            new Definition("0", "success"),
                            new Definition("1", "a job failed, an I/O error occurred, or the run was cancelled from its dashboard"),
                            new Definition("2", "the command line is invalid, or the cluster secret cannot be used"),
                            new Definition("124", "--timeout expired"),
                            new Definition("125", "braid itself could not start, for example because of a low ulimit"),
                            new Definition("126", "COMMAND cannot be executed"),
                            new Definition("127", "COMMAND was not found"),
                            new Definition("129", "the terminal was closed"),
                            new Definition("130", "interrupted by Ctrl-C, which terminates the jobs; a second Ctrl-C kills them"),
                            new Definition("131", "a piped input ended inside a record after Ctrl-\\ (SIGQUIT)"),
                            new Definition("141", "the reader closed the output, as | head does"),
                            new Definition("143", "terminated by SIGTERM"))));

    private static final HelpPage REPORT = new HelpPage(
            List.of("braid report FILE [PAGE]", "braid report --compare OLD NEW [PAGE]"),
            List.of(
                    new Paragraph("""
                            Writes an HTML report that shows what ran when, what was slow, and what failed and why. FILE is the
                            output of braid run --jsonl, or an earlier report. PAGE is the file to write, and is readable only by
                            you. By default, it is named after FILE with the extension .html, or after NEW with the suffix
                            -compared.html."""),
                    Definitions.ofOptions(Subcommand.REPORT.options()),
                    new Paragraph("""
                            --compare matches jobs by name, and shows both command lines if they differ. A job counts as slower if it
                            takes at least twice as long. Increases smaller than 10 ms or the old run's median duration are ignored."""),
                    new Paragraph("""
                            A report includes the command line, quoted for bash and zsh, without pipes, redirections, the working
                            directory or the environment. A command line of more than 50,000 characters is truncated and commented
                            out."""),
                    new Paragraph("""
                            For each job that did not succeed, the report keeps the first and last 32 KB of each output stream. Escape
                            sequences are stripped, and redrawn lines appear in their final state. A carriage return before a colon or
                            quote is shown as \\r, because it usually indicates CRLF input."""),
                    new Paragraph("""
                            A JSON Lines file can be of any size, be truncated, or contain several runs. To read a pipe, pass /dev/stdin
                            as FILE. The report shows only each job's last attempt, and its commands omit the --wd directory. If no
                            record has a run_command, the report shows the first job's command in place of the run's. A job's output
                            may be of any length, but a line with more than 32 MB of arrays is rejected."""),
                    new Paragraph("""
                            A run and the runs that resume its job log appear as one, with each job in its final state, unless 100
                            other job logs come between them. Their failed jobs are buffered in TMPDIR. If the records do not prove
                            that a run completed or was stopped, the report says that its end is unknown."""),
                    new Paragraph("braid run --report PAGE writes the report directly, with all attempts of retried jobs.")));

    private static final HelpPage SECRET = new HelpPage(
            List.of("braid secret [--secret-file FILE]"),
            List.of(
                    new Paragraph("""
                            Creates a random cluster secret in a file that only you can read. A member runs commands only for callers
                            that have its secret. An existing file is never overwritten."""),
                    Definitions.ofOptions(Subcommand.SECRET.options()),
                    new Paragraph("""
                            The default file is ~/.config/braid/cluster-secret. XDG_CONFIG_HOME, if set, replaces ~/.config. If HOME
                            is unset or inaccessible, ~ is the account's home directory."""),
                    new Paragraph("""
                            braid member, braid members and braid run --cluster use the default file automatically, and braid member
                            creates it if it is missing. It must be owned by you and private (chmod 600). A file that you pass with
                            --secret-file may have any owner and permissions."""),
                    new Paragraph("""
                            If the file is unreadable, shorter than 32 bytes or behind a dangling symlink, these commands exit with
                            status 2 rather than running without a secret."""),
                    new Paragraph("""
                            Copy the file to every machine that runs a member or a caller. Members read it only at startup, so to
                            rotate a secret, stop all members, distribute the file, and restart them."""),
                    new Paragraph("""
                            A caller with the wrong secret exits with status 1 after 5 seconds and reports which file it used. A
                            member with the wrong secret warns that it cannot join, and forms a separate cluster. The rejecting
                            member logs each kind of attempt at most once a minute.""")));

    private static final HelpPage MEMBER = new HelpPage(
            List.of("braid member [options]"),
            List.of(
                    new Paragraph("""
                            Starts a cluster member, which runs jobs for braid run --cluster and tasks for programs that use the
                            library. Jobs inherit the member's working directory and environment. Without --join, the member starts a
                            new cluster."""),
                    Definitions.ofOptions(Subcommand.MEMBER.options()),
                    new Paragraph("""
                            A member serves only callers that have its cluster secret, and creates ~/.config/braid/cluster-secret if
                            that file is missing. Copy it to the other machines before you start members there. The secret does not
                            encrypt traffic, so use --bind only on a trusted network, or tunnel with ssh -L."""),
                    new Paragraph("""
                            With --no-secret, anyone who can reach the port can run commands as you, including every other user of this
                            machine."""),
                    new Paragraph("""
                            On SIGTERM or Ctrl-C, the member finishes its running jobs and exits. A second signal kills the jobs. If the
                            member runs out of memory, or Hazelcast shuts it down for another reason, it prints an error and exits with
                            status 1, and its jobs are terminated."""),
                    new Heading("Jobs on a cluster"),
                    new Paragraph("""
                            Members must run the same version as braid run, which checks this at startup. Files are not transferred.
                            If a member lacks the program, its jobs fail and the run exits with status 1, not 127."""),
                    new Paragraph("""
                            braid run --cluster rejects --pipe, --pipe-part, --wd, --memfree, --load, --env and a relative -j such as
                            50%. It also rejects --line-buffer and -u, because output arrives when a job finishes. Large output waits
                            in the member's TMPDIR."""),
                    new Paragraph("""
                            All braid run commands share a member's slots, so a job that finds a member full tries another. Each
                            library call gets a full set of slots of its own. Concurrency adapts as members join and leave.
                            --task-timeout starts once a job has a slot. --rate and --delay also pace reruns after an outage, and the
                            first start of a job that waited for another run's slots."""),
                    new Heading("Failover"),
                    new Paragraph("""
                            If a member is lost or paused, its jobs run elsewhere, so a job may run more than once. A paused member is
                            eventually expelled, and rejoins when it resumes. If braid run is killed or suspended, members terminate
                            its jobs, which restart if it resumes."""),
                    new Paragraph("""
                            If SIGTERM reaches a member and its jobs together, the jobs run elsewhere, whatever their exit status. A job
                            fails after ten such interruptions. Under systemd, set KillMode=mixed so that the jobs can finish."""),
                    new Paragraph("""
                            A member that fails far more jobs than the others triggers a warning, and receives only occasional jobs
                            until it recovers. --retries reruns a failed job on a different member. Messages, the summary, --jsonl,
                            the job log and the HTML report identify a failed job's member."""),
                    new Heading("SSH tunnels"),
                    new Paragraph("""
                            Each tunneled member needs its own port, identical on all machines. ssh -t stops the remote member when
                            the connection closes:"""),
                    new Examples("""
                            braid secret
                            ssh other-host mkdir -p .config/braid
                            scp -p ~/.config/braid/cluster-secret other-host:.config/braid/
                            braid member --bind 127.0.0.1:5701 &
                            ssh -t -L 5702:127.0.0.1:5702 -R 5701:127.0.0.1:5701 other-host \\
                              braid member --bind 127.0.0.1:5702 --join 127.0.0.1:5701
                            """)));

    private static final HelpPage MEMBERS = new HelpPage(
            List.of("braid members [options] HOST:PORT[,HOST:PORT…]"),
            List.of(
                    new Paragraph("Lists the members of the cluster at these addresses, each with its slots, version and tags."),
                    Definitions.ofOptions(Subcommand.MEMBERS.options())));

    static HelpPage of(Subcommand command) {
        return switch (command) {
            case RUN -> RUN.followedBy(RunReference.PARTS);
            case REPORT -> REPORT;
            case SECRET -> SECRET;
            case MEMBER -> MEMBER;
            case MEMBERS -> MEMBERS;
        };
    }

    private HelpPage followedBy(List<Part> more) {
        return new HelpPage(synopsis, Stream.concat(parts.stream(), more.stream()).toList());
    }
}
