package dev.braid.cli.help;

import dev.braid.cli.help.Part.Definition;
import dev.braid.cli.help.Part.Definitions;
import dev.braid.cli.help.Part.Examples;
import dev.braid.cli.help.Part.Heading;
import dev.braid.cli.help.Part.Paragraph;
import dev.braid.cli.option.RunOption.Section;
import dev.braid.cli.option.Subcommand;
import java.util.List;

/** The documentation of a subcommand: the prose around its option table. {@link Help} and {@link ManualPage} format it. */
record HelpPage(List<String> synopsis, List<Part> parts) {

    private static final HelpPage RUN = new HelpPage(
            List.of("braid run [options] [--] COMMAND [ARG…]", "braid run [options] [--] COMMAND [ARG…] ::: LINE…"),
            List.of(
                    new Paragraph("""
                            Runs COMMAND once for each line of input, several jobs at a time. Each job's output is printed whole, in input
                            order. The first failure stops the run: no more jobs start, running jobs are terminated with all their
                            children, and the failed line is shown with its exit status and output."""),
                    new Heading("Command"),
                    new Paragraph("""
                            If the first word of COMMAND contains blanks or shell syntax, or is VAR=value, COMMAND is a shell script,
                            unless that word names a program. Further words are joined to the script. Any other COMMAND runs without a
                            shell; if it is an exported bash function and no program has its name, bash calls it. Without COMMAND, each
                            line is itself a script. Jobs have no terminal, and their standard input is empty unless it is a block."""),
                    Definitions.ofOptions(Section.COMMAND.options()),
                    new Heading("Placeholders"),
                    Definitions.of(
                            new Definition("{}", "the line"),
                            new Definition("{.}", "the line without its file extension"),
                            new Definition("{/}", "the line without its directory; {/.} also drops the extension"),
                            new Definition("{//}", "its directory"),
                            new Definition("{1}", "the first column or input, {2} the second, {-1} the last; also {1.} {1/} {1//} {1/.}"),
                            new Definition("{#}", "the job number, from 1; also in the variable BRAID_SEQ"),
                            new Definition("{%}", "the slot, a number from 1 to N that no other running job has; also in BRAID_SLOT")),
                    new Paragraph("""
                            Without a placeholder, the line becomes the last argument. Other braces are text, as are those in ${1},
                            [0-9]{2} and HEAD@{1}; {user}@{host} and {1}@{2} are replaced."""),
                    new Paragraph("""
                            In a script, a placeholder yields exactly the input, whether it is bare or quoted, and the shell never parses
                            the input as code. Code that you pass on to eval, sh -c, ssh or awk is not protected: a placeholder in it
                            allows command injection."""),
                    new Heading("Input"),
                    Definitions.of(
                            new Definition("::: LINE…", "use these lines"),
                            new Definition(":::: FILE…", """
                                    read lines from these files. Several inputs yield every combination of their lines; :::+ and ::::+
                                    pair their lines with the previous input""")),
                    Definitions.ofOptions(Section.INPUT.options()),
                    new Paragraph("""
                            Input may be UTF-8, or UTF-16 with a byte order mark, and lines may end with LF, CRLF or CR. Empty lines are
                            skipped. With -0, -d and :::, every byte is kept."""),
                    new Heading("Blocks"),
                    Definitions.ofOptions(Section.BLOCKS.options()),
                    new Heading("Execution"),
                    Definitions.ofOptions(Section.EXECUTION.options()),
                    new Paragraph("""
                            Background processes that outlive their job are terminated after the --grace period; use setsid to keep one
                            running. Ctrl-Z suspends braid and its jobs, but not the timeouts."""),
                    new Heading("Cluster"),
                    Definitions.ofOptions(Section.CLUSTER.options()),
                    new Heading("Output"),
                    Definitions.ofOptions(Section.OUTPUT.options()),
                    new Paragraph("""
                            The output of a cancelled job is printed only with --line-buffer, -u or --jsonl. Output that has to wait and
                            does not fit in memory goes to temporary files."""),
                    new Heading("Files"),
                    Definitions.ofOptions(Section.FILES.options()),
                    new Paragraph("""
                            If OTEL_EXPORTER_OTLP_ENDPOINT is set, OpenTelemetry traces are sent: a span for the run, whose parent is
                            TRACEPARENT, and a child span for each job, which the job gets as its TRACEPARENT."""),
                    new Heading("Other options"),
                    Definitions.ofOptions(Section.OTHER.options()),
                    new Paragraph("""
                            docs/command.md translates xargs and GNU parallel command lines. Here -k is --keep-going, since the order is
                            kept anyway, and --timeout applies to the whole run."""),
                    new Heading("Examples"),
                    new Examples("""
                            find . -name '*.java' | braid run -j 4 md5sum {}
                            find . -name '*.log' -print0 | braid run -0 gzip -9
                            ls *.jpg | braid run convert {} {.}.png
                            braid run 'gzip -c {} > {}.gz' ::: *.csv
                            braid run -j 20 --keep-going --tag -a hosts -- ssh {} uptime
                            braid run --jsonl -k -a urls curl -sf | jq -r 'select(.outcome != "ok").input'
                            seq 100 | braid run 'echo "{} squared is $(({} * {}))"'
                            """),
                    new Heading("Exit status"),
                    Definitions.of(
                            new Definition("0", "success"),
                            new Definition("1", "a job failed, input or output failed, or the run was cancelled from its dashboard"),
                            new Definition("2", "the command line is wrong, or the cluster secret cannot be used"),
                            new Definition("124", "--timeout expired"),
                            new Definition("125", "braid itself could not start, for example because of a low ulimit"),
                            new Definition("126", "COMMAND cannot be executed"),
                            new Definition("127", "COMMAND was not found"),
                            new Definition("129", "the terminal was closed"),
                            new Definition("130", "interrupted: the first Ctrl-C terminates the jobs and reports, the second kills them"),
                            new Definition("141", "the reader closed the output, as | head does"),
                            new Definition("143", "terminated by SIGTERM"))));

