package dev.braid.pipeline.random;

import dev.braid.FanOut;
import dev.braid.channel.Channel;
import dev.braid.channel.ChannelClosedException;
import dev.braid.pipeline.Pipeline;
import dev.braid.pipeline.random.Scenario.Sink;
import dev.braid.test.internal.VirtualTimeHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow.Subscriber;
import java.util.concurrent.Flow.Subscription;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the sink of a random pipeline, and records the elements that the sink receives. */
final class SinkRunner {

    private final VirtualTimeHost host;
    private final RunMonitor monitor;
    private final Sink sink;
    private final List<Integer> received = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();
    private long count = -1;
    private boolean rejected;
    private boolean cancelled;
    private @Nullable String closedWith;

    SinkRunner(VirtualTimeHost host, RunMonitor monitor, Sink sink) {
        this.host = host;
        this.monitor = monitor;
        this.sink = sink;
    }

    List<Integer> received() {
        return received;
    }

    /** Returns whether the test can observe the elements that this sink received before a failure. */
    boolean showsElementsBeforeFailure() {
        return switch (sink.form()) {
            case FOR_EACH, FOR_EACH_ON_CALLER, FOLD, ANY, ALL, INTO, STREAM, PUBLISHER -> true;
            case TO_LIST, FOR_EACH_PARALLEL, COLLECT, REDUCE, REDUCE_PARALLEL, COUNT, FIRST -> false;
        };
    }

    boolean isCountedOnly() {
        return sink.form() == Sink.Form.COUNT;
    }

    /** Returns whether the subscriber has cancelled its subscription, in which case the run may still be finishing. */
    boolean hasCancelled() {
        return cancelled;
    }

    /** Returns the part of the input flow that this sink is expected to receive. */
    Flow expected(Flow in) {
        return switch (sink.form()) {
            case TO_LIST, FOR_EACH_PARALLEL, COLLECT, REDUCE, REDUCE_PARALLEL, COUNT, INTO -> in;
            case FOR_EACH, FOR_EACH_ON_CALLER, FOLD -> ReferenceModel.consumed(in, sink.fn());
            case FIRST -> ReferenceModel.taking(in, 1);
            case ANY, ALL -> ReferenceModel.tested(in, sink.fn());
            case STREAM, PUBLISHER -> sink.n() == Integer.MAX_VALUE ? in : ReferenceModel.taking(in, sink.n());
        };
    }

    private void receive(Element element) {
        received.add(element.value());
    }

    void run(Pipeline<Element> pipeline) throws Exception {
        Fn fn = sink.fn();
        switch (sink.form()) {
            case TO_LIST -> pipeline.toList().forEach(this::receive);
            case COLLECT -> pipeline.collect(Collectors.toList()).forEach(this::receive);
            case FOR_EACH -> pipeline.forEach(element -> {
                monitor.call(fn, element.copy());
                receive(element);
            });
            case FOR_EACH_PARALLEL -> pipeline.forEach(FanOut.limit(1), this::receive); // one at a time, to keep the order
            case FOR_EACH_ON_CALLER -> pipeline.forEachOnCaller(element -> {
                monitor.call(fn, element.copy());
                receive(element);
            });
            case FOLD -> pipeline.fold(0, (size, element) -> {
                monitor.call(fn, element.copy());
                receive(element);
                return size + 1;
            });
            case REDUCE -> pipeline.map(Element::toString).reduce((one, other) -> one + "," + other).ifPresent(this::parse);
            case REDUCE_PARALLEL -> pipeline.map(Element::toString)
                    .reduce(FanOut.limit(3), (one, other) -> one + "," + other)
                    .ifPresent(this::parse);
            case COUNT -> count = pipeline.count();
            case FIRST -> pipeline.first().ifPresent(this::receive);
            case ANY -> checkResult(pipeline.any(element -> !isAccepted(element)), true);
            case ALL -> checkResult(pipeline.all(this::isAccepted), false);
            case INTO -> into(pipeline);
            case STREAM -> stream(pipeline);
            case PUBLISHER -> subscribe(pipeline);
        }
    }

