package dev.braid.examples.gobyexample;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.channel.Channel;
import dev.braid.fixtures.jvm.ChildJvm;
import dev.braid.test.VirtualTime;
import java.io.BufferedReader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
class SignalsTest {

    /** The exit status after SIGTERM, which is 128 plus the signal number. */
    private static final int ENDED_BY_TERM = 143;

    @ParameterizedTest
    @CsvSource({"channel, served guest 1, swept up", "context, stall 1 closed; stall 2 closed, swept up"})
    void the_program_cleans_up_before_exiting_on_SIGTERM(String how, String before, String last) throws Exception {
        Process program = ChildJvm.shortLived().command(Signals.class, how).start();
        try (BufferedReader output = program.inputReader()) {
            List<String> lines = new ArrayList<>();
            lines.add(output.readLine()); // waits until the program is running
            program.toHandle().destroy(); // sends SIGTERM without closing the output stream, unlike Process.destroy()
            output.lines().forEach(lines::add);

            assertThat(program.waitFor(5, TimeUnit.MINUTES)).isTrue();
            assertThat(program.exitValue()).isEqualTo(ENDED_BY_TERM);
            assertThat(lines).contains(before.split("; ")).last().isEqualTo(last);
        } finally {
            program.destroyForcibly();
        }
    }

    @Test
    void the_serving_loop_runs_until_the_channel_is_closed() throws InterruptedException {
        Channel<String> closing = Channel.rendezvous();
        List<String> said = new ArrayList<>();

        Signals.byChannel(closing, ofMillis(1), line -> {
            said.add(line);
            if (line.equals("served guest 3")) {
                closing.close();
            }
        });

        assertThat(said).containsExactly("served guest 1", "served guest 2", "served guest 3", "swept up");
    }

    @Test
    void closing_the_channel_stops_the_loop_even_during_a_long_pause() throws Exception {
        Channel<String> closing = Channel.rendezvous();
        List<String> said = new ArrayList<>();
        BackgroundCall<Boolean> shop = BackgroundCall.startRun(() -> Signals.byChannel(closing, ofDays(1), said::add)).awaitWaiting();
        closing.close();
        shop.join();

        assertThat(said).containsExactly("swept up");
    }

    @Test
    void cancellation_stops_all_tasks_before_the_cleanup_runs() throws InterruptedException {
        VirtualTime.explore(20, () -> {
            CancellableContext day = Context.current().withCancel();
            List<String> said = new ArrayList<>();

            FanOut.unlimited().scopeRun(scope -> {
                scope.forkRun(() -> Signals.byContext(day, 3, ofHours(1), said::add));
                Context.sleep(ofMinutes(90));
                day.cancel();
            });

            assertThat(said.subList(0, 3))
                    .containsExactlyInAnyOrder("served at stall 1", "served at stall 2", "served at stall 3");
            assertThat(said.subList(3, 6))
                    .containsExactlyInAnyOrder("stall 1 closed", "stall 2 closed", "stall 3 closed");
            assertThat(said.subList(6, said.size())).containsExactly("swept up");
            assertThat(VirtualTime.elapsed()).isEqualTo(ofMinutes(90));
        });
    }
}
