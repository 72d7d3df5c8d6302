package dev.braid.cli.launcher;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.os.Signal;
import dev.braid.fixtures.shell.Shell;
import dev.braid.fixtures.shell.Shell.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that no work is lost if a stop signal reaches Braid, with or without its jobs or the program that writes its input. */
@Tag("slow")
class ShutdownIT {

    /**
     * Shell functions for the run whose PID is {@code $braid}. {@code terminate} suspends Braid while it sends the signals, so that they
     * arrive together on a machine of any speed, and the jobs get a head start.
     */
    private static final String FUNCTIONS = """
            await() { until "$@"; do ((SECONDS < 400)) && kill -0 $braid || exit; sleep 0.01; done; }
            descendants() { for child in $(pgrep -P $1); do echo $child; descendants $child; done; }
            is_suspended() { ! ps -L -o state= -p $braid | grep -qv T; }
            terminate() {
              await test /proc/$(pgrep -P $braid -f watchdog-of)/cwd -ef /proc
              kill -STOP $braid
              await is_suspended
              kill -TERM $braid "$@"
              kill -CONT $braid
              wait $braid
              echo "stopped with $?"
            }
            """;

    /** Takes its items from the arguments or standard input. In the first run, items 13 and 19 block with their output half written. */
    private static final String JOB = """
            [ $# -gt 0 ] || set -- $(cat)
            for item; do echo begin-$item; done
            for item; do
              if [ ! -e resumed ] && [ $item = 13 -o $item = 19 ]; then
                . ./reaction
                sh -c 'echo -$PPID >group-$0; exec sleep 600' $item &
                wait
                exit 99
              fi
            done
            for item; do echo end-$item; done
            """;

    private static final List<String> INPUTS = List.of(
            "sh job < <(cat items)",
            "-a items sh job",
            "'. ./job {}' ::: $(cat items)",
            "--csv -a items sh job {1}",
            "-N 2 -a items sh job",
            "-X sh job ::: $(cat items)",
            "--pipe -N 2 sh job <items",
            "--pipe-part --block 6 -a items sh job");

    private static final List<String> OUTPUTS =
            List.of("--keep-order", "--unordered", "--line-buffer", "--ungroup", "--tagstring {#}", "--jsonl", "--results results");

    private static final List<String> POLICIES = List.of("", "--keep-going", "--retries 2", "--task-timeout 1h", "--halt soon,fail=1");

    private static final String LAUNCH = """
            launch() { echo $BASHPID >pid; exec braid run -j 1 --joblog log --jsonl $resume "$@"; }
            """;

    /**
     * Starts {@code ./pipeline} in a new process group, and waits until a job has been logged. The pipeline's {@code produce} command
     * writes the file {@code first}, and then blocks until it is killed or the test writes to {@code go}. Its PID is in {@code producer}.
     * {@code produce_after_signal} catches the signal instead, and writes the rest of the input.
     */
    private static final String START_PIPELINE = LAUNCH + """
            mkfifo go fifo
            ulimit -c 0
            produce() { echo $BASHPID >producer; exec cat first go; }
            produce_after_signal() { trap 'cat rest; : >produced; exit' HUP INT TERM; cat first go; exit; }
            export -f produce produce_after_signal launch
            set -m
            bash -c 'trap : HUP INT QUIT TERM USR1 ALRM; . ./pipeline' >out & group=$! braid=$!
            set +m
            await grep -qs ^1 log
            braid=$(<pid)
            """;