    private void parse(String text) {
        for (String value : List.of(text.split(",", -1))) {
            received.add(Integer.valueOf(value));
        }
    }

    private boolean isAccepted(Element element) throws Exception {
        monitor.call(sink.fn(), element.copy());
        if (sink.fn().acceptsMost(element.value())) {
            receive(element);
            return true;
        }
        rejected = true;
        return false;
    }

    private void checkResult(boolean result, boolean ifRejected) {
        if (result != (rejected == ifRejected)) {
            faults.add("the sink answers " + result + " of " + received);
        }
    }

    private void into(Pipeline<Element> pipeline) throws InterruptedException {
        Channel<Element> channel = Channel.buffered(2);
        CountDownLatch drained = new CountDownLatch(1);
        host.threads("drain").newThread(() -> {
            try {
                for (Optional<Element> next = channel.receiveOrEmpty(); next.isPresent(); next = channel.receiveOrEmpty()) {
                    receive(next.orElseThrow());
                    host.sleep(Duration.ofMillis(sink.fn().millis(received.size())));
                }
            } catch (ChannelClosedException closed) {
                closedWith = RunMonitor.tag(closed.getCause());
            } catch (InterruptedException e) {
                faults.add("another thread is interrupted");
            }
            drained.countDown();
        }).start();
        pipeline.into(channel);
    }

    private void stream(Pipeline<Element> pipeline) {
        try (Stream<Element> stream = pipeline.stream()) {
            var elements = stream.iterator();
            for (int i = 0; i < sink.n() && elements.hasNext(); i++) {
                receive(elements.next());
                host.sleepUninterruptibly(Duration.ofMillis(sink.fn().millis(i)));
            }
        }
    }

    private void subscribe(Pipeline<Element> pipeline) throws Exception {
        CountDownLatch done = new CountDownLatch(1);
        Throwable[] error = new Throwable[1];
        pipeline.publisher().subscribe(new Subscriber<>() {

            private @Nullable Subscription subscription;
            private boolean ended;

            @Override
            public void onSubscribe(Subscription to) {
                subscription = to;
                cancelIfEnough();
                if (!ended) {
                    to.request(2);
                }
            }

            private void cancelIfEnough() {
                Subscription to = subscription;
                if (to != null && received.size() >= sink.n()) {
                    to.cancel();
                    ended = true;
                    cancelled = true;
                    done.countDown();
                }
            }

            @Override
            public void onNext(Element element) {
                Subscription to = subscription;
                if (ended || to == null) {
                    faults.add("onNext after the end");
                    return;
                }
                receive(element);
                host.sleepUninterruptibly(Duration.ofMillis(sink.fn().millis(received.size())));
                cancelIfEnough();
                if (!ended && received.size() % 2 == 0) {
                    to.request(2);
                }
            }

            @Override
            public void onError(Throwable throwable) {
                error[0] = throwable;
                onComplete();
            }

            @Override
            public void onComplete() {
                if (ended) {
                    faults.add("a second end, or one after the cancel");
                }
                ended = true;
                done.countDown();
            }
        });
        done.await();
        if (error[0] instanceof Exception e) {
            throw e;
        } else if (error[0] != null) {
            throw new AssertionError(error[0]);
        }
    }

    /** Returns a description of any violation other than a mismatch in the received elements. */
    Optional<String> fault(Flow flow, @Nullable Throwable thrown) {
        if (!faults.isEmpty()) {
            return Optional.of(faults.toString());
        }
        int all = flow.values();
        if (isCountedOnly()
                && thrown == null
                && flow.known()
                && (count > all || (flow.beforeEnd() == Flow.Amount.ALL && count != all) || count < flow.minimum())) {
            return Optional.of("the sink counts " + count + " of " + flow);
        }
        String tag = RunMonitor.tag(thrown);
        return sink.form() == Sink.Form.INTO && !java.util.Objects.equals(tag, closedWith)
                ? Optional.of("the channel is closed with " + closedWith + " and not with " + tag)
                : Optional.empty();
    }
}
