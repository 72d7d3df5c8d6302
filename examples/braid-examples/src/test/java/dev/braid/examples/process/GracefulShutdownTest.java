package dev.braid.examples.process;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Outcomes;
import dev.braid.Retry;
import dev.braid.channel.Channel;
import dev.braid.examples.Scenario;
import dev.braid.examples.Scenario.Ending;
import dev.braid.examples.process.GracefulShutdown;
import dev.braid.fixtures.jvm.ChildJvm;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class GracefulShutdownTest {

    @ParameterizedTest
    @EnumSource
    void main_can_call_exit_however_the_work_finishes(Ending ending) throws Exception {
        Process program = start(ExitsAfterWork.class, ending.name());
        try {
            assertThat(program.waitFor()).isEqualTo(3);
        } finally {
            program.destroyForcibly();
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
    void SIGTERM_waits_for_discard_actions_and_cleanup_even_if_main_then_calls_exit() throws Exception {
        Process program = start(RunsUntilSignal.class);
        try {
            assertThat(program.inputReader().lines().anyMatch("running"::equals)).isTrue();
            program.toHandle().destroy(); // sends SIGTERM without closing the output stream

            assertThat(program.waitFor()).isEqualTo(143);
            assertThat(program.inputReader().lines()).containsExactly("undid first", "cleaned up");
        } finally {
            program.destroyForcibly();
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
    void SIGTERM_lets_a_running_task_finish_and_starts_no_other() throws Exception {
        Process program = start(DrainsOnSignal.class);
        try {
            assertThat(program.inputReader().lines().anyMatch("running"::equals)).isTrue();
            program.toHandle().destroy();

            assertThat(program.waitFor()).isEqualTo(143);
            assertThat(program.inputReader().lines()).containsExactly("[first]");
        } finally {
            program.destroyForcibly();
        }
    }

    @Test
    void a_task_that_calls_exit_does_not_deadlock_with_the_hook() throws Exception {
        Process program = start(ExitsInTask.class);
        try {
            assertThat(program.waitFor()).isEqualTo(4);
        } finally {
            program.destroyForcibly();
        }
    }

    private static Process start(Class<?> main, String... arguments) throws IOException {
        return ChildJvm.shortLived().command(main, arguments).redirectErrorStream(false).redirectError(Redirect.INHERIT).start();
    }

    static final class ExitsAfterWork {

        private ExitsAfterWork() {}

        public static void main(String[] args) throws Exception {
            var scenario = new Scenario(Ending.valueOf(args[0]));
            scenario.assertEnding(() -> GracefulShutdown.run(ofHours(1), () -> scenario.endingAt(5L, Pipeline.range(0, 10)).count()));
            System.exit(3);
        }
    }

    static final class RunsUntilSignal {

        private static final FanOut POLICY = FanOut.limit(1)
                .withRetry(Retry.times(2))
                .withTaskTimeout(ofHours(1))
                .handlingDiscarded(String.class, id -> IO.println("undid " + id));

        private RunsUntilSignal() {}

        public static void main(String[] args) throws Exception {
            try {
                GracefulShutdown.run(ofHours(1), () -> {
                    try (AutoCloseable _ = RunsUntilSignal::cleanUp) {
                        IO.println(POLICY.map(List.of("first", "second"), RunsUntilSignal::upload));
                    }
                });
            } catch (CancelledException _) {
                System.exit(143);
            }
        }

        private static String upload(String id) throws InterruptedException {
            if (id.equals("second")) {
                IO.println("running");
                Context.sleep(ofMinutes(15));
            }
            return id;
        }

        private static void cleanUp() throws InterruptedException {
            Thread.sleep(100); // simulates a slow flush
            IO.println("cleaned up");
        }
    }

    static final class DrainsOnSignal {

        private DrainsOnSignal() {}

        public static void main(String[] args) throws Exception {
            GracefulShutdown.drain(ofHours(1), ofHours(1), () -> {
                Context session = Context.current();
                IO.println(Outcomes.successes(FanOut.limit(1).outcomes(List.of("first", "second"), id -> {
                    IO.println("running");
                    Pipeline<Object> untilDrained = Pipeline.from(Channel.rendezvous());
                    assertThatThrownBy(() -> session.run(untilDrained::count)).isInstanceOf(CancelledException.class);
                    return id;
                })));
            });
        }
    }

    static final class ExitsInTask {

        private ExitsInTask() {}

        public static void main(String[] args) throws Exception {
            GracefulShutdown.run(ofMillis(1), () -> FanOut.limit(1).run(() -> System.exit(4)));
        }
    }
}