    private static final HelpPage REPORT = new HelpPage(
            List.of("braid report FILE [PAGE]", "braid report --compare OLD NEW [PAGE]"),
            List.of(
                    new Paragraph("""
                            Writes an HTML report of a run: what ran when, what was slow, and what failed and why. FILE is the output of
                            braid run --jsonl, or an earlier report. PAGE defaults to the name of FILE with .html, or to the name of NEW
                            with -compared.html. Only you can read it."""),
                    Definitions.ofOptions(Subcommand.REPORT.options()),
                    new Paragraph("braid run --report PAGE writes the report directly, with all attempts of retried jobs.")));

    private static final HelpPage SECRET = new HelpPage(
            List.of("braid secret [--secret-file FILE]"),
            List.of(
                    new Paragraph("""
                            Creates a random cluster secret in a file that only you can read. A member with a secret runs commands only
                            for callers that have the same one. An existing file is never overwritten."""),
                    Definitions.ofOptions(Subcommand.SECRET.options()),
                    new Paragraph("""
                            The default file is ~/.config/braid/cluster-secret; XDG_CONFIG_HOME, if set, replaces ~/.config. Once it
                            exists, braid member, braid members and braid run --cluster use it. It must belong to you and be private
                            (chmod 600); a file that you pass with --secret-file need not be."""),
                    new Paragraph("""
                            Copy the file to every machine that runs a member or a caller. Running members must be restarted to adopt
                            it.""")));

    private static final HelpPage MEMBER = new HelpPage(
            List.of("braid member [options]"),
            List.of(
                    new Paragraph("""
                            Starts a cluster member. It runs the jobs of braid run --cluster, in this directory and with this
                            environment, and the tasks of programs that use the library."""),
                    Definitions.ofOptions(Subcommand.MEMBER.options()),
                    new Paragraph("""
                            Run braid secret first. Without a secret, anyone who can reach the port can run commands as you, including
                            every other user of this machine. A secret does not encrypt traffic, so use --bind only in a trusted network,
                            or go through ssh -L."""),
                    new Paragraph("On SIGTERM or Ctrl-C, the member finishes its running jobs and exits; a second signal kills them.")));

    private static final HelpPage MEMBERS = new HelpPage(
            List.of("braid members [options] HOST:PORT[,HOST:PORT…]"),
            List.of(
                    new Paragraph("Lists the members of the cluster at these addresses, each with its slots, version and tags."),
                    Definitions.ofOptions(Subcommand.MEMBERS.options())));

    static HelpPage of(Subcommand command) {
        return switch (command) {
            case RUN -> RUN;
            case REPORT -> REPORT;
            case SECRET -> SECRET;
            case MEMBER -> MEMBER;
            case MEMBERS -> MEMBERS;
        };
    }
}
