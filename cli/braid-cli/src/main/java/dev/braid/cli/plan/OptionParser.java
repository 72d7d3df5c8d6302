package dev.braid.cli.plan;

import dev.braid.cli.cluster.ClusterOptions;
import dev.braid.cli.console.Console;
import dev.braid.cli.console.UsageException;
import dev.braid.cli.option.CommandArguments;
import dev.braid.cli.option.CommandArguments.GivenOption;
import dev.braid.cli.option.MemberAddress;
import dev.braid.cli.option.RunOption;
import dev.braid.cli.option.SecretOptions;
import dev.braid.cli.os.FileStatus;
import dev.braid.cli.os.Folder;
import dev.braid.cli.plan.RunOptions.JobRate;
import dev.braid.cli.plan.RunOptions.Pace;
import dev.braid.cli.plan.RunOptions.Records;
import dev.braid.cli.plan.RunOptions.Resumption;
import dev.braid.cli.plan.RunOptions.Retries;
import dev.braid.cli.plan.RunOptions.TimeLimits;
import dev.braid.cli.plan.RunOptions.ViewOptions;
import dev.braid.cli.template.PlaceholderParser;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.DurationText;
import dev.braid.cli.text.SizeText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses the command line of {@code braid run}. Arguments are bytes, and are parsed as strings with one character per byte. */
public final class OptionParser {

