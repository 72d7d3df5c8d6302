package dev.braid.cli.option;

import static dev.braid.cli.option.OptionSpec.flag;
import static dev.braid.cli.option.OptionSpec.option;
import static dev.braid.cli.option.ValueSpec.choice;
import static dev.braid.cli.option.ValueSpec.directory;
import static dev.braid.cli.option.ValueSpec.file;
import static dev.braid.cli.option.ValueSpec.text;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The option table of {@code braid run}, including the spellings from {@code xargs} and GNU parallel. */
public enum RunOption {
    SHELL(Section.COMMAND, option("--shell", text("SHELL", "bash"), "run scripts with SHELL")
            .withDetails("the default is PARALLEL_SHELL if it is set, otherwise bash. Without COMMAND, most lines run in sh")),
    QUOTE(Section.COMMAND, flag("-q --quote", "never treat COMMAND as a script")
            .withDetails("this also confirms that operators, globs and braces in its arguments are meant literally")),
    REPLACE(Section.COMMAND, option("-I", text("TEXT", "{}"), "replace TEXT with the line")
            .withDetails("TEXT becomes the only placeholder, and other braces are literal")
            .withAliases("--replace").withImplicitValue("--replace", "{}")),
    FOLDER(Section.COMMAND, option("--wd", directory("build"), "run the jobs in DIR")
            .withDetails("DIR may contain placeholders and is created if necessary")
            .withAliases("--workdir", "--work-dir")),

    ARG_FILE(Section.INPUT, option("-a --arg-file", file("names.txt"), "read lines from FILE instead of standard input")
            .withAliases("--argfile")),
    LINK(Section.INPUT, flag("--link", "pair up the lines of several inputs")
            .withDetails("shorter inputs wrap around")
            .withAliases("--xapply")),
    COLSEP(Section.INPUT, option("-C --colsep", text("REGEX", ","), "split each line into columns").withAliases("--col-sep")),
    CSV(Section.INPUT, flag("--csv", "parse the input as CSV")
            .withDetails("quoted fields may contain separators and line breaks, and empty rows are skipped. Unless --colsep sets the "
                    + "separator, it is detected (comma, semicolon, tab or |) from the first rows that arrive, usually up to ten. A "
                    + "header without a separator means one column. Without --header, a separator other than the comma must occur in "
                    + "most of those rows. It is an error if it occurs in fewer or only later, unless commas split the rows, or if two "
                    + "separators split the first five evenly")),
    HEADER(Section.INPUT, option("--header", text(":", ":"), "read column names from the first line")
            .withDetails("{name} is then replaced with that column. Any other word in braces is an error, except awk's {print} and "
                    + "the like. Columns are tab-separated unless you use --csv or --colsep")),
    SKIP_FIRST_LINE(Section.INPUT, flag("--skip-first-line", "ignore the first line of the first input")
            .withDetails("this happens before --header is applied")
            .withAliases("--skipfirstline")),
    NULL(Section.INPUT, flag("-0 --null", "lines end with NUL, as from find -print0").withDetails("they may contain newlines")),
    DELIMITER(Section.INPUT, option("-d --delimiter", text("C", ","), "lines end with the byte C, such as , or '\\t'")),

    MAX_ARGS(Section.BATCHES, option("-N --max-args", text("N", "1"), "pass N inputs to each job")
            .withDetails("-n N works too, and 0 runs COMMAND without appending the line. With --pipe, put N records in each block")
            .withAliases("--maxargs", "--max-replace-args", "--maxreplaceargs")),
    MAX_LINES(Section.BATCHES, option("-L", text("N", "1"), "pass N lines to each job")
            .withDetails("with --pipe, treat N lines as one record, so that -L 4 keeps FASTQ records intact")
            .withAliases("--max-lines").withImplicitValue("--max-lines", "1")),
    FILL(Section.BATCHES, flag("-X", "pass as many inputs as fit, spread over the slots")),
    FILL_ONCE(Section.BATCHES, flag("-m", "like -X, but do not repeat the text around a placeholder")),
    SPLIT_WORDS(Section.BATCHES, flag("--split-words", "split lines at blanks, as xargs does")
            .withDetails("quotes and backslashes protect blanks, and are removed. Each word is an input. With -L, a job gets the words "
                    + "of N lines, and a trailing blank continues a line. With -I, only quotes and leading blanks are removed")),

