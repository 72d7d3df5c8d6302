package dev.braid.test.drain;

import static dev.braid.test.drain.Batch.after;
import static dev.braid.test.drain.Batch.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Outcome;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Runs a call of a random form until it has drained, and checks that every element that it took is finished or handed back. */
final class DrainedCall {

    private static final int SIZE = 12;

    enum Form { FOR_EACH, MAP, OUTCOMES, STREAM, SCOPE }

    enum Input { LIST, ITERATOR, ITERATOR_WITH_HANDLER }

    private final RandomGenerator random;
    private final Attempts attempts;
    private final Form form;
    private final Input input;

    /** The element whose failure drains the call, or -1 if a request does. */
    private final int failing;

    private final IOException failure = new IOException("quota exceeded");
    private final List<Integer> taken = new CopyOnWriteArrayList<>();
    private final List<Object> unstarted = new CopyOnWriteArrayList<>();
    private final List<Integer> received = new CopyOnWriteArrayList<>();
    private final Set<Integer> started = ConcurrentHashMap.newKeySet();
    private final Set<Integer> finished = ConcurrentHashMap.newKeySet();

    DrainedCall(Attempts attempts, RandomGenerator random) {
        this.random = random;
        this.attempts = attempts;
        this.form = Form.values()[random.nextInt(Form.values().length)];
        this.input = form == Form.SCOPE ? Input.LIST : Input.values()[random.nextInt(Input.values().length)];
        this.failing = random.nextInt(3) == 0 ? random.nextInt(SIZE) : -1;
    }

    void runAndCheck() throws InterruptedException {
        CancellableContext context = Context.current().withCancel();
        int drainAt = random.nextInt(60);
        if (failing < 0) {
            after(ofMillis(drainAt), context::drain);
        }
        if (random.nextInt(3) == 0) {
            after(ofMillis(drainAt + (random.nextBoolean() ? 0 : random.nextInt(20))), context::cancel);
        }
        Throwable thrown = catchThrowable(() -> context.run(this::run));
        boolean isCancelled = context.isCancelled();
        attempts.checkPermits();
        Context.sleep(ofSeconds(1)); // lets the threads outside the call finish
        if (thrown != null) {
            assertThat(Stream.iterate(thrown, cause -> cause != null, Throwable::getCause))
                    .anyMatch(cause -> cause == failure || cause instanceof CancelledException);
            unstarted.addAll(FanOut.unstarted(thrown));
        }
        assertThat(Stream.concat(started.stream(), unstarted.stream())).as("started or handed back")
                .containsExactlyInAnyOrderElementsOf(taken);
        if (!isCancelled) {
            assertThat(started).as("started, and so finished").allMatch(id -> id == failing || finished.contains(id));
            if (form == Form.OUTCOMES || (form == Form.STREAM && failing < 0)) {
                assertThat(received).as("received").containsExactlyInAnyOrderElementsOf(finished);
            }
        }
    }

    private void run() throws Exception {
        FanOut base = attempts.addTo(failing < 0 ? FanOut.limit(4) : FanOut.limit(4).drainingOnFailure());
        FanOut policy = input == Input.ITERATOR ? base : base.handlingUnstarted(Integer.class, unstarted::add);
        List<Integer> list = numbers(SIZE);
        Iterator<Integer> iterator = list.stream().peek(taken::add).iterator();
        boolean isList = input == Input.LIST;
        if (isList && form != Form.SCOPE) {
            taken.addAll(list);
        }
        switch (form) {
            case FOR_EACH -> {
                if (isList) {
                    policy.forEach(list, this::work);
                } else {
                    policy.forEach(iterator, this::work);
                }
            }
            case MAP -> received.addAll(isList ? policy.map(list, this::work) : policy.map(iterator, this::work));
            case OUTCOMES -> receive(isList ? policy.outcomes(list, this::work) : policy.outcomes(iterator, this::work));
            case STREAM -> {
                try (Stream<Integer> results = isList ? policy.stream(list, this::work) : policy.stream(iterator, this::work)) {
                    results.forEach(received::add);
                }
            }
            case SCOPE -> policy.<IOException>scopeRun(scope -> iterator.forEachRemaining(id -> scope.forkRun(id, this::work)));
        }
    }

    private void receive(List<Outcome<Integer>> outcomes) {
        for (Outcome<Integer> outcome : outcomes) {
            if (outcome instanceof Outcome.Success<Integer>(Integer id, _)) {
                received.add(id);
            }
        }
        outcomes.stream()
                .flatMap(outcome -> outcome instanceof Outcome.Cancelled<Integer> cancelled ? Stream.of(cancelled.cause()) : Stream.empty())
                .flatMap(cause -> FanOut.unstarted(cause).stream())
                .distinct()
                .forEach(unstarted::add);
    }

    private int work(int id) throws IOException, InterruptedException {
        started.add(id);
        Context.sleep(ofMillis(random.nextInt(20)));
        if (id == failing) {
            throw failure;
        }
        attempts.failSometimes(id);
        finished.add(id);
        return id;
    }

    @Override
    public String toString() {
        return "DrainedCall[form=" + form + ", input=" + input + ", failing=" + failing + "]";
    }
}
