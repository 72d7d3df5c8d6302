package dev.braid.pipeline.ownership;

import static dev.braid.pipeline.ownership.Ledger.USED;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.channel.Channel;
import dev.braid.channel.ChannelClosedException;
import dev.braid.pipeline.Pipeline;
import dev.braid.pipeline.ownership.LedgerPipeline.Injected;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.stream.Stream;

/**
 * One way to use a sink. Each result that the sink's function or caller receives is recorded in the ledger.
 *
 * @param name starts with the name of the sink's method
 */
record SinkShape(String name, Call call) {

    interface Call {
        void run(LedgerPipeline line, Pipeline<Object> pipeline) throws Exception;
    }

    private static final FanOut TWO = FanOut.limit(2);

    static final SinkShape FOR_EACH = new SinkShape("forEach", (line, in) -> in.forEach(line::receive));

    static List<SinkShape> all() {
        return List.of(
                FOR_EACH,
                new SinkShape("forEachOnCaller", (line, in) -> in.forEachOnCaller(line::receive)),
                new SinkShape("forEachOnCaller that throws", (line, in) -> in.forEachOnCaller(each -> storeOrThrow(line, each))),
                new SinkShape("forEach in parallel", (line, in) -> in.forEach(withHandler(line), each -> store(line, each))),
                new SinkShape("forEach in parallel that throws", (line, in) -> in.forEach(TWO, each -> storeOrThrow(line, each))),
                new SinkShape("forEach in parallel with a hedge and retries, tolerating", (line, in) -> in.forEach(
                        withHandler(line).withHedge(Duration.ofMillis(1)).withRetry(Retry.times(1)).toleratingAll(),
                        each -> storeOrThrow(line, each))),
                new SinkShape("toList", (line, in) -> line.receive(in.toList())),
                new SinkShape("first", (line, in) -> in.first().ifPresent(line::receive)),
                new SinkShape("count", (line, in) -> in.peek(each -> line.ledger().count(line.table(), each)).count()),
                new SinkShape("collect", (line, in) -> in.collect(line.receiving())),
                new SinkShape("fold", (line, in) -> in.<Object>fold(USED, (_, each) -> line.receive(each))),
                new SinkShape("reduce", (line, in) -> in.reduce((a, b) -> line.receive(List.of(a, b))).ifPresent(line::receive)),
                new SinkShape("reduce in parallel", (line, in) -> reduce(line, in, FanOut.limit(2), false)),
                new SinkShape("reduce in parallel, tolerating", (line, in) -> reduce(line, in, FanOut.limit(2).toleratingAll(), true)),
                new SinkShape("any", (line, in) -> in.any(each -> line.receive(each).equals(USED) && line.sometimes())),
                new SinkShape("all", (line, in) -> in.all(each -> line.receive(each).equals(USED))),
                new SinkShape("writeTo", (line, in) -> in.writeTo(OutputStream.nullOutputStream(), each -> {
                    line.receive(each);
                    return new byte[1];
                })),
                new SinkShape("into a channel that is closed early", SinkShape::into),
                new SinkShape("stream", (line, in) -> read(line, in.stream(), Long.MAX_VALUE)),
                new SinkShape("stream that is closed early", (line, in) -> read(line, in.stream(), 2)),
                new SinkShape("publisher", SinkShape::subscribe));
    }

    private static FanOut withHandler(LedgerPipeline line) {
        return TWO.handlingDiscarded(Object.class, line.ledger()::discardInSink);
    }

    private static void store(LedgerPipeline line, Object element) throws InterruptedException {
        line.receive(element);
        line.work();
    }

    private static void storeOrThrow(LedgerPipeline line, Object element) throws InterruptedException {
        store(line, element);
        if (line.sometimes()) {
            throw new Injected("cannot store");
        }
    }

    private static void reduce(LedgerPipeline line, Pipeline<Object> in, FanOut policy, boolean throwsSometimes)
            throws InterruptedException {
        Optional<Object> result = in.reduce(policy, (a, b) -> {
            line.receive(List.of(a, b));
            line.work();
            if (throwsSometimes && !a.equals(USED) && !b.equals(USED) && line.sometimes()) {
                throw new Injected("cannot combine");
            }
            return USED;
        });
        result.ifPresent(line::receive);
    }

    private static void into(LedgerPipeline line, Pipeline<Object> in) throws Exception {
        Channel<Object> channel = Channel.rendezvous();
        FanOut.unlimited().withoutInterrupts().scopeRun((Scope<Exception> scope) -> {
            scope.forkRun(() -> {
                try {
                    in.into(channel);
                } catch (ChannelClosedException expected) {
                    // the receiver closed the channel
                }
            });
            try {
                channel.receiveOrEmpty().ifPresent(line::receive);
            } catch (ChannelClosedException expected) {
                // the pipeline failed and closed the channel; the scope throws that failure
            } finally {
                channel.close();
            }
        });
    }

    private static void read(LedgerPipeline line, Stream<Object> results, long count) {
        try (results) {
            results.limit(count).forEach(line::receive);
        }
    }

    /** Requests two elements, and cancels the subscription when the pipeline has had time to prefetch a third. */
    private static void subscribe(LedgerPipeline line, Pipeline<Object> in) throws InterruptedException {
        var subscribed = new ArrayList<Flow.Subscription>();
        in.publisher().subscribe(new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                subscribed.add(subscription);
                subscription.request(2);
            }

            @Override
            public void onNext(Object element) {
                line.receive(element);
            }

            @Override
            public void onError(Throwable failure) {}

            @Override
            public void onComplete() {}
        });
        Context.shielded().run(() -> {
            Context.sleep(Duration.ofMinutes(1));
            subscribed.forEach(Flow.Subscription::cancel);
            Context.sleep(Duration.ofMinutes(1));
        });
    }

    /** Returns whether the sink reads every element, and throws only what the pipeline throws. */
    boolean readsAll() {
        return !name.matches("first|any|all|publisher|.*(throws|tolerating|early)");
    }

    String method() {
        return name.split(" ", 2)[0];
    }

    @Override
    public String toString() {
        return name;
    }
}
