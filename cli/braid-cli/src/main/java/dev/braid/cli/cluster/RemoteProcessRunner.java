package dev.braid.cli.cluster;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.EngineException;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.cli.cluster.ProcessReply.StreamStart;
import dev.braid.cli.process.ProcessSpec;
import dev.braid.cli.process.Sink;
import dev.braid.cli.process.SpawnException;
import dev.braid.cli.task.PoisonJobException;
import dev.braid.cli.task.ProcessRunner;
import dev.braid.engine.Engine;
import dev.braid.engine.RemoteFanOut;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs processes on cluster members. A process's output is delivered only after it has exited. */
public final class RemoteProcessRunner implements ProcessRunner {

    /** Limits the number of concurrent output transfers, to bound their memory use. */
    private static final int MAX_FETCHES = 16;

    /** Effectively disables the warning about tasks that ignore cancellation. The library already times out unresponsive members. */
    private static final Duration NO_WARNING = Duration.ofDays(10_000);

    /**
     * The initial wait for a slot, which is short because another member may be idle. The wait doubles after each rejection, so that a busy
     * cluster is not flooded with requests.
     */
    private static final Duration FIRST_SLOT_WAIT = Duration.ofMillis(10);

    /** The maximum number of affinity keys to try when looking for a key that routes to a given member. */
    private static final int AFFINITY_KEYS = 1_000;

    /** Bounds the reruns of a job that itself shuts down its members. The limit is high enough for a rolling restart. */
    private static final int MAX_INTERRUPTIONS = 10;

    private static final String RUN_NAME = "cluster";

    /** Matches the library's task name in an error message. The name is replaced because it means nothing to the user. */
    private static final Pattern TASK_NAME = Pattern.compile("(?<!\\S)" + RUN_NAME + "/0\\b");

    /** The type of the suppressed exception that marks a poison task. The class is internal to the library, so it is matched by name. */
    private static final String POISON_NOTE = "dev.braid.internal.remote.PoisonTaskNote";

    private static final RemoteProcess PROCESS = new RemoteProcess();

    private final Cluster cluster;
    private final Optional<String> tag;
    private final Optional<Duration> timeout;
    private final Duration grace;
    private final Optional<StartPacer> pacer;
    private final Consumer<String> onMember;
    private final Semaphore fetches = new Semaphore(MAX_FETCHES);
    private final AtomicInteger running = new AtomicInteger();

    private RemoteProcessRunner(
            Cluster cluster, Optional<String> tag, Optional<Duration> timeout, Duration grace,
            Optional<StartPacer> pacer, Consumer<String> onMember) {
        this.cluster = cluster;
        this.tag = tag;
        this.timeout = timeout;
        this.grace = grace;
        this.pacer = pacer;
        this.onMember = onMember;
    }

    /**
     * Connects to a cluster.
     *
     * @param version the Braid version that the members must run
     * @param timeout the timeout for each process, measured by the member from the time the process gets a slot
     * @param grace the time between {@code SIGTERM} and {@code SIGKILL}
     * @param pacer paces the job starts; empty if there is no rate limit
     * @param printError prints a message for the user, such as the loss of a member
     * @param onMember called on each job's thread with the address of the member that ran the job
     * @throws EngineException if the cluster is unreachable or cannot run jobs
     */
    public static RemoteProcessRunner connect(
            ClusterOptions options, String version, Optional<Duration> timeout, Duration grace, Optional<StartPacer> pacer,
            Consumer<String> printError, Consumer<String> onMember) {
        return of(ClusterLoader.provider().connect(options, printError), options.tag(), version, timeout, grace, pacer, onMember);
    }

    /** Returns a runner that owns {@code cluster}. */
    static RemoteProcessRunner of(
            Cluster cluster, Optional<String> tag, String version, Optional<Duration> timeout, Duration grace,
            Optional<StartPacer> pacer, Consumer<String> onMember) {
        try {
            cluster.requireSlots(version, tag);
            RemoteProcessRunner runner = new RemoteProcessRunner(cluster, tag, timeout, grace, pacer, onMember);
            runner.checkAccess();
            return runner;
        } catch (EngineException e) {
            cluster.close();
            throw e;
        }
    }

