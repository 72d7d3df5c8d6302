package dev.braid.benchmarks.channel;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** Transfers elements through pipes, with one thread for each sender, stage and receiver. */
public final class ThreadTransport<P extends Pipe> implements Transport {

    private final PipeFactory<P> pipes;
    private final ThreadFactory threads;
    private final Duration idleTimeout;
    private final Loops loops = Loops.copy();

    /** Creates a transport whose transfers fail if no thread finishes within {@code idleTimeout}. */
    ThreadTransport(PipeFactory<P> pipes, ThreadFactory threads, Duration idleTimeout) {
        this.pipes = pipes;
        this.threads = threads;
        this.idleTimeout = idleTimeout;
    }

    /** Returns a transport on virtual threads. */
    public static <P extends Pipe> Transport virtual(PipeFactory<P> pipes) {
        return new ThreadTransport<>(pipes, Thread.ofVirtual().factory(), Duration.ofMinutes(2));
    }

    /** Returns a transport on platform threads. */
    public static <P extends Pipe> Transport platform(PipeFactory<P> pipes) {
        return new ThreadTransport<>(pipes, Thread.ofPlatform().factory(), Duration.ofMinutes(2));
    }

    @Override
    public String name() {
        return pipes.name();
    }

    @Override
    public long transfer(Topology topology) throws Exception {
        return runAll(
                switch (topology) {
                    case Topology.ManyToMany manyToMany -> manyToMany(manyToMany);
                    case Topology.TwoWaySelect select -> select(select);
                    case Topology.Chain chain -> chain(chain);
                });
    }

    private List<Callable<Long>> manyToMany(Topology.ManyToMany topology) {
        P pipe = pipes.newPipe(topology.capacity());
        List<Callable<Long>> tasks = new ArrayList<>();
        for (int sender = 0; sender < topology.senders(); sender++) {
            tasks.add(() -> loops.send(pipe, topology.elements() / topology.senders()));
        }
        for (int receiver = 0; receiver < topology.receivers(); receiver++) {
            tasks.add(() -> loops.receive(pipe, topology.elements() / topology.receivers()));
        }
        return tasks;
    }

    private List<Callable<Long>> select(Topology.TwoWaySelect topology) {
        P one = pipes.newPipe(topology.capacity());
        P other = pipes.newPipe(topology.capacity());
        PipeFactory.Receiver receiver = pipes.select(one, other);
        return List.of(
                () -> loops.send(one, topology.elements() / 2),
                () -> loops.send(other, topology.elements() / 2),
                () -> loops.receive(receiver, topology.elements()));
    }

    private List<Callable<Long>> chain(Topology.Chain topology) {
        List<Callable<Long>> tasks = new ArrayList<>();
        P first = pipes.newPipe(topology.capacity());
        tasks.add(() -> loops.send(first, topology.elements()));
        P last = first;
        for (int stage = 0; stage < topology.stages(); stage++) {
            P from = last;
            P to = pipes.newPipe(topology.capacity());
            tasks.add(() -> loops.forward(from, to, topology.elements()));
            last = to;
        }
        P end = last;
        tasks.add(() -> loops.receive(end, topology.elements()));
        return tasks;
    }

    /**
     * Runs all tasks concurrently and returns the sum of their results. If a task fails, or none finishes within the idle timeout, the
     * remaining tasks are interrupted.
     */
    private long runAll(List<Callable<Long>> tasks) throws Exception {
        long sum = 0;
        try (ExecutorService executor = Executors.newThreadPerTaskExecutor(threads)) {
            CompletionService<Long> running = new ExecutorCompletionService<>(executor);
            tasks.forEach(running::submit);
            try {
                for (int ended = 0; ended < tasks.size(); ended++) {
                    Future<Long> task = running.poll(idleTimeout.toMillis(), TimeUnit.MILLISECONDS);
                    if (task == null) {
                        throw new IllegalStateException(
                                "%s: %d of %d threads still wait".formatted(name(), tasks.size() - ended, tasks.size()));
                    }
                    sum += task.get();
                }
            } finally {
                executor.shutdownNow();
            }
        }
        return sum;
    }
}
