package dev.braid.internal.run;

import static dev.braid.support.Blocking.awaitOrFail;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.support.ManualHost;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how the location of a blocked task is described. */
class StackFramesTest {

    private static final StackTraceElement SLEEP = frame("java.lang.Thread", "sleep");
    private static final StackTraceElement PERFORM = frame("dev.braid.internal.run.TaskRunner", "perform");
    private static final StackTraceElement INITIALIZER = frame("com.acme.Prices", "<clinit>");

    private static StackTraceElement frame(String type, String method) {
        return new StackTraceElement(null, type.startsWith("java.") ? "java.base" : null, null, type, method, null, 0);
    }

    private static StackTraceElement[] stack(StackTraceElement... frames) {
        return frames;
    }

    @Test
    void the_location_shows_the_blocking_method_and_the_user_method_that_called_it() {
        StackTraceElement[] sleeping =
                stack(frame("java.lang.VirtualThread", "parkNanos"), SLEEP, frame("com.acme.Page", "parse"), PERFORM);

        assertThat(StackFrames.place(sleeping, Stream.of())).isEqualTo(", in java.lang.Thread.sleep, called by com.acme.Page.parse");
        assertThat(StackFrames.place(stack(), Stream.of())).isEmpty();
    }

    @Test
    void a_blocking_public_Braid_method_is_not_mistaken_for_user_code() {
        StackTraceElement[] sleeping =
                stack(frame("dev.braid.internal.context.Waiter", "await"), frame("dev.braid.Context", "sleep"), frame("com.acme.Page", "parse"));

        assertThat(StackFrames.place(sleeping, Stream.of())).isEqualTo(", in dev.braid.Context.sleep, called by com.acme.Page.parse");
    }

    @Test
    void a_source_that_is_blocked_reading_a_file_is_not_mistaken_for_an_idle_stage() {
        StackTraceElement[] reading = stack(
                frame("sun.nio.ch.FileChannelImpl", "read"),
                frame("sun.nio.ch.ChannelInputStream", "read"),
                frame("dev.braid.pipeline.internal.source.LineReader", "fill"),
                PERFORM);
        StackTraceElement[] idle = stack(frame("java.util.concurrent.locks.LockSupport", "park"), PERFORM);

        assertThat(StackFrames.placeOutsideBraid(reading, List.of())).isEqualTo(", in sun.nio.ch.ChannelInputStream.read");
        assertThat(StackFrames.placeOutsideBraid(idle, List.of())).isEmpty();
    }

    /** The function is a lambda declared in a class whose static initializer starts the run, so all tasks wait forever. */
    @Test
    void P5_the_location_of_a_task_blocked_by_a_static_initializer_names_that_initializer() {
        StackTraceElement[] caller =
                stack(frame("java.util.concurrent.locks.LockSupport", "park"), frame("dev.braid.TaskForms", "map"), INITIALIZER);

        assertThat(StackFrames.place(stack(PERFORM), Stream.<StackTraceElement[]>of(caller)))
                .isEqualTo(", waiting for com.acme.Prices.<clinit>");
        assertThat(StackFrames.place(stack(SLEEP, PERFORM), Stream.<StackTraceElement[]>of(caller)))
                .isEqualTo(", in java.lang.Thread.sleep");
    }

    private static final CountDownLatch INITIALIZING = new CountDownLatch(1);
    private static final CountDownLatch MAY_END = new CountDownLatch(1);

    /** A class whose static initializer blocks until the test lets the initializer finish. */
    private static final class SlowClass {

        static {
            INITIALIZING.countDown();
            awaitOrFail(MAY_END);
        }

        static int load(int number) {
            return number;
        }
    }

    @Test
    void P9_the_deadline_message_shows_that_a_task_is_waiting_for_an_initializer_in_another_task() throws Exception {
        assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "the initializer pins one carrier, and the other task needs a second");
        var host = new ManualHost();
        FanOut policy = FanOut.limit(2).withName("load").withTimeout(ofSeconds(1)).withoutInterrupts();
        Thread clock = Thread.ofPlatform().start(() -> { // Use a platform thread, because the tasks pin their carriers.
            awaitOrFail(INITIALIZING);
            while (!isOneWaitingForTheOther()) {
                Thread.onSpinWait();
            }
            host.advance(ofSeconds(1));
            MAY_END.countDown();
        });

        assertThatThrownBy(() -> host.run(() -> policy.map(List.of(1, 2), SlowClass::load)))
                .isInstanceOf(DeadlineExceededException.class)
                .hasMessageContaining("in java.util.concurrent.CountDownLatch.await")
                .hasMessageContaining("waiting for " + SlowClass.class.getName() + ".<clinit>");
        clock.join();
    }

    private static boolean isOneWaitingForTheOther() {
        return FanOut.running().stream()
                .filter(run -> run.name().equals("load"))
                .flatMap(run -> run.tasks().stream())
                .anyMatch(task -> task.stack().getFirst().getClassName().equals(TaskRunner.class.getName()));
    }
}
