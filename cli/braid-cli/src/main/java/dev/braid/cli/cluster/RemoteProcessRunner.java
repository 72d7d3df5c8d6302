package dev.braid.cli.cluster;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.EngineException;
import dev.braid.FanOut;
import dev.braid.TaskTimeoutException;
import dev.braid.cli.cluster.ProcessReply.StreamStart;
import dev.braid.cli.process.ProcessSpec;
import dev.braid.cli.process.Sink;
import dev.braid.cli.process.SpawnException;
import dev.braid.cli.task.ProcessRunner;
import dev.braid.engine.RemoteFanOut;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs processes at the members of a cluster. The output of a process arrives when it has ended. */
public final class RemoteProcessRunner implements ProcessRunner {

    /** How many outputs are fetched at a time, which bounds the memory that they take. */
    private static final int MAX_FETCHES = 16;

    /** The library's own time-out for silent members comes first. */
    private static final Duration NO_WARNING = Duration.ofDays(10_000);

    private static final RemoteProcess PROCESS = new RemoteProcess();

    private final Cluster cluster;
    private final Optional<String> tag;
    private final int slots;
    private final Duration grace;
    private final Consumer<String> onMember;
    private final Semaphore fetches = new Semaphore(MAX_FETCHES);
    private final AtomicInteger running = new AtomicInteger();

    private RemoteProcessRunner(Cluster cluster, Optional<String> tag, int slots, Duration grace, Consumer<String> onMember) {
        this.cluster = cluster;
        this.tag = tag;
        this.slots = slots;
        this.grace = grace;
        this.onMember = onMember;
    }

    /**
     * Connects to a cluster.
     *
     * @param version of Braid that the members must have
     * @param grace how long processes may take to end before they are killed
     * @param printError prints a message for the user, such as the loss of a member
     * @param onMember receives the address of the member that has run a process, on the thread of its task
     * @throws EngineException if the cluster cannot run processes; the message says why
     */
    public static RemoteProcessRunner connect(
            ClusterOptions options, String version, Duration grace, Consumer<String> printError, Consumer<String> onMember) {
        return of(ClusterLoader.provider().connect(options.addresses(), printError), options.tag(), version, grace, onMember);
    }

    /** Returns a runner that owns {@code cluster}. */
    static RemoteProcessRunner of(Cluster cluster, Optional<String> tag, String version, Duration grace, Consumer<String> onMember) {
        try {
            RemoteProcessRunner runner = new RemoteProcessRunner(cluster, tag, cluster.requireSlots(version, tag), grace, onMember);
            runner.warmUp();
            return runner;
        } catch (EngineException e) {
            cluster.close();
            throw e;
        }
    }

    /** Sends an empty request to each member. The first calls take long, and must not use up the time-outs of lines. */
    private void warmUp() {
        byte[] request = ProcessCodec.write(new ProcessRequest(List.of(), Map.of(), grace));
        try {
            onCluster(FanOut.unlimited()).map(Collections.nCopies(cluster.members().size(), request), PROCESS);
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
        running.incrementAndGet();
        ProcessReply reply;
        try {
            byte[] request = ProcessCodec.write(new ProcessRequest(process.command(), process.variables(), grace));
            for (reply = call(request); reply instanceof ProcessReply.Busy; reply = call(request)) {
                if (Context.current().isCancelled()) {
                    throw new InterruptedException();
                }
            }
        } finally {
            running.decrementAndGet();
        }
        return switch (reply) {
            case ProcessReply.Ended ended -> {
                onMember.accept(ended.member());
                listener.onStart(ended.file(), ended.pid());
                if (ended.end().wasStopped() && !Context.current().isCancelled()) {
                    throw new IOException("the member " + ended.member() + " has ended it");
                }
                Context.shielded().<@Nullable Object, IOException>call(() -> {
                    fetch(ended, out, err);
                    return null;
                });
                yield ended.end();
            }
            case ProcessReply.Busy() -> throw new AssertionError(reply);
            case ProcessReply.NotStarted(int exitStatus, String message) -> throw SpawnException.elsewhere(exitStatus, message);
            case ProcessReply.NotStored(String message) -> throw new IOException(message);
        };
    }

    /** Returns the reply of the member that has run the process, also if the current context was cancelled meanwhile. */
    private ProcessReply call(byte[] request) throws InterruptedException, IOException {
        AtomicReference<byte @Nullable []> late = new AtomicReference<>();
        try {
            FanOut policy = FanOut.limit(1).withGrace(NO_WARNING).handlingDiscarded(byte[].class, late::set);
            return ProcessCodec.readReply(onCluster(policy).map(List.of(request), PROCESS).getFirst());
        } catch (EngineException e) {
            throw new IOException("it " + String.valueOf(e.getMessage()).replaceFirst("^\\S+ ", ""), e); // without the name of the task
        } catch (CancelledException | DeadlineExceededException | TaskTimeoutException | InterruptedException e) {
            byte[] reply = late.get();
            if (reply == null) {
                throw e instanceof InterruptedException interrupt ? interrupt : new InterruptedException();
            }
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt(); // the line's task still has to notice it
            }
            return ProcessCodec.readReply(reply);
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
                throw new IOException("its output could not be fetched from " + ended.member() + ": " + e.getMessage(), e);
            }
            if (piece.length == 0) {
                throw new IOException("its output could not be fetched from " + ended.member() + ": the rest is missing");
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
            // the member deletes it by itself
        }
    }

    /** More lines than slots would only wait at the members, while their time-outs pass. */
    @Override
    public int limitJobs(int wanted) {
        return wanted == 0 ? slots : Math.min(wanted, slots);
    }

    @Override
    public int runningCount() {
        return running.get();
    }

    @Override
    public Duration grace() {
        return grace;
    }

    @Override
    public void close() {
        cluster.close();
    }
}
