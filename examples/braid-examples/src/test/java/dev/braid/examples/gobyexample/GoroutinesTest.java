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

    /** A version of the example. */
    @FunctionalInterface
    interface Version {
        void sing(List<String> birds, Consumer<String> sing) throws InterruptedException;
    }

    static Stream<Version> versions() {
        return Stream.of(Goroutines::byThread, Goroutines::byFanOut);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void all_sing_at_once(Version version) throws InterruptedException {
        TaskBarrier barrier = new TaskBarrier(BIRDS.size());
        Queue<String> sang = new ConcurrentLinkedQueue<>();

        version.sing(BIRDS, bird -> sang.add(barrier.pass(bird)));

        assertThat(sang).containsExactlyInAnyOrderElementsOf(BIRDS);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void the_call_returns_only_after_the_last_task(Version version) throws Exception {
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
        assertThat(all.isOver()).isFalse();

        end.countDown();
        all.end();
    }

    @Test
    void exceptions_of_threads_do_not_reach_the_caller() throws InterruptedException {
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
    void exceptions_of_a_fan_out_reach_the_caller() {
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