    private static final Duration DEFAULT_GRACE = Duration.ofSeconds(5);
    private static final int MAX_PORT = 65_535;
    private static final String NO_PORT = "not a port; use a number, as in --ui=8080, or just --ui for any free port";
    private static final Pattern RELATIVE_JOBS = Pattern.compile("([+-]\\d{1,6})|(\\d{1,6})%");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,10}");
    private static final Pattern RATE = Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?)(?:/(\\w+))?");

    private final CommandArguments args;

    private OptionParser(CommandArguments args) {
        this.args = args;
    }

    /** Returns the options, or empty if {@code --help} was given. With {@code --cluster}, reads the cluster secret. */
    public static Optional<RunOptions> parse(List<Bytes> all, Console console) throws UsageException {
        int lists = SourceParser.firstListMarker(all);
        CommandArguments args = new CommandArguments(all.subList(0, lists));
        if (args.has(RunOption.HELP)) {
            return Optional.empty();
        }
        return Optional.of(new OptionParser(args).options(all.subList(lists, all.size()), console));
    }

    private RunOptions options(List<Bytes> lists, Console console) throws UsageException {
        int jobs = jobs();
        Sources sources = SourceParser.parse(args, lists, jobs, console);
        int columns = GroupingParser.columns(args, sources);
        return new RunOptions(
                new Pace(jobs, retries(), rate(), room()),
                halt(),
                new TimeLimits(duration(RunOption.TIMEOUT), duration(RunOption.TASK_TIMEOUT), duration(RunOption.GRACE).orElse(DEFAULT_GRACE)),
                OutputParser.parse(args, columns, console),
                records(),
                temporaryDirectory(),
                new ViewOptions(file(RunOption.REPORT), file(RunOption.TRACE), port()),
                args.has(RunOption.DRY_RUN),
                sources,
                CommandParser.parse(args, lists, columns, sources.grouping().expansion(), console.variable("PARALLEL_SHELL")),
                cluster(console));
    }

    // Execution

    private int jobs() throws UsageException {
        Optional<GivenOption> given = args.last(RunOption.JOBS);
        if (given.isEmpty()) {
            return args.has(RunOption.CLUSTER) ? 0 : Runtime.getRuntime().availableProcessors();
        }
        Optional<Integer> relative = relativeJobs(given.get().value());
        return relative.isPresent()
                ? relative.get()
                : number(given.get(), "not a number of jobs; use a value such as 8, 50% for half of the CPUs, "
                        + "or 0 for as many as possible");
    }

    /** Resolves a value such as {@code +2} or {@code 50%} against the CPU count. Returns empty if the value is not relative. */
    private static Optional<Integer> relativeJobs(String value) {
        int processors = Runtime.getRuntime().availableProcessors();
        Matcher relative = RELATIVE_JOBS.matcher(value);
        if (!relative.matches()) {
            return Optional.empty();
        }
        int jobs = relative.group(1) == null ? processors * Integer.parseInt(relative.group(2)) / 100 : processors + Integer.parseInt(relative.group(1));
        return Optional.of(Math.max(1, jobs));
    }

    /** Parses {@code --memfree} and {@code --load}. */
    private MachineRoom room() throws UsageException {
        Optional<GivenOption> memory = args.last(RunOption.MEMORY);
        Optional<GivenOption> load = args.last(RunOption.LOAD);
        for (GivenOption given : Stream.concat(memory.stream(), load.stream()).toList()) {
            if (args.has(RunOption.CLUSTER)) {
                throw given.invalid("with --cluster, jobs run on the members, not on this machine; omit " + given.name());
            }
        }
        OptionalLong bytes = memory.isEmpty() ? OptionalLong.of(0) : SizeText.parse(memory.get().value());
        if (bytes.isEmpty()) {
            throw memory.orElseThrow().invalid("not a size; use a value such as 500M or 2G");
        }
        return new MachineRoom(bytes.getAsLong(), load.isEmpty() ? Double.POSITIVE_INFINITY : load(load.get()));
    }

    /** Parses a load limit, which may be relative to the CPU count, as with {@code -j}. */
    private static double load(GivenOption given) throws UsageException {
        Optional<Integer> relative = relativeJobs(given.value());
        if (relative.isPresent()) {
            return relative.get();
        }
        try {
            double load = Double.parseDouble(given.value());
            if (load >= 0) {
                return load;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw given.invalid("not a load limit; use a value such as 4, or 100% for one running process per CPU");
    }

    private Optional<ClusterOptions> cluster(Console console) throws UsageException {
        Optional<GivenOption> given = args.last(RunOption.CLUSTER);
        Optional<GivenOption> tag = args.last(RunOption.MEMBER_TAG);
        if (given.isEmpty() && tag.isPresent()) {
            throw tag.get().invalid("only cluster members have tags; add --cluster HOST:PORT");
        }
        Optional<GivenOption> secretOption = args.last(RunOption.SECRET_FILE).or(() -> args.last(RunOption.NO_SECRET));
        if (given.isEmpty() && secretOption.isPresent()) {
            throw new UsageException(secretOption.get().name() + " has no effect without --cluster; add --cluster HOST:PORT");
        }
        if (given.isEmpty()) {
            return Optional.empty();
        }
        Optional<GivenOption> variable = args.last(RunOption.ENV);
        if (variable.isPresent()) {
            String names = variable.get().value().matches("[A-Za-z][\\w,]*") ? variable.get().value().replace(',', ' ') : "NAME";
            String assignments = names.replaceAll("\\w+", "$0=\"\\$$0\"");
            throw variable.get().invalid("with --cluster, jobs inherit the member's environment; use env " + assignments + " COMMAND");
        }
        Optional<GivenOption> lines = args.last(RunOption.LINE_BUFFER).or(() -> args.last(RunOption.UNGROUP));
        if (lines.isPresent()) {
            throw new UsageException("--cluster and " + lines.get().name() + ": members send a job's output only after it finishes; omit "
                    + lines.get().name() + ", or use --unordered instead to print the output as each job finishes");
        }
        Optional<GivenOption> jobs = args.last(RunOption.JOBS);
        if (jobs.isPresent() && RELATIVE_JOBS.matcher(jobs.get().value()).matches()) {
            throw jobs.get().invalid(
                    "must be an absolute number with --cluster; without " + jobs.get().name() + ", members use all their slots");
        }
        return Optional.of(new ClusterOptions(
                MemberAddress.parseAll("--cluster ", given.get().value()),
                tag.map(GivenOption::value),
                new SecretOptions(file(RunOption.SECRET_FILE), args.has(RunOption.NO_SECRET)).read(console)));
    }

    private static int number(GivenOption given, String problem) throws UsageException {
        if (!NUMBER.matcher(given.value()).matches()) {
            throw given.invalid(problem);
        }
        return (int) Math.min(Integer.MAX_VALUE, Long.parseLong(given.value()));
    }

    private Retries retries() throws UsageException {
        Optional<GivenOption> retries = args.last(RunOption.RETRIES);
        Optional<Duration> backoff = duration(RunOption.BACKOFF);
        if (retries.isEmpty()) {
            if (backoff.isPresent()) {
                throw new UsageException("--backoff has no effect without --retries; set the number of attempts, as in --retries 3");
            }
            return new Retries(1, backoff);
        }
        String problem = "must be a positive number of attempts; with 3, a failing job runs up to 3 times in total";
        int attempts = number(retries.get(), problem);
        if (attempts == 0) {
            throw retries.get().invalid(problem);
        }
        return new Retries(attempts, backoff);
    }

    private Optional<JobRate> rate() throws UsageException {
        Optional<Duration> delay = duration(RunOption.DELAY);
        Optional<GivenOption> given = args.last(RunOption.RATE);
        if (given.isEmpty()) {
            return delay.map(interval -> JobRate.of(1, interval));
        }
        if (delay.isPresent()) {
            throw new UsageException("--delay and --rate: both limit how often jobs start; omit one of them");
        }
        return Optional.of(rate(given.get().value())
                .orElseThrow(() -> given.get().invalid("not a rate; use a value such as 10/s, 100/m or 1/500ms")));
    }

    private static Optional<JobRate> rate(String text) {
        Matcher match = RATE.matcher(text);
        if (!match.matches()) {
            return Optional.empty();
        }
        double starts = Double.parseDouble(match.group(1));
        String period = match.group(2) == null ? "s" : match.group(2);
        return DurationText.parse(Character.isDigit(period.charAt(0)) ? period : "1" + period)
                .filter(duration -> starts > 0 && duration.isPositive())
                .map(duration -> starts == Math.rint(starts)
                        ? JobRate.of((int) starts, duration)
                        : JobRate.of(1, Duration.ofNanos(Math.max(1, (long) (duration.toNanos() / starts)))));
    }

    private HaltPolicy halt() throws UsageException {
        Optional<GivenOption> given = args.last(RunOption.HALT);
        if (given.isEmpty()) {
            return args.has(RunOption.KEEP_GOING) ? HaltPolicy.NEVER : HaltPolicy.DEFAULT;
        }
        HaltPolicy halt = HaltPolicy.parse(given.get().value()).orElseThrow(() -> given.get().invalidChoice(
                "must be one of now, soon, never; now and soon can wait for several failures, as in soon,fail=3 or soon,fail=10%, "
                        + "or for a success, as in now,success=1"));
        if (args.has(RunOption.KEEP_GOING) && halt.effect() != HaltPolicy.Effect.NEVER && halt.event() == HaltPolicy.Event.FAIL) {
            String keepGoing = args.last(RunOption.KEEP_GOING).orElseThrow().name();
            throw new UsageException(keepGoing + " and --halt " + given.get().value() + ": " + keepGoing
                    + " means --halt never; omit one of them. Output is in input order even without " + keepGoing);
        }
        return halt;
    }

    private Optional<Duration> duration(RunOption option) throws UsageException {
        Optional<GivenOption> given = args.last(option);
        if (given.isEmpty()) {
            return Optional.empty();
        }
        Duration duration = DurationText.parse(given.get().value())
                .orElseThrow(() -> given.get().invalid("not a duration; use a value such as 30, 1.5s, 500ms, 2m or 1h"));
        if (duration.isZero() && option == RunOption.DELAY) {
            return Optional.empty();
        }
        if (duration.isZero() && option != RunOption.GRACE) {
            throw given.get().invalid("must be greater than zero");
        }
        return Optional.of(duration);
    }

    // Files

    private Optional<Bytes> temporaryDirectory() throws UsageException {
        Optional<GivenOption> given = args.last(RunOption.TMPDIR);
        if (given.isEmpty()) {
            return Optional.empty();
        }
        Bytes typed = new Bytes(given.get().value());
        if (!FileStatus.isWritableDirectory(typed)) {
            throw given.get().invalid("not a writable directory; create it with mkdir -p, or choose another one");
        }
        Bytes directory = typed.latin1().startsWith("/") ? typed : Folder.realName(typed).orElse(typed); // jobs may change directory
        if (!directory.isText()) {
            throw given.get().invalid("the path is not valid UTF-8; set TMPDIR instead");
        }
        return Optional.of(directory);
    }

    private Records records() throws UsageException {
        Optional<Bytes> log = file(RunOption.JOBLOG);
        Optional<GivenOption> resume = args.last(RunOption.RESUME).or(() -> args.last(RunOption.RESUME_FAILED));
        if (resume.isPresent() && log.isEmpty()) {
            throw new UsageException(resume.get().name() + ": requires the job log of the earlier run; add --joblog FILE");
        }
        Resumption resumption = args.has(RunOption.RESUME_FAILED) ? Resumption.SUCCEEDED : resume.isPresent() ? Resumption.ALL_DONE : Resumption.NONE;
        return new Records(log, resumption, results());
    }

    private Optional<Bytes> file(RunOption option) {
        return args.last(option).map(GivenOption::value).map(Bytes::new);
    }

    private OptionalInt port() throws UsageException {
        Optional<GivenOption> given = args.last(RunOption.UI);
        if (given.isEmpty()) {
            return OptionalInt.empty();
        }
        int port = number(given.get(), NO_PORT);
        if (port > MAX_PORT) {
            throw given.get().invalid(NO_PORT);
        }
        return OptionalInt.of(port);
    }

    private Optional<Bytes> results() throws UsageException {
        Optional<GivenOption> directory = args.last(RunOption.RESULTS);
        if (directory.isPresent() && PlaceholderParser.hasPlaceholder(new Bytes(directory.get().value()))) {
            throw directory.get().invalid(
                    "must be a single directory without placeholders; the output of job 57 is stored there as 57/stdout and 57/stderr");
        }
        return directory.map(GivenOption::value).map(Bytes::new);
    }
}
