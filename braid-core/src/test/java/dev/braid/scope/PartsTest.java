package dev.braid.scope;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Parts;
import dev.braid.Retry;
import dev.braid.TaskCallable;
import dev.braid.TaskFunction;
import dev.braid.channel.Channel;
import dev.braid.support.ManualHost;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code FanOut.parts}, which assembles a result from required and optional parts. */
class PartsTest {

    private static final FanOut PAGE = FanOut.unlimited().withName("page").withTimeout(ofMillis(800));

    private final ManualHost host = new ManualHost();

    private record Page(String product, int price, List<String> reviews, @Nullable String seller, List<String> missing) {}

    private static String product() throws IOException {
        return "tea";
    }

    private static String late() throws InterruptedException {
        new CountDownLatch(1).await();
        throw new AssertionError("await() returned on a latch that is never released");
    }

    /** Assembles a page from four parts. This also checks that the compiler infers {@code IOException} and the type of each part. */
    private static Page page(TaskCallable<List<String>, IOException> reviews, TaskCallable<String, InterruptedException> seller)
            throws IOException, InterruptedException {
        return PAGE.parts(page -> {
            var product = page.required("product", PartsTest::product);
            var price = page.required("price", () -> 4);
            var given = page.optional("reviews", reviews);
            var from = page.<@Nullable String>optional("seller", () -> {
                product.get(); // waits for the other parts, because the seller part may advance the clock
                price.get();
                given.outcome();
                return seller.call();
            });
            return new Page(product.get(), price.get(), given.or(List.of()), from.or(null), page.missing());
        });
    }

    @Test
    void all_parts_are_in_the_result() throws Exception {
        assertThat(page(() -> List.of("good"), () -> "Ada")).isEqualTo(new Page("tea", 4, List.of("good"), "Ada", List.of()));
    }

    @Test
    void P9_an_optional_part_that_fails_or_misses_the_deadline_is_reported_as_missing() throws Exception {
        Page page = host.call(() -> page(
                () -> {
                    throw new IOException("HTTP 500");
                },
                () -> {
                    host.advance(ofSeconds(1));
                    return late();
                }));

        assertThat(page).isEqualTo(new Page("tea", 4, List.of(), null, List.of("reviews", "seller")));
    }

    @Test
    void P2_a_failed_required_part_fails_the_call_at_once_and_is_named_in_the_exception() {
        assertThatThrownBy(() -> PAGE.parts(page -> {
                    var reviews = page.optional("reviews", PartsTest::<String>late);
                    page.required("price", () -> {
                        throw new IOException("HTTP 500");
                    });
                    return reviews.or("none");
                }))
                .isInstanceOf(IOException.class)
                .satisfies(thrown -> assertThat(thrown.getSuppressed())
                        .extracting(Throwable::getMessage)
                        .containsExactly("page: task 1 (price) failed; parts was called here"));
    }

    @Test
    void P2_a_required_part_can_fail_the_call_even_if_the_block_never_reads_it() {
        var mayFail = new CountDownLatch(1);

        assertThatThrownBy(() -> PAGE.parts(page -> {
                    page.required("price", () -> {
                        mayFail.await();
                        throw new IOException("HTTP 500");
                    });
                    mayFail.countDown();
                    return "answer";
                }))
                .isInstanceOf(IOException.class);
    }

    @Test
    void P2_an_Error_in_an_optional_part_fails_the_call() {
        assertThatThrownBy(() -> PAGE.parts(page -> page.optional("reviews", () -> {
                    throw new StackOverflowError();
                }).or("none")))
                .isInstanceOf(StackOverflowError.class);
    }

    @Test
    void P9_a_required_part_that_misses_the_deadline_fails_the_call() {
        assertThatThrownBy(() -> host.call(() -> PAGE.parts(page -> {
                    var price = page.required("price", () -> {
                        host.advance(ofSeconds(1));
                        return late();
                    });
                    return price.get();
                })))
                .isInstanceOf(DeadlineExceededException.class)
                .hasMessageStartingWith("page: deadline of 800 ms passed with 0 tasks done; still running: page/0 (price, 800 ms, in");
    }

    @Test
    void P10_a_part_may_wait_for_another_part() throws Exception {
        String result = PAGE.parts(page -> {
            var product = page.required("product", PartsTest::product);
            var similar = page.optional("similar", () -> "like " + product.get());
            return similar.or("");
        });

        assertThat(result).isEqualTo("like tea");
    }

