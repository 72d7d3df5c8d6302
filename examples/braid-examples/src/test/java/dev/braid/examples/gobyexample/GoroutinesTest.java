package dev.braid.examples.gobyexample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class GoroutinesTest {

    private static final List<String> BIRDS = List.of("wren", "tit", "lark", "finch");

    /** One of the example's alternative implementations. */
    @FunctionalInterface
    interface Version {
        void sing(List<String> birds, Consumer<String> sing) throws InterruptedException;
    }

    static Stream<Version> versions() {
        return Stream.of(Goroutines::byThread, Goroutines::byFanOut);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void all_tasks_run_concurrently(Version version) throws InterruptedException {
        TaskBarrier barrier = new TaskBarrier(BIRDS.size());
        Queue<String> sang = new ConcurrentLinkedQueue<>();

        version.sing(BIRDS, bird -> sang.add(barrier.pass(bird)));

        assertThat(sang).containsExactlyInAnyOrderElementsOf(BIRDS);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void the_call_blocks_until_all_tasks_have_finished(Version version) throws Exception {
        var begun = new CountDownLatch(1);
        var end = new CountDownLatch(1);
        BackgroundCall<Boolean> all = BackgroundCall.startRun(() -> version.sing(BIRDS, bird -> {
            if (bird.equals("lark")) {
                begun.countDown();
                await(end);
            }
        }));

        begun.await();
        all.awaitWaiting();
        assertThat(all.isDone()).isFalse();

        end.countDown();
        all.join();
    }

    @Test
    void an_exception_in_a_plain_thread_does_not_propagate_to_the_caller() throws InterruptedException {
        Queue<Throwable> unheard = new ConcurrentLinkedQueue<>();
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        Thread.setDefaultUncaughtExceptionHandler((_, thrown) -> unheard.add(thrown));
        try {
            Goroutines.byThread(BIRDS, GoroutinesTest::hoarse);
        } finally {
            Thread.setDefaultUncaughtExceptionHandler(before);
        }

        assertThat(unheard).hasSize(BIRDS.size());
    }

    @Test
    void an_exception_in_a_fan_out_propagates_to_the_caller() {
        assertThatThrownBy(() -> Goroutines.byFanOut(BIRDS, GoroutinesTest::hoarse)).hasMessageEndingWith(" is hoarse");
    }

    private static void hoarse(String bird) {
        throw new IllegalStateException(bird + " is hoarse");
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
