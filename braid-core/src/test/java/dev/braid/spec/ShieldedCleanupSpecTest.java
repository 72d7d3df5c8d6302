package dev.braid.spec;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.Simulation;
import java.time.Instant;
import java.util.concurrent.Flow;
import java.util.stream.Gatherer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Cancellation does not interrupt cleanup code, wherever Braid shields it (P5). */
class ShieldedCleanupSpecTest {

    private static final FanOut INTERRUPTING = FanOut.unlimited().interruptingBlock();

    /** A place in which cleanup code is shielded. */
    interface Place {
        void run(Runnable cleanup) throws Exception;
    }

    static Stream<Named<Place>> places() {
        return Stream.of(
                named("a cancellable shield", cleanup -> Context.shielded().withCancel().run(cleanup::run)),
                named("a shield with a deadline", cleanup -> Context.shielded().withDeadline(Instant.MAX).run(cleanup::run)),
                named("a shield with a propagator", cleanup -> Context.shielded().withPropagator(() -> () -> () -> {}).run(cleanup::run)),
                named("a context that took permits in a shield",
                        cleanup -> Context.shielded().call(() -> Permits.of(1).call(Context::current)).run(cleanup::run)),
                named("a shield in nested scopes",
                        cleanup -> INTERRUPTING.scopeRun(_ -> INTERRUPTING.scopeRun(_ -> Context.shielded().run(cleanup::run)))),
                named("closing a source stream", cleanup -> Pipeline.from(Stream.of(1).onClose(cleanup)).count()),
                named("closing the stream of a pipeline that fails to open", ShieldedCleanupSpecTest::inUnopenedStream),
                named("cancelling a source's subscription", ShieldedCleanupSpecTest::inSubscription),
                named("the finisher of a gatherer that stops early", ShieldedCleanupSpecTest::inFinisher));
    }

    @ParameterizedTest
    @MethodSource("places")
    void P5_cleanup_finishes_although_the_deadline_passes_meanwhile(Place place) {
        Simulation.inFewSchedules(simulation -> {
            Runnable cleanup = () -> simulation.note(simulation.cleanUp() ? "finished" : "interrupted");

            assertThatThrownBy(() -> FanOut.limit(1).withTimeout(ofMillis(500)).run(() -> {
                        place.run(cleanup);
                        Simulation.sleep(1);
                    }))
                    .isInstanceOf(DeadlineExceededException.class);

            assertThat(simulation.notes()).containsExactly("finished at 1");
        });
    }

    private static void inUnopenedStream(Runnable cleanup) throws InterruptedException {
        Pipeline<Integer> consumed = Pipeline.from(Stream.of(1));
        consumed.count();
        consumed.concat(Pipeline.from(Stream.of(2).onClose(cleanup))).count();
    }

    private static void inSubscription(Runnable cleanup) throws InterruptedException {
        Flow.Publisher<Integer> publisher = subscriber -> {
            subscriber.onSubscribe(new Flow.Subscription() {
                @Override
                public void request(long n) {}

                @Override
                public void cancel() {
                    cleanup.run();
                }
            });
            subscriber.onNext(1);
        };
        Pipeline.from(publisher).take(1).count();
    }

    private static void inFinisher(Runnable cleanup) throws InterruptedException {
        Gatherer<Integer, Void, Integer> passing = Gatherer.ofSequential((_, element, out) -> out.push(element), (_, _) -> cleanup.run());
        Pipeline.of(1, 2).gather(passing).take(1).count();
    }
}