    /** Ways to read and split piped input. The producer stops at the {@code ^}, after the input of exactly one job. */
    private static final List<Piped> PIPED = List.of(
            new Piped("produce | launch sh job", "a\nb^c\nd"),
            new Piped("produce | launch sh job", "a\n^b\n"),
            new Piped("produce | launch", "sh job a\nsh job b^c\n"),
            new Piped("(launch -a <(produce) sh job)", "a\r\nb^c\r\n"),
            new Piped("produce >fifo | launch -a fifo sh job", "a\nb^c\n"),
            new Piped("produce | launch --skip-first-line -a /dev/stdin sh job", "title\na\nb^c\n"),
            new Piped("produce | launch sh job", "\377\376a\0\n\0b\0^c\0\n\0"),
            new Piped("produce | launch -0 sh job", "a\0b^c\0"),
            new Piped("produce | launch -d : sh job", "a:b^c:"),
            new Piped("produce | launch -C , --header : sh job {y}", "x,y\na,1\nb^,2\n"),
            new Piped("produce | launch --csv --header : sh job", "x,y\na,1\nb,2^3\n"),
            new Piped("produce | launch --csv -C , sh job", "a,1\nb,\"2\n^3\"\n"),
            new Piped("produce | launch --split-words -n 2 sh job", "a b\n'c^ d' e\n"),
            new Piped("produce | launch -N 2 sh job", "a\nb\nc\n^d\n"),
            new Piped("produce | launch -L 2 sh job", "a\nb\nc\nd^e\n"),
            new Piped("produce | launch -X sh job", "x".repeat(999).concat("\n").repeat(150) + "b^c\n"),
            new Piped("produce | launch -m sh job", "x".repeat(999).concat("\n").repeat(150) + "^b\n"),
            new Piped("produce | launch sh job :::: - ::: 1", "a\nb^c\n"),
            new Piped("(launch sh job :::: <(seq 2) ::::+ <(produce))", "a\nb^c\n"),
            new Piped("(launch --link -a <(seq 3) -a <(produce) sh job)", "a\n^b\n"),
            new Piped("produce | launch --pipe --block 6 sh job", "aaa\nbbb^c\n"),
            new Piped("produce | launch --pipe -N 2 --header : sh job", "x\na\nb\nc\n^d\n"),
            new Piped("produce | launch --pipe -N 1 -L 2 sh job", "a\nb\nc\n^d\n"),
            new Piped("(launch --pipe -N 1 --recstart @ -a <(produce) sh job)", "@a\n@b\n^c\n"));

    record Piped(String pipeline, String input) {

        Piped producingAfterSignal() {
            return new Piped(pipeline.replace("produce", "produce_after_signal"), input);
        }

        /** The batches and blocks that are excluded here are incomplete, but consist of whole records. */
        boolean stopsInsideRecord() {
            return !input.contains("\n^") || pipeline.matches(".*(--csv|-L 2|--recstart).*");
        }

        @Override
        public String toString() {
            return pipeline;
        }
    }

    /** The processes that get the signal in addition to Braid. */
    enum Recipients {
        NONE(""),
        DESCENDANTS("$(descendants $braid)"),
        CHILDREN("$(pgrep -P $braid)"),
        JOB_GROUPS("$(cat group-*)");

        final String pids;

        Recipients(String pids) {
            this.pids = pids;
        }
    }

    enum Reaction {
        DIES(""),
        EXITS_WITH_143("trap 'exit 143' TERM"),
        IGNORES("trap '' TERM"),
        EXITS_WITH_0("trap 'exit 0' TERM"),
        EXITS_WITH_1("trap 'exit 1' TERM"),
        CLEANS_UP("trap 'trap - TERM; kill $!; sleep 0.2 && echo $item >>cleaned; exit 1' TERM");

        final String trap;

        Reaction(String trap) {
            this.trap = trap;
        }
    }

    record Stop(Recipients recipients, Reaction reaction) {}

    @TempDir
    private Path directory = Path.of("");

    /** Pairs every input with every output, and cycles through the stops and policies. */
    static List<Arguments> runs() {
        List<Stop> stops = new ArrayList<>();
        for (Reaction reaction : Reaction.values()) {
            for (Recipients recipients : List.of(Recipients.NONE, Recipients.DESCENDANTS, Recipients.CHILDREN)) {
                stops.add(new Stop(recipients, reaction));
            }
        }
        // If the signal misses the watchdog, only a job's exit status can show that the job was signaled.
        stops.add(new Stop(Recipients.JOB_GROUPS, Reaction.DIES));
        stops.add(new Stop(Recipients.JOB_GROUPS, Reaction.EXITS_WITH_143));
        List<Arguments> runs = new ArrayList<>();
        for (String input : INPUTS) {
            for (String output : OUTPUTS) {
                String policy = POLICIES.get(runs.size() / 3 % POLICIES.size());
                runs.add(Arguments.of(stops.get(runs.size() % stops.size()), policy + " " + output + " " + input));
            }
        }
        return runs;
    }

