package dev.braid.pipeline;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Retry;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;

/** Bugs that were found by reading the code, each with a pipeline that shows it. */
class ReviewFindingsTest {

    @Test
    void P4_the_window_does_not_shrink_when_tasks_block_again_and_again() throws Exception {
        var meeting = new Phaser(2);

        assertThat(Pipeline.range(0, 600_000)
                        .parallel(FanOut.unlimited().withWindow(2), x -> {
                            if (x % 20_000 > 19_997) { // of two tasks the first waits for the second
                                meeting.arriveAndAwaitAdvance();
                            }
                            return x;
                        })
                        .count())
                .isEqualTo(600_000);
    }

    @Test
    void P4_a_buffer_is_filled_while_its_reader_is_busy() throws Exception {
        var ahead = new CountDownLatch(1);

        Pipeline.range(0, 1_000)
                .peek(x -> {
                    if (x == 10) {
                        ahead.countDown();
                    }
                })
                .buffer(8)
                .forEach(x -> {
                    if (x == 3) {
                        ahead.await();
                    }
                });

        assertThat(ahead.getCount()).isZero();
    }

    @Test
    void a_failure_that_no_branch_has_reached_is_not_thrown() throws Exception {
        for (int tries = 0; tries < 100; tries++) {
            var failing = new CountDownLatch(1);
            assertThat(Pipeline.range(0, 1_000)
                            .map(x -> {
                                if (x == 100) {
                                    failing.countDown();
                                    throw new IllegalStateException("too far");
                                }
                                return x;
                            })
                            .broadcast(2, branches -> branches.get(0).zip(branches.get(1), Long::sum).take(10))
                            .peek(x -> {
                                if (x == 10) {
                                    failing.await();
                                }
                            })
                            .toList())
                    .hasSize(10);
        }
    }

    @Test
    void P2_a_flush_that_fails_does_not_mask_the_failure_before_it() {
        var failing = new OutputStream() {

            private final IOException broken = new IOException("broken pipe");

            @Override
            public void write(int b) throws IOException {
                throw broken;
            }

            @Override
            public void flush() throws IOException {
                throw broken;
            }
        };
        assertThatThrownBy(() -> Pipeline.of(1).writeTo(failing)).hasRootCauseMessage("broken pipe");

        var odd = new OutputStream() {

            @Override
            public void write(int b) {}

            @Override
            public void flush() {
                throw new IllegalStateException("cannot flush");
            }
        };
        assertThatThrownBy(() -> Pipeline.of(1)
                        .writeTo(odd, _ -> {
                            throw new IllegalArgumentException("cannot encode");
                        }))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("cannot encode")
                .satisfies(thrown -> assertThat(Arrays.asList(thrown.getSuppressed()))
                        .anyMatch(suppressed -> "cannot flush".equals(suppressed.getMessage())));
    }

    @Test
    void branches_and_groups_can_be_named() throws Exception {
        assertThat(Pipeline.of(1, 2).broadcast(2, branches -> branches.get(0).named("left").zip(branches.get(1), Integer::sum)).toList())
                .containsExactly(2, 4);
        assertThat(Pipeline.of(1, 2, 3).groupBy(x -> x % 2, 2, (_, group) -> group.named("group")).toList())
                .containsExactlyInAnyOrder(1, 2, 3);
    }

    @Test
    void the_number_of_attempts_is_known_after_a_stage_that_is_named_twice() throws Exception {
        assertThat(Pipeline.of(1)
                        .parallel(FanOut.limit(1).withRetry(Retry.times(2).on(IOException.class)), _ -> {
                            throw new IOException("down");
                        })
                        .named("first")
                        .named("second")
                        .outcomes()
                        .toList())
                .singleElement()
                .extracting(Outcome::attempts)
                .isEqualTo(3);
    }

    @Test
    @NullUnmarked
    void P1_a_stream_is_closed_when_the_pipeline_next_to_it_cannot_be_opened() {
        var closed = new AtomicBoolean();

        assertThatThrownBy(() -> Pipeline.of(1)
                        .flatMap(_ -> Pipeline.from(Stream.of(1).onClose(() -> closed.set(true)))
                                .concat(Pipeline.from(Arrays.asList(1, null))))
                        .count())
                .isInstanceOf(NullPointerException.class)
                .hasMessage("elements[1] is null; null elements are not allowed");

        assertThat(closed).isTrue();
    }

    @Test
    void composing_many_broadcasts_is_fast() throws Exception {
        Pipeline<Long> pipeline = Pipeline.range(0, 10);
        for (int i = 0; i < 60; i++) {
            pipeline = pipeline.broadcast(2, branches -> branches.get(0).zip(branches.get(1), (x, _) -> x));
        }
        assertThat(pipeline.count()).isEqualTo(10);
    }

    @Test
    void a_throttle_needs_memory_only_for_elements_that_have_passed() throws Exception {
        assertThat(Pipeline.of(1, 2).throttle(Integer.MAX_VALUE, ofSeconds(1)).count()).isEqualTo(2);
    }

    @Test
    void zip_does_not_lose_a_failed_element_without_a_partner() throws Exception {
        List<Outcome<Integer>> outcomes = Pipeline.of(1, 2)
                .map(x -> {
                    if (x == 2) {
                        throw new IOException("second");
                    }
                    return x;
                })
                .zip(Pipeline.of(1), Integer::sum)
                .outcomes()
                .toList();

        assertThat(outcomes).hasSize(2);
        assertThat(outcomes.get(1)).isInstanceOf(Outcome.Failure.class);
    }

    @Test
    void short_lived_pipelines_with_branches_leave_nothing_behind() throws Exception {
        assertThat(Pipeline.range(0, 50_000)
                        .flatMap(x -> Pipeline.of(x).broadcast(2, branches -> branches.get(0).zip(branches.get(1), Long::sum)))
                        .count())
                .isEqualTo(50_000); // anything kept of each would make the run slower and slower
    }
}