    /** Sends an empty request, so that if the cluster rejects this caller, the run fails up front instead of once per job. */
    private void checkAccess() {
        try {
            onCluster(FanOut.unlimited()).map(List.of(ProcessCodec.write(ProcessRequest.ACCESS_CHECK)), PROCESS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private RemoteFanOut onCluster(FanOut policy) {
        RemoteFanOut anywhere = policy.on(cluster.engine());
        return tag.map(anywhere::withTag).orElse(anywhere);
    }

    @Override
    public ProcessEnd run(ProcessSpec process, Sink out, Sink err, Listener listener) throws SpawnException, InterruptedException, IOException {
        Call call = callWithFailover(process, listener);
        onMember.accept(call.member);
        listener.onMember(call.member);
        return switch (call.reply) {
            case ProcessReply.Ended ended -> {
                listener.onStart(ended.file(), ended.pid());
                if (ended.end().wasStopped() && !Context.current().isCancelled()) {
                    if (timeout.isEmpty()) {
                        throw new IOException("the member terminated the job");
                    }
                    listener.onTimeout();
                }
                Context.shielded().<@Nullable Object, IOException>call(() -> {
                    fetch(ended, out, err);
                    return null;
                });
                yield ended.end();
            }
            case ProcessReply.Busy() -> throw new AssertionError(call);
            case ProcessReply.Interrupted() ->
                    throw new IOException("the job was abandoned because " + MAX_INTERRUPTIONS + " member shutdowns interrupted it");
            case ProcessReply.NotStarted(int status, String message, boolean isShortage) -> throw isShortage
                    ? SpawnException.shortageElsewhere(message)
                    : SpawnException.elsewhere(status, message);
            case ProcessReply.NotStored(String message) -> throw new IOException(message);
        };
    }

    /** The result of a remote call: the member that handled it, and its reply. */
    private record Call(String member, ProcessReply reply) {

        boolean isBusy() {
            return reply instanceof ProcessReply.Busy;
        }
    }

    /** A reserved slot, and an affinity key that routes the job to the member that holds the slot. */
    private record Reservation(long id, Optional<Integer> affinity) {

        static final Reservation NONE = new Reservation(ProcessRequest.NO_RESERVATION, Optional.empty());
    }

    /** Submits a job, and resubmits it if a member's shutdown interrupts it. */
    private Call callWithFailover(ProcessSpec process, Listener listener) throws InterruptedException, IOException {
        Call call = callUntilAccepted(process, listener);
        for (int count = 1; call.reply instanceof ProcessReply.Interrupted && count < MAX_INTERRUPTIONS; count++) {
            listener.onRequeue();
            try {
                call = callUntilAccepted(process, listener);
            } catch (PoisonJobException e) {
                throw e;
            } catch (IOException e) {
                // The library knows only about the latest submission, so it claims that the job never ran.
                String reason = String.valueOf(e.getMessage()).replace("the job was not run: ", "");
                throw new IOException("the shutdown of member " + call.member + " interrupted the job, and its rerun failed: " + reason, e);
            }
        }
        return call;
    }

    private Call callUntilAccepted(ProcessSpec process, Listener listener) throws InterruptedException, IOException {
        running.incrementAndGet();
        try {
            return pacer.isPresent() ? callPaced(process, listener, pacer.get()) : callWhenFree(process, listener);
        } finally {
            running.decrementAndGet();
        }
    }

    private Call callWhenFree(ProcessSpec process, Listener listener) throws InterruptedException, IOException {
        for (Duration wait = FIRST_SLOT_WAIT; ; wait = nextSlotWait(wait)) {
            Call call = tryRun(process, wait, Reservation.NONE);
            if (!call.isBusy()) {
                return call;
            }
            listener.onRequeue();
        }
    }

    private Call callPaced(ProcessSpec process, Listener listener, StartPacer starts) throws InterruptedException, IOException {
        Reservation reservation = Reservation.NONE;
        long token = starts.awaitToken();
        while (true) {
            listener.onTokenAcquired();
            Call call = tryRun(process, FIRST_SLOT_WAIT, reservation);
            if (!call.isBusy()) {
                return call;
            }
            starts.returnToken(token);
            reservation = reserveSlot(listener);
            token = starts.awaitPriorityToken();
        }
    }

    /** Reserves a slot on any member, waiting until one is free. */
    private Reservation reserveSlot(Listener listener) throws InterruptedException, IOException {
        long id = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        for (Duration wait = FIRST_SLOT_WAIT; ; wait = nextSlotWait(wait)) {
            listener.onRequeue();
            var observer = new CallObserver();
            try {
                var _ = call(ProcessRequest.toReserve(id, wait), Optional.empty(), observer); // returns only if the member is busy
            } catch (SlotReservedException _) {
                return new Reservation(id, keyOwnedBy(observer.member));
            }
        }
    }

    /** Finds an affinity key that routes to {@code member}, because the library cannot address a member directly. */
    private Optional<Integer> keyOwnedBy(String member) {
        Engine engine = cluster.engine();
        try {
            return IntStream.range(0, AFFINITY_KEYS).boxed().filter(key -> engine.groupByOwner(List.of(key)).containsKey(member)).findAny();
        } catch (EngineException _) {
            return Optional.empty(); // no members are left; the next call will report that
        }
    }

    private static Duration nextSlotWait(Duration wait) throws InterruptedException {
        if (Context.current().isCancelled()) {
            throw new InterruptedException();
        }
        return Duration.ofMillis(Math.min(2 * wait.toMillis(), ProcessRequest.MAX_SLOT_WAIT.toMillis()));
    }

    private Call tryRun(ProcessSpec process, Duration slotWait, Reservation reservation) throws InterruptedException, IOException {
        var request =
                new ProcessRequest(process.command(), process.variables(), grace, timeout, slotWait, process.fallback(), reservation.id);
        var observer = new CallObserver();
        ProcessReply reply = call(request, reservation.affinity, observer);
        return new Call(observer.member, reply);
    }

    /** Sends a request and returns the member's reply, even if the current context was cancelled in the meantime. */
    private ProcessReply call(ProcessRequest request, Optional<Integer> affinity, CallObserver observer)
            throws InterruptedException, IOException {
        FanOut policy = FanOut.limit(1).withName(RUN_NAME).keepingLateResults().withGrace(NO_WARNING).withObserver(observer);
        try {
            RemoteFanOut remote = affinity.isEmpty() ? onCluster(policy) : onCluster(policy).withAffinity(_ -> affinity.get());
            return ProcessCodec.readReply(remote.map(List.of(ProcessCodec.write(request)), PROCESS).getFirst());
        } catch (JobFailedException e) {
            return e.reply();
        } catch (MemberBusyException e) {
            return e.reply();
        } catch (EngineException e) {
            String message = TASK_NAME.matcher(String.valueOf(e.getMessage())).replaceAll("the job");
            boolean isPoison = Stream.of(e.getSuppressed()).anyMatch(note -> note.getClass().getName().equals(POISON_NOTE));
            throw isPoison ? new PoisonJobException(message, e) : new IOException(message, e);
        } catch (CancelledException | DeadlineExceededException e) {
            return observer.reply().orElseThrow(InterruptedException::new);
        } catch (InterruptedException e) {
            ProcessReply reply = observer.reply().orElseThrow(() -> e);
            Thread.currentThread().interrupt(); // restore the interrupt for the job's own task
            return reply;
        }
    }

    /** Captures details that a remote call does not return: the member that ran it, and any reply that arrived after cancellation. */
    private static final class CallObserver implements Observer, Observer.OfTask {

        // Written by the task's thread, and read when the call has returned.
        private String member = "";
        private @Nullable Object resultOrException;

        @Override
        public OfRun observe(Run run) {
            return new OfRun() {
                @Override
                public OfTask taskStarted(Task task) {
                    return CallObserver.this;
                }
            };
        }

        @Override
        public void ranAt(String address) {
            member = address;
        }

        @Override
        public void ended(Outcome<?> outcome, Duration elapsed) {
            resultOrException = switch (outcome) {
                case Outcome.Success<?> success -> success.value();
                case Outcome.Failure<?> failure -> failure.exception();
                case Outcome.Cancelled<?> cancelled -> cancelled.thrown().orElse(null);
                default -> null;
            };
        }

        Optional<ProcessReply> reply() {
            return switch (resultOrException) {
                case byte[] bytes -> Optional.of(ProcessCodec.readReply(bytes));
                case JobFailedException failure -> Optional.of(failure.reply());
                case null, default -> Optional.empty();
            };
        }
    }

    private void fetch(ProcessReply.Ended ended, Sink out, Sink err) throws IOException {
        if (ended.isComplete()) {
            accept(ended.out().bytes().toArray(), out);
            accept(ended.err().bytes().toArray(), err);
            return;
        }
        fetches.acquireUninterruptibly();
        try {
            fetch(ended, ended.out(), false, out);
            fetch(ended, ended.err(), true, err);
        } finally {
            fetches.release();
            delete(ended);
        }
    }

    private void fetch(ProcessReply.Ended ended, StreamStart start, boolean isError, Sink sink) throws IOException {
        byte[] piece = start.bytes().toArray();
        accept(piece, sink);
        for (long offset = piece.length; offset < start.size(); offset += piece.length) {
            try {
                piece = cluster.ask(ended.member(), new OutputRequest.Read(ended.output(), isError, offset));
            } catch (IOException e) {
                throw new IOException("its output could not be fetched: " + e.getMessage(), e);
            }
            if (piece.length == 0) {
                throw new IOException("its output could not be fetched: unexpected end of data");
            }
            accept(piece, sink);
        }
    }

    private static void accept(byte[] bytes, Sink sink) throws IOException {
        if (bytes.length > 0) {
            sink.accept(bytes, bytes.length);
        }
    }

    private void delete(ProcessReply.Ended ended) {
        try {
            cluster.ask(ended.member(), new OutputRequest.Delete(ended.output()));
        } catch (IOException e) {
            // the member eventually deletes unread output anyway
        }
    }

    /** Returns the current total number of slots on the eligible members. */
    public int slots() {
        long slots = cluster.members(tag).stream().mapToLong(Cluster.Member::slots).sum();
        return Math.clamp(slots, 0, Integer.MAX_VALUE);
    }

    @Override
    public int runningCount() {
        return running.get();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
