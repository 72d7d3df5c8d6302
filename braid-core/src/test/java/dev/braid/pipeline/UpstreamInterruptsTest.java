package dev.braid.pipeline;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.support.Polling;
import dev.braid.support.Simulation;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stages upstream of a parallel stage run on that stage's threads, but the pipeline's policy controls how the upstream stages are
 * interrupted.
 */
class UpstreamInterruptsTest {

    private static final FanOut NO_INTERRUPTS = FanOut.unlimited().withoutInterrupts();

    /** The source is busy with its second element for 10 seconds. Task 0 fails after 1 second. */
    private static Pipeline<Long> failingWhileUpstreamIsBusy(Simulation simulation, FanOut stage) {
        return Pipeline.range(0, 100)
                .peek(row -> sleepAndNote(simulation, row == 1 ? 10 : 0, "upstream"))
                .parallel(stage, _ -> {
                    Simulation.sleep(1);
                    throw new IllegalStateException("bad row");
                });
    }

    private static void sleepAndNote(Simulation simulation, int seconds, String who) throws InterruptedException {
        try {
            Simulation.sleep(seconds);
        } catch (InterruptedException e) {
            simulation.note(who + " interrupted");
            throw e;
        }
    }

    @Test
    void P5_upstream_stages_are_not_interrupted_if_the_pipeline_disables_interrupts() {
        Simulation.inManySchedules(simulation -> {
            Pipeline<Long> rows = failingWhileUpstreamIsBusy(simulation, FanOut.limit(2)).under(NO_INTERRUPTS);

            assertThatThrownBy(rows::toList).hasMessage("bad row");

            assertThat(simulation.notes()).isEmpty();
            assertThat(simulation.seconds()).as("cancellation must still abort Braid's own wait").isEqualTo(1);
        });
    }

    @Test
    void P5_upstream_stages_are_interrupted_by_default() {
        Simulation.inManySchedules(simulation -> {
            Pipeline<Long> rows = Pipeline.range(0, 100)
                    .peek(row -> new CountDownLatch(row == 1 ? 1 : 0).await())
                    .parallel(FanOut.limit(2), _ -> {
                        Simulation.sleep(1);
                        throw new IllegalStateException("bad row");
                    });

            assertThatThrownBy(rows::toList).hasMessage("bad row");

            assertThat(simulation.seconds()).isEqualTo(1);
        });
    }

    @Test
    void P5_upstream_stages_use_the_cleanup_time_of_the_pipeline_policy() {
        Simulation.inManySchedules(simulation -> {
            Pipeline<Long> rows = Pipeline.range(0, 100)
                    .peek(row -> {
                        try {
                            new CountDownLatch(row == 1 ? 1 : 0).await();
                        } catch (InterruptedException _) {
                            new CountDownLatch(1).await(); // simulates cleanup that blocks until the next interrupt
                        }
                    })
                    .parallel(FanOut.limit(2), _ -> {
                        Simulation.sleep(1);
                        throw new IllegalStateException("bad row");
                    });

            assertThatThrownBy(rows.under(FanOut.unlimited().withCleanUpTime(ofSeconds(3)))::toList).hasMessage("bad row");

            assertThat(simulation.seconds()).isEqualTo(1 + 3);
        });
    }

    @Test
    void P5_the_tasks_of_a_parallel_stage_are_interrupted_according_to_the_stage_policy() {
        Simulation.inManySchedules(simulation -> {
            Pipeline<Long> rows = Pipeline.range(0, 2).parallel(FanOut.limit(2), row -> {
                Simulation.sleep(1);
                new CountDownLatch(row == 1 ? 1 : 0).await(); // task 1 blocks until it is interrupted
                throw new IllegalStateException("bad row");
            });

            assertThatThrownBy(rows.under(NO_INTERRUPTS)::toList).hasMessage("bad row");

            assertThat(simulation.seconds()).isEqualTo(1);
        });
    }

    @Test
    void P5_without_interrupts_cancellation_does_not_close_a_FileChannel_used_upstream(@TempDir Path directory) throws Exception {
        try (FileChannel database = FileChannel.open(Files.writeString(directory.resolve("db"), "rows"))) {
            var reading = new CountDownLatch(1);
            Pipeline<Long> rows = Pipeline.range(0, 100)
                    .peek(row -> {
                        if (row == 1) {
                            var cancelled = new CountDownLatch(1);
                            Context.current().onCancel(_ -> cancelled.countDown()); // runs after the workers were cancelled
                            reading.countDown();
                            while (cancelled.getCount() > 0) {
                                Polling.pause();
                            }
                            database.read(ByteBuffer.allocate(4), 0);
                        }
                    })
                    .parallel(FanOut.limit(2), _ -> {
                        reading.await();
                        throw new IllegalStateException("bad row");
                    });

            assertThatThrownBy(rows.under(NO_INTERRUPTS)::toList).hasMessage("bad row");

            assertThat(database.isOpen()).isTrue();
        }
    }
}