    @ParameterizedTest
    @MethodSource("runs")
    void a_stopped_and_resumed_run_completes_the_output_of_every_input_exactly_once(Stop stop, String arguments) throws Exception {
        boolean cleansUp = stop.reaction() == Reaction.CLEANS_UP;
        Files.writeString(directory.resolve("job"), JOB);
        Files.writeString(directory.resolve("reaction"), stop.reaction().trap);

        Result result = run("""
                seq 11 22 >items
                braid run -j 2 --joblog log --grace %1$s %2$s >out & braid=$!
                await test -s group-13 -a -s group-19
                terminate %3$s
                touch resumed
                braid run -j 2 --joblog log --resume %2$s >>out
                echo "resumed with $?"
                [ ! -d results ] || cat results/*/stdout >out
                grep -o 'end-[0-9]*' out >ledger
                """.formatted(cleansUp ? "1h" : "100ms", arguments, stop.recipients().pids));

        assertThat(result.out()).as(result.err()).isEqualTo("stopped with 143\nresumed with 0\n");
        assertThat(Files.readAllLines(directory.resolve("ledger")))
                .containsExactlyInAnyOrderElementsOf(IntStream.rangeClosed(11, 22).mapToObj(item -> "end-" + item).toList());
        if (cleansUp) {
            assertThat(Files.readAllLines(directory.resolve("cleaned"))).containsExactlyInAnyOrder("13", "19");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "b", "b,"})
    void input_that_the_signal_cuts_short_is_neither_run_nor_taken_for_complete(String truncatedLine) throws Exception {
        Result result = run("""
                { echo $BASHPID >producer; printf 'a,1\\n%s'; exec sleep 600; } | braid run --joblog log -C , touch ran-{1}{2} & braid=$!
                await grep -qs ran-a1 log
                terminate $(cat producer) $(descendants $braid)
                echo ran-* $(cut -f 1 log)
                """.formatted(truncatedLine));

        assertThat(result.out()).as(result.err()).isEqualTo("stopped with 143\nran-a1 Seq 1\n");
    }

    /** Pairs every input with every signal. All signals leave the same log, so each input is resumed after only one of them. */
    static List<Arguments> groupStops() {
        List<Integer> signals = List.of(Signal.INT, Signal.TERM, Signal.HUP);
        List<Arguments> stops = new ArrayList<>();
        for (int i = 0; i < PIPED.size(); i++) {
            for (int signal : signals) {
                stops.add(Arguments.of(signal, PIPED.get(i), signal == signals.get(i % signals.size())));
            }
        }
        stops.add(Arguments.of(Signal.USR1, PIPED.getFirst(), false));
        stops.add(Arguments.of(Signal.ALRM, PIPED.getFirst(), false));
        return stops;
    }

    @ParameterizedTest
    @MethodSource("groupStops")
    void a_signal_to_the_process_group_runs_no_partial_input_and_resuming_completes_the_work(int signal, Piped piped, boolean isResumed)
            throws Exception {
        Result stopped = run(piped, """
                kill -%d -$group
                wait $group
                echo "status $?, started $(grep -vc '"skipped"' out), logged $(tail -n +2 log | cut -f 1)"
                """.formatted(signal));

        assertThat(stopped.out()).as(stopped.err()).isEqualTo("status " + (128 + signal) + ", started 1, logged 1\n");
        if (isResumed) {
            assertResumingCompletesTheWork();
        }
    }

    private void assertResumingCompletesTheWork() throws IOException, InterruptedException {
        Result resumed = run(LAUNCH + """
                produce() { cat whole; }
                resume=--resume . ./pipeline && mv ledger resumed && . ./pipeline
                """);

        assertThat(resumed.status()).as(resumed.err()).isZero();
        assertThat(directory.resolve("resumed")).hasSameBinaryContentAs(directory.resolve("ledger"));
    }

    static List<Arguments> stopsOfEachInput() {
        return groupStops().stream().filter(stop -> stop.get()[2].equals(true)).toList();
    }