    PIPE(Section.BLOCKS, flag("--pipe", "split the input into blocks, and pass one to each job on standard input")
            .withDetails("a block holds up to 2 GB of whole records, which are lines by default")
            .withAliases("--spreadstdin")),
    PIPE_PART(Section.BLOCKS, flag("--pipe-part", "like --pipe, but read the file given with -a in place")
            .withDetails("blocks may be of any size")
            .withAliases("--pipepart")),
    BLOCK(Section.BLOCKS, option("--block", text("SIZE", "10M"), "set the block size, such as 10M or 1G")
            .withDetails("the default is 1M. With --pipe-part, -2 means two blocks per slot")
            .withAliases("--block-size", "--blocksize")),
    RECORD_START(Section.BLOCKS, option("--recstart", text("TEXT", "'>'"), "records start with TEXT")),
    RECORD_END(Section.BLOCKS, option("--recend", text("TEXT", "'\\n'"), "records end with TEXT")),

    JOBS(Section.EXECUTION, option("-j -P --jobs", text("N", "8"), "run at most N jobs at a time")
            .withDetails("the default is the number of CPUs, and +2, -1 and 50% are relative to that number. 0 means as many as the open "
                    + "file limit allows")
            .withAliases("--max-procs", "--maxprocs")),
    KEEP_GOING(Section.EXECUTION, flag("-k --keep-going", "run all jobs, even if some fail").withDetails("same as --halt never")),
    HALT(Section.EXECUTION, option("--halt", choice("WHEN", "soon", List.of("now", "soon", "never")), "choose when a failure stops the run")
            .withDetails("'now' (the default) terminates running jobs, 'soon' lets them finish, and 'never' runs all jobs. Use "
                    + "soon,fail=3 or soon,fail=10% to set a failure threshold, and now,success=1 to stop at the first success")
            .withAliases("--halt-on-error", "--haltonerror")),
    RETRIES(Section.EXECUTION, option("--retries", text("N", "3"), "run a failing job up to N times in total")
            .withDetails("by default, only the last attempt's output is printed")),
    BACKOFF(Section.EXECUTION, option("--backoff", text("T", "1s"), "wait T before the first retry")
            .withDetails("the delay doubles with each retry (exponential backoff)")),
    RATE(Section.EXECUTION, option("--rate", text("N/T", "10/s"), "start at most N jobs per T, such as 10/s, 100/m or 1/500ms")),
    DELAY(Section.EXECUTION, option("--delay", text("T", "0.5s"), "start at most one job per T")),
    TIMEOUT(Section.EXECUTION, option("--timeout", text("T", "30s"), "stop the whole run after T, such as 30, 1.5s, 500ms, 2m or 1h")),
    TASK_TIMEOUT(Section.EXECUTION, option("--task-timeout", text("T", "30s"), "terminate a job after T")
            .withDetails("the job counts as failed")),
    GRACE(Section.EXECUTION, option("--grace", text("T", "10s"), "wait T between SIGTERM and SIGKILL").withDetails("the default is 5s")),
    MEMORY(Section.EXECUTION, option("--memfree", text("SIZE", "1G"), "start jobs only while SIZE of memory is free")
            .withDetails("if free memory drops below half of SIZE while several jobs are running, the newest is terminated and requeued, "
                    + "which does not count as an attempt")),
    LOAD(Section.EXECUTION, option("--load", text("N", "100%"), "start jobs only while the load is below N")
            .withDetails("the load is the number of threads on this machine that are runnable or blocked on I/O. N may be relative, "
                    + "as for -j. At most 50 jobs start per second")),
    DRY_RUN(Section.EXECUTION, flag("-n --dry-run", "print the commands instead of running them")
            .withDetails("followed by a number, -n means --max-args, as in xargs")
            .withAliases("--dryrun", "--dry", "--dr")),

    CLUSTER(Section.CLUSTER, option("--cluster", text("ADDR", "10.0.0.5:5701"), "run the jobs on a cluster")
            .withDetails("ADDR is the HOST:PORT of any member (see braid member --help). Jobs run in their member's working directory. "
                    + "-j applies to the whole cluster and defaults to its total number of slots")),
    MEMBER_TAG(Section.CLUSTER, option("--member-tag", text("TAG", "gpu"), "use only the members with this tag")),
    SECRET_FILE(Section.CLUSTER, SubcommandOptions.SECRET_FILE),
    NO_SECRET(Section.CLUSTER, SubcommandOptions.NO_SECRET),

