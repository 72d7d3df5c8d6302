package dev.braid.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.EngineException;
import dev.braid.Rate;
import dev.braid.cli.process.ProcessSpec;
import dev.braid.cli.process.SpawnException;
import dev.braid.cli.task.ProcessRunner;
import dev.braid.cli.task.ProcessRunner.ProcessEnd;
import dev.braid.cli.text.Bytes;
import dev.braid.engine.Engine;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.TaskServer;
import dev.braid.fixtures.shell.Shell;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs real processes on a member inside this JVM. The member has one slot and cannot store large outputs. */
class RemoteProcessRunnerTest {

    private static final String MEMBER = "host:1";
    private static final Duration GRACE = Duration.ofMinutes(1);

    private final Path directory;
    private final ProcessHost host;
    private final OneMember cluster = new OneMember();
    private Optional<StartPacer> pacer = Optional.empty();

    RemoteProcessRunnerTest(@TempDir Path directory) {
        this.directory = directory;
        this.host = ProcessHost.start(1, Bytes.of(directory.resolve("missing").toString()), GRACE);
        host.setAddress(MEMBER);
    }

    @AfterEach void stopMember() {
        cluster.close();
        host.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "no-such-program", "seq 1000000"})
    void a_job_failure_is_thrown_so_that_the_library_can_detect_a_broken_member(String command) {
        byte[] request = ProcessCodec.write(request(command.split(" ")));

        assertThatThrownBy(() -> new RemoteProcess().apply(request)).isInstanceOf(JobFailedException.class);
    }

    @Test void a_job_whose_background_work_is_terminated_fails() {
        byte[] request = ProcessCodec.write(new ProcessRequest(
                words("sh", "-c", "sleep 1000 &"), Map.of(), Duration.ZERO, Optional.empty(), Duration.ZERO, List.of(),
                ProcessRequest.NO_RESERVATION));

        assertThatThrownBy(() -> new RemoteProcess().apply(request)).isInstanceOfSatisfying(
                JobFailedException.class, thrown -> assertThat(((ProcessReply.Ended) thrown.reply()).end().isSuccess()).isFalse());
    }

    @Test void a_full_member_declines_a_job_with_CancellationException() throws Exception {
        Job holder = holdSlot();
        byte[] request = ProcessCodec.write(request("true"));

        assertThatThrownBy(() -> new RemoteProcess().apply(request)).isInstanceOf(CancellationException.class);

        holder.cancel();
        holder.end.get();
    }

    @Test void the_member_is_reported_when_a_program_cannot_start() {
        Job job = new Job(Optional.empty(), "no-such-program").start();

        assertThatThrownBy(job.end::get).cause().isInstanceOf(SpawnException.class).hasMessageEndingWith("command not found");
        assertThat(job.member).isEqualTo(MEMBER);
    }

    @Test void a_resource_shortage_on_a_member_propagates_to_the_caller() {
        Job job = new Job(Optional.empty(), "true");
        cluster.failure = Optional.of(new JobFailedException("no room", new ProcessReply.NotStarted(126, "no room", true)));

        assertThatThrownBy(job.start().end::get).cause()
                .isInstanceOfSatisfying(SpawnException.class, thrown -> assertThat(thrown.isShortage()).isTrue());
    }

    @Test void the_member_is_reported_when_output_cannot_be_stored() {
        Job job = new Job(Optional.empty(), "seq", "1000000").start();

        assertThatThrownBy(job.end::get).cause().isInstanceOf(IOException.class).hasMessageNotContaining(MEMBER);
        assertThat(job.member).isEqualTo(MEMBER);
    }

    @Test void an_engine_failure_refers_to_the_job_instead_of_the_internal_task() {
        Job job = new Job(Optional.empty(), "true");
        cluster.engine = new Engine() {
            @Override
            protected List<String> members() {
                return List.of(MEMBER);
            }

            @Override
            protected CompletionStage<byte[]> send(String member, byte[] request) {
                return CompletableFuture.failedFuture(new EngineException("is out of order"));
            }
        };

        assertThatThrownBy(job.start().end::get).cause().isExactlyInstanceOf(IOException.class)
                .hasMessageStartingWith("the job was not run")
                .hasMessageContaining("is out of order");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            the result of cluster/0 cannot be read here | the result of the job cannot be read here
            a member could not read cluster/0: no room  | a member could not read the job: no room
            cluster/0 was not run: see /etc/cluster/0   | the job was not run: see /etc/cluster/0
            the cluster has no members                  | the cluster has no members
            """)
    void only_the_task_name_is_replaced_in_an_engine_failure(String message, String expected) {
        Job job = new Job(Optional.empty(), "true");
        cluster.failure = Optional.of(new EngineException(message));

        assertThatThrownBy(job.start().end::get).cause().isInstanceOf(IOException.class).hasMessage(expected);
    }

    @Test void waiting_for_a_slot_does_not_count_toward_the_timeout() throws Exception {
        Job holder = holdSlot();
        Job waiter = new Job(Optional.of(Duration.ofMillis(1)), "sleep", "600").start();

        waiter.requeued.await();
        holder.cancel();

        assertThat(waiter.end.get().wasStopped()).isTrue();
        assertThat(waiter.hasTimedOut).isTrue();
        assertThat(waiter.member).isEqualTo(MEMBER);
        holder.end.get();
    }

    @Test void a_cancelled_job_keeps_its_output_and_is_not_reported_as_timed_out() throws Exception {
        Job job = holdSlot();

        job.cancel();

        assertThat(job.end.get().wasStopped()).isTrue();
        assertThat(job.out.toString(StandardCharsets.UTF_8)).isEqualTo("before\n");
        assertThat(job.hasTimedOut).isFalse();
    }

    @Test void a_failure_that_arrives_after_cancellation_keeps_its_status_and_output() throws Exception {
        Job job = new Job(Optional.empty(), "sh", "-c", "echo why; exit 7");
        cluster.onResponse = response -> {
            if (new String(response, StandardCharsets.ISO_8859_1).contains("exit status 7")) {
                job.cancel();
            }
        };

        assertThat(job.start().end.get().termination().exitStatus()).isEqualTo(7);
        assertThat(job.context.isCancelled()).isTrue();
        assertThat(job.out.toString(StandardCharsets.UTF_8)).isEqualTo("why\n");
    }

    @Test void jobs_still_obey_the_rate_limit_after_waiting_for_a_busy_member() throws Exception {
        Job holder = holdSlot();
        var clock = new SkippingClock();
        List<Job> jobs = startDailyJobsOnFullMember(4, clock);

        Duration freedAt = clock.elapsed();
        holder.cancel();
        for (Job job : jobs) {
            assertThat(job.end.get().termination().isSuccess()).isTrue();
        }

        assertThat(clock.elapsed().minus(freedAt)).isGreaterThan(Duration.ofDays(3).minusSeconds(1));
        holder.end.get();
    }

    @Test void a_declined_job_uses_no_rate_limit_token_and_waiting_for_a_token_is_interruptible() throws Exception {
        Job holder = holdSlot();
        Job first = startDailyJobsOnFullMember(1, new StartPacer.Clock() {}).getFirst();

        holder.cancel();
        assertThat(first.end.get().termination().isSuccess()).isTrue();
        Job second = new Job(Optional.empty(), "true");
        Thread thread = Thread.startVirtualThread(second.end);
        while (thread.getState() != Thread.State.TIMED_WAITING) {
            assertThat(second.end).isNotDone();
            LockSupport.parkNanos(1_000_000);
        }
        thread.interrupt();

        assertThatThrownBy(second.end::get).cause().isInstanceOf(InterruptedException.class);
        holder.end.get();
    }

    @ParameterizedTest
    @ValueSource(strings = {"exit 0", "exit 1", "kill $$"})
    void a_job_that_is_signaled_with_its_member_is_handed_back_whatever_its_status(String script) throws Exception {
        host.markDraining();

        assertThat(host.run(request(signaling(script)))).isEqualTo(new ProcessReply.Interrupted());
    }

    @Test void a_job_that_exits_with_0_is_run_again_if_it_is_signaled_long_before_its_member() throws Exception {
        assertThat(host.run(request(signaling("exit 0")))).isEqualTo(new ProcessReply.Interrupted());

        assertThat(host.run(request("true"))).isInstanceOf(ProcessReply.Ended.class);
    }

    @Test void a_job_that_finishes_on_a_draining_member_is_not_rerun() throws Exception {
        host.markDraining();

        assertThat(host.run(request("true"))).isInstanceOf(ProcessReply.Ended.class);
    }

    @Test void a_member_that_is_signaled_with_its_job_declines_further_jobs() throws Exception {
        host.markDraining();
        host.run(request(signaling("true")));

        assertThat(host.run(request("true"))).isEqualTo(new ProcessReply.Busy());
    }

    @Test void a_failure_on_a_draining_member_is_not_rerun() throws Exception {
        host.markDraining();

        assertThat(new Job(Optional.empty(), "sh", "-c", "exit 7").start().end.get().termination().exitStatus()).isEqualTo(7);
    }

    @Test void an_interrupted_job_that_no_member_can_rerun_is_not_reported_as_never_run() throws Exception {
        host.markDraining();
        Job job = new Job(Optional.empty(), signaling("exit 1"));
        job.onRequeue = () -> cluster.failure = Optional.of(new EngineException("cluster/0 was not run: no member is left"));

        assertThatThrownBy(job.start().end::get).cause().isExactlyInstanceOf(IOException.class)
                .hasMessage("the shutdown of member host:1 interrupted the job, and its rerun failed: no member is left");
    }

    @Test void a_job_that_stops_every_member_is_abandoned_and_each_rerun_obeys_the_rate_limit() {
        var clock = new SkippingClock();
        pacer = Optional.of(new StartPacer(Rate.of(1, Duration.ofDays(1)), Duration.ofDays(1), clock));
        Job job = new Job(Optional.empty(), "true");
        cluster.failure = Optional.of(MemberBusyException.interrupted());

        assertThatThrownBy(job.start().end::get).cause().isExactlyInstanceOf(IOException.class)
                .hasMessage("the job was abandoned because 10 member shutdowns interrupted it");
        assertThat(clock.elapsed()).isGreaterThan(Duration.ofDays(8));
    }

    /** Returns a command that simulates a service manager by signaling the member's watchdog, and then runs {@code script}. */
    private static String[] signaling(String script) throws IOException {
        return new String[] {"sh", "-c", "kill " + awaitWatchdog() + "; " + script};
    }

    /** Returns the watchdog's PID once it has changed its directory. Before that, it may discard signals. */
    private static long awaitWatchdog() throws IOException {
        for (int polls = 0; polls < 30_000; polls++) {
            for (ProcessHandle watchdog : Shell.running("watchdog-of " + ProcessHandle.current().pid() + " ")) {
                if (Files.isSameFile(Path.of("/proc/" + watchdog.pid() + "/cwd"), Path.of("/proc"))) {
                    return watchdog.pid();
                }
            }
            LockSupport.parkNanos(10_000_000);
        }
        throw new AssertionError("the watchdog did not start");
    }

    /** Starts jobs with a rate limit of one per day, and returns when the member has declined each of them. */
    private List<Job> startDailyJobsOnFullMember(int count, StartPacer.Clock clock) throws InterruptedException {
        pacer = Optional.of(new StartPacer(Rate.of(1, Duration.ofDays(1)), Duration.ofDays(1), clock));
        List<Job> jobs = Stream.generate(() -> new Job(Optional.empty(), "true")).limit(count).toList();
        jobs.forEach(Job::start);
        for (Job job : jobs) {
            job.requeued.await();
        }
        return jobs;
    }

    private Job holdSlot() {
        Path started = directory.resolve("started");
        Job job = new Job(Optional.of(Duration.ofDays(36_500)), "sh", "-c", "echo before; : >\"$0\"; exec sleep 600", started.toString());
        job.start();
        while (Files.notExists(started)) {
            assertThat(job.end).isNotDone();
            LockSupport.parkNanos(1_000_000);
        }
        return job;
    }

    private static ProcessRequest request(String... command) {
        return new ProcessRequest(
                words(command), Map.of(), GRACE, Optional.empty(), Duration.ZERO, List.of(), ProcessRequest.NO_RESERVATION);
    }

    private static List<Bytes> words(String... command) {
        return Stream.of(command).map(Bytes::of).toList();
    }

    private final class Job implements ProcessRunner.Listener {

        final CancellableContext context = Context.current().withCancel();
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final CountDownLatch requeued = new CountDownLatch(1);
        final FutureTask<ProcessEnd> end;
        Runnable onRequeue = requeued::countDown;
        String member = "";
        boolean hasTimedOut;

        Job(Optional<Duration> timeout, String... command) {
            ProcessRunner runner = RemoteProcessRunner.of(cluster, Optional.empty(), "", timeout, GRACE, pacer, _ -> {});
            var process = new ProcessSpec(words(command), Map.of());
            end = new FutureTask<>(() -> context.<ProcessEnd, Exception>call(
                    () -> runner.run(process, (bytes, length) -> out.write(bytes, 0, length), (_, _) -> {}, this)));
        }

        Job start() {
            Thread.startVirtualThread(end);
            return this;
        }

        void cancel() {
            context.cancel(new IllegalStateException("the run was stopped"));
        }

        @Override
        public void onStart(Bytes file, int pid) {}

        @Override
        public void onFailure() {}

        @Override
        public void onRequeue() {
            onRequeue.run();
        }

        @Override
        public void onMember(String address) {
            member = address;
        }

        @Override
        public void onTimeout() {
            hasTimedOut = true;
        }
    }

    private static final class OneMember implements Cluster {

        /** A hook that the test sets to see each response before the caller does. */
        volatile Consumer<byte[]> onResponse = _ -> {};

        /** A test can set this exception before starting a job, to make the remote call fail. */
        Optional<RuntimeException> failure = Optional.empty();

        private final TaskServer server = TaskServer.withoutSecret(MemberProfile.ofSlots(1), OneMember.class.getClassLoader(), null);

        /** A test can replace this engine before starting a job. */
        Engine engine = new Engine() {
            @Override
            protected List<String> members() {
                return List.of(MEMBER);
            }

            @Override
            protected CompletionStage<byte[]> send(String member, byte[] request) {
                return server.answer(request).whenCompleteAsync((response, _) -> onResponse.accept(response), Thread::startVirtualThread);
            }
        };

        @Override
        public List<Member> members() {
            return List.of(new Member(MEMBER, 1, "", List.of()));
        }

        @Override
        public Engine engine() {
            if (failure.isPresent()) {
                throw failure.get();
            }
            return engine;
        }

        @Override
        public byte[] ask(String member, OutputRequest request) throws IOException {
            return request.answer();
        }

        @Override
        public void close() {
            server.close();
        }
    }
}