    /** Braid is suspended until the producer has exited, so its reader and its signal handler start together. */
    @ParameterizedTest
    @MethodSource("stopsOfEachInput")
    void input_that_the_producer_writes_after_the_signal_is_neither_run_nor_reported(int signal, Piped piped) throws Exception {
        Result result = run(piped.producingAfterSignal(), """
                kill -STOP $braid
                await is_suspended
                kill -%d -$group
                await test -e produced
                kill -CONT $braid
                wait $group
                echo "status $?, started $(grep -vc '"skipped"' out), logged $(tail -n +2 log | cut -f 1)"
                """.formatted(signal));

        assertThat(result.out()).as(result.err()).isEqualTo("status " + (128 + signal) + ", started 1, logged 1\n");
    }

    static List<Piped> partialRecords() {
        var blankSoFar = new Piped("produce | launch --csv -C , sh job", "a,1\n,^2\n");
        return Stream.concat(PIPED.stream().filter(Piped::stopsInsideRecord), Stream.of(blankSoFar)).toList();
    }

    @ParameterizedTest
    @MethodSource("partialRecords")
    void SIGQUIT_runs_no_partial_record_and_resuming_completes_the_work(Piped piped) throws Exception {
        Result result = run(piped, """
                kill -QUIT -$group
                wait $group
                echo "status $?, started $(grep -vc '"skipped"' out), logged $(tail -n +2 log | cut -f 1)"
                """);

        assertThat(result.out()).as(result.err()).isEqualTo("status 131, started 1, logged 1\n");
        assertThat(result.err()).contains("braid run: SIGQUIT may have truncated the input, so its last record was not run: 1 done");
        assertResumingCompletesTheWork();
    }

    static List<Piped> wholeRecords() {
        return List.of(
                new Piped("produce | launch sh job", "a\n^"),
                new Piped("produce | launch sh job", "\377\376a\0\n\0^"),
                new Piped("produce | launch -0 sh job", "a\0^"),
                new Piped("produce | launch --csv -C , sh job", "a,1\r\n^"),
                new Piped("produce | launch --pipe -N 1 -L 2 sh job", "a\nb\n^"),
                new Piped("produce | launch --pipe --block 6 --recend : sh job", "aaa:bbb:^"));
    }

    @ParameterizedTest
    @MethodSource("wholeRecords")
    void SIGQUIT_is_ignored_if_the_input_ends_with_a_whole_record(Piped piped) throws Exception {
        Result result = run(piped, "kill -QUIT -$group; wait $group; echo $?");

        assertThat(result.out()).as(result.err()).isEqualTo("0\n");
    }

    @Test
    void SIGQUIT_lets_the_jobs_before_a_partial_record_finish() throws Exception {
        var piped = new Piped("produce | launch -j 4 'until [ {} = a ] || [ -e quit ]; do sleep 0.01; done; echo {} >>ledger'", "a\nb\nc^");

        Result result = run(piped, """
                kill -QUIT -$group
                has_no_reader() { ! grep -qsx braid-input /proc/$braid/task/*/comm; }
                await has_no_reader
                : >quit
                wait $group
                echo $? $(cat ledger)
                """);

        assertThat(result.out()).as(result.err()).isEqualTo("131 a b\n");
    }

    /** A shell reports 131 in both cases, so an outer run provides the process group and reports how the inner run exited. */
    @Test
    void braid_does_not_die_of_SIGQUIT_because_that_would_dump_core() throws Exception {
        Files.writeString(directory.resolve("inner"), """
                ulimit -c 0
                exec braid run touch < <(printf 'ran\\nb'; until [ -e ran ]; do sleep 0.01; done; kill -QUIT 0)
                """);

        Result result = run("braid run --jsonl bash ::: inner");

        assertThat(result.out()).as(result.err()).contains("\"exit\":131,");
    }