    UNORDERED(Section.OUTPUT, flag("--unordered", "print each job's output as soon as the job finishes")),
    LINE_BUFFER(Section.OUTPUT, flag("--line-buffer", "print each line of output immediately, from all attempts")
            .withAliases("--line-buffered", "--linebuffer", "--linebuffered", "--lb")),
    KEEP_ORDER(Section.OUTPUT, flag("--keep-order", "with --line-buffer, keep the output in input order")
            .withDetails("the oldest job prints its lines immediately, and the others wait their turn. It has no effect without "
                    + "--line-buffer, or with -u or --unordered")
            .withAliases("--keeporder")),
    UNGROUP(Section.OUTPUT, flag("-u --ungroup", "print all output immediately, even partial lines")),
    TAG(Section.OUTPUT, flag("--tag", "prefix each output line with the input and a tab")),
    TAG_STRING(Section.OUTPUT, option("--tagstring", text("TEXT", "'{/.}'"), "like --tag, but with TEXT as the tag")
            .withDetails("it may contain placeholders, and escapes such as \\t or \\033")
            .withAliases("--tag-string")),
    JSONL(Section.OUTPUT, flag("--jsonl", "print a JSON object for each job")
            .withDetails("the JSON Lines section lists the fields")),
    PROGRESS(Section.OUTPUT, option("--progress", choice("MODE", "plain", List.of("auto", "plain", "none")), "show progress")
            .withDetails("without MODE, it appears as a bar on a terminal and as plain lines elsewhere. 'auto' (the default) shows the "
                    + "bar if standard error is a terminal and prints lines if CI is set, 'plain' always prints lines, and 'none' "
                    + "shows nothing. NO_COLOR turns off colors, and TERM=dumb turns off the bar")
            .withImplicitValue("--progress", "")),
    VERBOSE(Section.OUTPUT, flag("-t --verbose", "print each command to standard error before it runs")),

    JOBLOG(Section.FILES, option("--joblog", file("runs.log"), "log each job and its exit status in GNU parallel's format")
            .withDetails("+FILE appends without a header line. If FILE.waiting/ still holds unprinted output, appending requires "
                    + "--resume or --resume-failed. If FILE is -, each entry is printed to standard output after the job's output, "
                    + "and the run cannot be resumed. For files with such names, write ./+FILE or ./-")
            .withAliases("--jl")),
    RESUME(Section.FILES, flag("--resume", "run only the jobs that are not in the job log")
            .withDetails("this includes jobs that failed only because the cluster was unavailable or a machine lacked resources. "
                    + "Lines may be added, removed, changed or reordered")),
    RESUME_FAILED(Section.FILES, flag("--resume-failed", "like --resume, but also rerun the jobs that failed")
            .withAliases("--resumefailed")),
    RESULTS(Section.FILES, option("--results", directory("results"), "also save each job's output in DIR")
            .withDetails("job 57 writes DIR/57/stdout and DIR/57/stderr")
            .withAliases("--result", "--res")),
    REPORT(Section.FILES, option("--report", file("run.html"), "write an HTML report")
            .withDetails("it shows what ran when, what was slow, and what failed and why")),
    UI(Section.FILES, option("--ui", text("PORT", "8080"), "serve a live dashboard to browsers on this machine")
            .withDetails("braid prints its URL, and you can cancel the run from it")
            .withImplicitValue("--ui", "0")),
    TRACE(Section.FILES, option("--trace", file("run.json"), "write trace events for Perfetto, speedscope or Chrome")),
    TMPDIR(Section.FILES, option("--tmpdir", directory("/var/tmp"), "keep temporary files in DIR")
            .withDetails("local jobs receive it as TMPDIR. The default is $TMPDIR, or /tmp")
            .withAliases("--tempdir")),

    ENV(Section.OTHER, option("--env", text("NAME", "PATH"), "ignored, because jobs inherit all exported variables and functions")
            .withDetails("it is rejected with --cluster, because jobs then inherit the member's environment")),
    IGNORED(Section.OTHER, flag("--gnu --will-cite", "ignored, for compatibility with GNU parallel")
            .withAliases("-r", "--no-run-if-empty", "--norunifempty", "--bar", "--eta", "--group", "--silent", "--willcite",
                    "--no-notice", "--nonotice", "--nn", "--plain", "--cleanup")),
    HELP(Section.OTHER, SubcommandOptions.HELP.withDetails("-h shows only the common options"));

    /** A group of options in the help. */
    public enum Section {
        COMMAND,
        INPUT,
        BATCHES,
        BLOCKS,
        EXECUTION,
        CLUSTER,
        OUTPUT,
        FILES,
        OTHER;

        public List<OptionSpec> options() {
            return Arrays.stream(RunOption.values()).filter(option -> option.section == this).map(RunOption::spec).toList();
        }
    }

    private final Section section;

    @SuppressWarnings("ImmutableEnumChecker") // OptionSpec's collections are unmodifiable
    private final OptionSpec spec;

    RunOption(Section section, OptionSpec spec) {
        this.section = section;
        this.spec = spec;
    }

    /** Returns the option with this name or alias, including its dashes. */
    static Optional<RunOption> spelled(String spelling) {
        return Arrays.stream(values()).filter(option -> option.spec.isSpelled(spelling)).findFirst();
    }

    public OptionSpec spec() {
        return spec;
    }
}
