package dev.braid.property;

import dev.braid.FanOut;
import dev.braid.TaskFunction;
import dev.braid.property.Tree.Run;
import dev.braid.property.Tree.Source.Kind;
import dev.braid.support.FormCaller;
import dev.braid.test.internal.VirtualTimeHost;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Collector;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Executes a {@link Run} with a source, a collector and a stream reader that report their events to the run's {@link Call}. */
final class RunDriver {

    private final VirtualTimeHost host;
    private final Call call;
    private final Run run;
    private final StepRunner steps;
    private final TaskFunction<Integer, @Nullable Integer, Exception> function;

    /** The number of times the input stream was closed. */
    private int timesClosed;

    RunDriver(VirtualTimeHost host, Call call, StepRunner steps) {
        this.host = host;
        this.call = call;
        this.run = call.run();
        this.steps = steps;
        this.function = task -> steps.runTask(call, task);
    }

    @Nullable Object run(FanOut policy) throws Exception {
        if (run.form() == Tree.Form.SCOPE) {
            return new ScopeBlock(host, call, steps).run(policy);
        }
        // A stream's caller waits only while it reads or closes the stream.
        if (run.form() != Tree.Form.STREAM) {
            call.setWaiting(true);
        }
        if (run.form() == Tree.Form.CALL) {
            return policy.call(() -> function.apply(0));
        }
        var form = FormCaller.Form.valueOf(run.form().name());
        var caller = new FormCaller<@Nullable Integer>(policy, function, run.resultsWanted(), collector(), this::read);
        return switch (run.source().kind()) {
            case COLLECTION -> caller.call(form, tasks());
            case ITERATOR -> caller.call(form, iterator());
            case STREAM -> caller.call(form, stream());
        };
    }

    /** Reads the requested number of results, letting other threads run after each read, and then closes the stream. */
    private List<@Nullable Integer> read(Stream<@Nullable Integer> results) {
        List<@Nullable Integer> read = new ArrayList<>();
        try (results) {
            Iterator<@Nullable Integer> reader = results.iterator();
            while (read.size() < run.resultsWanted()) {
                call.setWaiting(true);
                boolean more = reader.hasNext();
                call.setWaiting(false);
                if (!more) {
                    return read;
                }
                call.recordDelivery();
                read.add(reader.next());
                host.mayYield();
            }
            call.recordPossibleCancel(); // closing the stream cancels the run
            call.setWaiting(true);
        }
        return read;
    }

    private Collector<@Nullable Integer, ?, List<@Nullable Integer>> collector() {
        boolean[] inside = new boolean[1];
        return Collector.of(
                ArrayList::new,
                (list, result) -> {
                    call.require(!inside[0], "P7 a collector is used by one thread at a time");
                    inside[0] = true;
                    host.mayYield();
                    list.add(result);
                    inside[0] = false;
                    call.recordDelivery();
                },
                (a, b) -> {
                    throw new AssertionError("the combiner must not be called");
                });
    }

    // Sources

    private List<Integer> tasks() {
        return IntStream.range(0, run.tasks().size()).boxed().toList();
    }

    private Iterator<Integer> iterator() {
        return new TaskIterator(host, call);
    }

    private Stream<Integer> stream() {
        Spliterator<Integer> tasks = Spliterators.spliteratorUnknownSize(iterator(), 0);
        return StreamSupport.stream(tasks, false).onClose(() -> timesClosed++);
    }

    /** Checks, after the call, that the stream of tasks was closed. */
    void check() {
        boolean fromStream = run.source().kind() == Kind.STREAM && run.form() != Tree.Form.SCOPE;
        call.require(!fromStream || timesClosed == 1 || call.mustBeRejected(), "a stream of tasks is closed once", timesClosed);
    }
}