    @Test
    void a_dry_run_prints_no_partial_record_after_SIGQUIT() throws Exception {
        Result result = run(new Piped("produce | launch --dry-run 1 >log", "a\nb^"), "kill -QUIT -$group; wait $group; echo $?; cat log");

        assertThat(result.out()).as(result.err()).isEqualTo("131\n1 a\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"produce | launch sh job", "(launch --link -a <(seq 3) -a <(produce) sh job)"})
    void a_stopped_run_does_not_report_a_partial_input_as_a_skipped_job(String pipeline) throws Exception {
        Result result = run(new Piped(pipeline, "a\nb^c\n"), "kill -INT -$group; wait $group; wc -l <out");

        assertThat(result.out()).as(result.err()).isEqualTo("1\n");
    }

    @Test
    void a_stopped_dry_run_prints_no_partial_input() throws Exception {
        Result result = run(new Piped("produce | launch --dry-run 1 >log", "a\nb^c\n"), "kill -INT -$group; wait $group; echo $?; cat log");

        assertThat(result.out()).as(result.err()).isEqualTo("130\n1 a\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        ":",
        "kill -HUP -$group",
        "kill -QUIT -$group",
        "kill -TSTP -$group; await is_suspended; kill -CONT -$group",
        "pkill -KILL -P $braid -f sentinel-of"
    })
    void a_last_line_without_a_newline_runs_unless_braid_is_stopped(String event) throws Exception {
        var piped = new Piped("trap '' HUP QUIT; produce | launch sh job", "a\nb^");

        Result result = run(piped, event + "; : >go; braid=$$ await grep -q ^2 log; wait -f $group; cat ledger");

        assertThat(result.out()).as(result.err()).isEqualTo("a\nb\n");
    }

    @Test
    void the_sentinel_holds_no_descriptor_of_the_pipeline_and_exits_if_braid_is_killed() throws Exception {
        Result result = run(new Piped("produce | launch sh job 7<&0 8>&1", "a\n^"), """
                sentinel=$(pgrep -P $braid -f sentinel-of)
                for fd in /proc/$sentinel/fd/*; do
                  for stream in 0 1 2; do [ ! $fd -ef /proc/$braid/fd/$stream ] || echo "holds $stream"; done
                done
                is_gone() { ! ps -o state= -p $sentinel | grep -qv Z; }
                is_gone || echo running
                kill -KILL $braid
                braid=$group await is_gone
                echo gone
                : >go
                """);

        assertThat(result.out()).as(result.err()).isEqualTo("running\ngone\n");
    }

    @Test
    void failures_before_the_signal_stay_logged() throws Exception {
        Result result = run("""
                braid run -k -j 1 --joblog log ::: 'exit 3' 'kill $$' ': >ready; exec sleep 600' & braid=$!
                await test -e ready
                terminate $(descendants $braid)
                tail -n +2 log | cut -f 1,7,8 | sort
                """);

        assertThat(result.out()).as(result.err()).isEqualTo("stopped with 143\n1\t3\t0\n2\t0\t15\n");
    }

    @Test
    void a_job_that_missed_the_signal_gets_SIGTERM_before_SIGKILL() throws Exception {
        Result result = run("""
                braid run --grace 200ms --jsonl ::: ': >ready; exec sleep 600' & braid=$!
                await test -e ready
                terminate $(pgrep -P $braid -f watchdog-of)
                """);

        assertThat(result.out()).as(result.err()).contains("\"cancelled\"", "\"SIGTERM\"", "stopped with 143");
    }

    @Test
    void SIGHUP_under_nohup_changes_nothing() throws Exception {
        Result result = run("""
                nohup braid run -j 1 ': >ready; until [ -e go ]; do sleep 0.01; done; echo {}' ::: a b & braid=$!
                await test -e ready
                kill -HUP $braid $(descendants $braid) 2>/dev/null
                touch go
                wait $braid
                """);

        assertThat(result).isEqualTo(new Result(0, "a\nb\n", ""));
    }

    private Result run(Piped piped, String script) throws IOException, InterruptedException {
        Files.writeString(directory.resolve("pipeline"), piped.pipeline());
        Files.writeString(directory.resolve("first"), piped.input().substring(0, piped.input().indexOf('^')), ISO_8859_1);
        Files.writeString(directory.resolve("rest"), piped.input().substring(piped.input().indexOf('^') + 1), ISO_8859_1);
        Files.writeString(directory.resolve("whole"), piped.input().replace("^", ""), ISO_8859_1);
        Files.writeString(directory.resolve("job"), "{ printf '%s\\n' \"$@\"; cat; } >>ledger");
        return run(START_PIPELINE + script);
    }

    private Result run(String script) throws IOException, InterruptedException {
        return new Shell(directory).run(FUNCTIONS + script);
    }
}