    @Test
    void the_outcome_of_a_failed_optional_part_contains_its_exception() throws Exception {
        var failure = new IOException("HTTP 500");

        Outcome<Object> outcome = PAGE.parts(page -> page.optional("reviews", () -> {
                    throw failure;
                })
                .outcome());

        assertThat(outcome).isEqualTo(new Outcome.Failure<>(failure, 1));
    }

    @Test
    void P6_observers_see_the_failure_of_an_optional_part() throws Exception {
        var ended = new java.util.concurrent.CopyOnWriteArrayList<Outcome<?>>();
        var observer = new Observer() {
            @Override
            public void taskEnded(Task task, Outcome<?> outcome, java.time.Duration elapsed) {
                ended.add(Objects.requireNonNull(outcome));
            }
        };

        PAGE.withObserver(observer).parts(page -> page.optional("reviews", () -> {
                    throw new IOException("HTTP 500");
                })
                .or("none"));

        assertThat(ended).singleElement().isInstanceOf(Outcome.Failure.class);
    }

    @Test
    void P9_the_call_throws_if_the_deadline_passes_before_the_block_starts() {
        assertThatThrownBy(() -> PAGE.withDeadline(Instant.EPOCH).parts(_ -> "answer")).isInstanceOf(DeadlineExceededException.class);
        assertThatThrownBy(() -> PAGE.withDeadline(Instant.EPOCH).withPartialOnDeadline().scope(_ -> "answer"))
                .isInstanceOf(DeadlineExceededException.class);
    }

    @Test
    void P9_a_deadline_set_inside_the_block_aborts_the_wait_for_a_part() {
        assertThatThrownBy(() -> host.call(() -> PAGE.parts(page -> {
                    Context soon = Context.current().withTimeout(ofMillis(50));
                    var reviews = page.optional("reviews", () -> {
                        host.advance(ofMillis(50));
                        return late();
                    });
                    return soon.call(() -> reviews.or("none"));
                })))
                .isInstanceOf(DeadlineExceededException.class)
                .hasMessageNotContaining("page: deadline");
    }

    @Test
    void P9_a_parts_call_inside_a_task_returns_the_fallback_when_the_enclosing_deadline_passes() throws Exception {
        FanOut requests = FanOut.limit(1).withTimeout(ofSeconds(1)).withPartialOnDeadline();

        List<Outcome<String>> results = host.call(() -> requests.outcomes(List.of("/tea"), _ -> FanOut.unlimited().parts(page -> {
            var reviews = page.optional("reviews", () -> {
                host.advance(ofSeconds(2));
                return late();
            });
            return reviews.or("none");
        })));

        assertThat(results).singleElement().isEqualTo(new Outcome.Success<>("none", 1));
    }

    @Test
    void P5_an_interrupt_while_the_block_waits_for_a_part_cancels_all_parts() {
        var cancelled = new AtomicBoolean();

        assertThatThrownBy(() -> PAGE.parts(page -> {
                    var begun = new CountDownLatch(1);
                    var reviews = page.optional("reviews", () -> {
                        try {
                            begun.countDown();
                            return late();
                        } finally {
                            cancelled.set(true);
                        }
                    });
                    begun.await();
                    Thread.currentThread().interrupt();
                    try {
                        return reviews.or("none");
                    } finally {
                        assertThat(cancelled).isTrue();
                    }
                }))
                .isInstanceOf(InterruptedException.class);
    }

    @Test
    void a_part_started_by_an_external_thread_is_rejected_and_not_reported_as_missing() throws Exception {
        List<String> missing = PAGE.parts(page -> {
            assertThat(CompletableFuture.runAsync(() -> page.optional("reviews", () -> "good")))
                    .failsWithin(ofMinutes(5))
                    .withThrowableThat()
                    .withMessageContaining("Parts.optional of page: called by");
            return page.missing();
        });

        assertThat(missing).isEmpty();
    }

    @Test
    void only_the_block_may_call_Parts_missing() {
        assertThatThrownBy(() -> PAGE.parts(page -> {
                    page.required("count", () -> page.missing().size());
                    return "answer";
                }))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith("Parts.missing of page: called by a task of the scope");
    }

    /** A {@code parts} block that uses {@code resource} as a result. The call then fails, because a part or the block itself throws. */
    interface Use {

        Object apply(Parts page, AutoCloseable resource) throws Exception;
    }

    static Stream<Use> uses() {
        return Stream.of(
                (page, resource) -> { // the block's result never reaches the caller
                    page.required("price", PartsTest::failed);
                    return resource;
                },
                (page, resource) -> {
                    var begun = new CountDownLatch(1);
                    page.required("page", () -> {
                        begun.countDown();
                        return resource;
                    });
                    page.required("price", () -> {
                        begun.await();
                        return failed();
                    });
                    return "answer";
                },
                (page, resource) -> {
                    page.optional("page", () -> resource);
                    page.missing();
                    throw new IOException("HTTP 500");
                });
    }

    private static Object failed() throws IOException {
        throw new IOException("HTTP 500");
    }

    @ParameterizedTest
    @MethodSource("uses")
    void an_undelivered_result_is_closed_if_the_call_fails(Use use) {
        var closed = new AtomicInteger();
        AutoCloseable resource = closed::incrementAndGet;

        assertThatThrownBy(() -> PAGE.closingDiscarded().parts(page -> use.apply(page, resource))).isInstanceOf(IOException.class);

        assertThat(closed).hasValue(1);
    }

    @Test
    void duplicate_part_names_are_rejected() {
        assertThatThrownBy(() -> PAGE.parts(page -> {
                    page.required("price", () -> 1);
                    return page.optional("price", () -> 2).or(3);
                }))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("Parts.optional(\"price\", …): a part with this name already exists; give each part a unique name,"
                        + " or use a nested parts call inside a part that is retried or hedged");
    }

    @Test
    void part_names_are_not_passed_to_withLimitPer_or_handlingUnstarted() throws Exception {
        List<String> unstarted = new CopyOnWriteArrayList<>();
        FanOut policy = FanOut.limit(1).withLimitPer(URI::getHost, 2).handlingUnstarted(String.class, unstarted::add);

        assertThat(policy.<String, RuntimeException>parts(page -> page.optional("reviews", () -> "good").or("missing"))).isEqualTo("good");
        assertThatThrownBy(() -> policy.parts(page -> {
                    page.required("price", () -> {
                        throw new IOException("no price");
                    });
                    return page.optional("reviews", () -> "good").or("missing");
                }))
                .hasMessage("no price");

        assertThat(unstarted).isEmpty();
    }

    @Test
    void P9_a_task_timeout_that_surfaces_after_the_deadline_does_not_mask_the_deadline_exception() {
        FanOut pages = FanOut.unlimited().withTaskTimeout(ofSeconds(1)).withTimeout(ofSeconds(2));

        Simulation.inManySchedules(simulation -> assertThatThrownBy(() -> pages.parts(page -> page.required("slow", () -> {
            simulation.sleepUninterruptibly(3);
            throw new InterruptedException();
        }).get())).isInstanceOf(DeadlineExceededException.class));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_block_can_still_wait_on_a_channel_after_an_optional_part_has_missed_the_deadline(boolean readsAfterDeadline) {
        Simulation.inManySchedules(simulation -> {
            Channel<String> rendered = Channel.rendezvous();
            simulation.runConcurrently(() -> {
                Simulation.sleep(5);
                rendered.send("page");
            });

            String result = PAGE.interruptingBlock().parts(page -> {
                var reviews = page.optional("reviews", () -> {
                    Simulation.sleep(60);
                    return "good";
                });
                if (readsAfterDeadline) {
                    simulation.sleepUninterruptibly(2);
                }
                return reviews.or("no reviews") + " on the " + rendered.receive();
            });

            assertThat(result).isEqualTo("no reviews on the page");
        });
    }

    @Test
    void a_retried_part_must_start_its_own_parts_in_a_nested_call() throws Exception {
        FanOut retrying = FanOut.unlimited().withRetry(Retry.times(1).on(IOException.class));
        var attempts = new AtomicInteger();
        TaskFunction<Parts, String, Exception> product = parts -> {
            String reviews = parts.optional("reviews", () -> "good").or("none");
            if (attempts.incrementAndGet() % 2 == 1) {
                throw new IOException("HTTP 503");
            }
            return "tea, " + reviews;
        };

        String nested = retrying.parts(page -> page.required("product", () -> retrying.parts(product::apply)).get());

        assertThat(nested).isEqualTo("tea, good");
        assertThatThrownBy(() -> retrying.parts(page -> page.required("product", () -> product.apply(page)).get()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("use a nested parts call");
    }
}
