package dev.braid.scope;

import static dev.braid.support.Blocking.untilCancelled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.RunInfo;
import dev.braid.Scope;
import dev.braid.internal.context.FailureNote;
import dev.braid.support.ManualHost;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests how a scope is described in its deadline message, in {@code FanOut.running()} and in its exceptions. */
class ScopeReportTest {

    private static final FanOut CALLS = FanOut.limit(2).withName("calls").withTimeout(Duration.ofSeconds(1));

    private final ManualHost host = new ManualHost();

    private static List<RunInfo> runs(String name) {
        return FanOut.running().stream().filter(run -> run.name().equals(name)).toList();
    }

    /** A scope knows how many forks have not started, so the message must give that number instead of "the rest not started". */
    @Test
    void P9_the_deadline_message_reports_how_many_forks_have_not_started() throws InterruptedException {
        DeadlineExceededException exceeded = host.call(() -> catchThrowableOfType(
                DeadlineExceededException.class,
                () -> CALLS.scopeRun(scope -> {
                    var running = new CountDownLatch(2);
                    for (int i = 0; i < 5; i++) {
                        scope.forkRun(() -> {
                            running.countDown();
                            untilCancelled();
                        });
                    }
                    running.await();
                    host.advance(Duration.ofSeconds(1));
                    scope.join();
                })));

        assertThat(exceeded).hasMessageEndingWith("; 3 not started");
        assertThat(exceeded.waiting()).hasValue(3);
        assertThat(exceeded.running()).hasSize(2);
    }

    @Test
    void P9_the_deadline_message_does_not_mention_waiting_forks_if_there_are_none() throws InterruptedException {
        DeadlineExceededException exceeded = host.call(() -> catchThrowableOfType(
                DeadlineExceededException.class,
                () -> CALLS.scopeRun(scope -> {
                    scope.forkRun(() -> {});
                    scope.join();
                    host.advance(Duration.ofSeconds(1));
                })));

        assertThat(exceeded).hasMessage("calls: deadline of 1 s passed with 1 tasks done");
        assertThat(exceeded.waiting()).hasValue(0);
    }

    /** The block can keep running long after the last fork has finished. */
    @Test
    void a_cancelled_scope_is_listed_as_running_until_its_block_ends() throws Exception {
        FanOut lasting = FanOut.unlimited().withName("lasting");

        lasting.scopeRun((Scope<IOException> scope) -> {
            scope.forkRun(() -> {
                throw new IOException("disk on fire");
            });
            assertThatThrownBy(scope::join).isInstanceOf(IOException.class);

            assertThat(runs("lasting"))
                    .singleElement()
                    .satisfies(run -> assertThat(run.cause()).containsInstanceOf(IOException.class));
        });

        assertThat(runs("lasting")).isEmpty();
    }

    /** Repeated joins must not attach duplicate call sites to the failure. */
    @Test
    void P2_a_failure_that_join_throws_repeatedly_records_only_one_call_site() throws Exception {
        FanOut.unlimited().scopeRun((Scope<IOException> scope) -> {
            var failure = new IOException("disk on fire");
            scope.forkRun(() -> {
                throw failure;
            });
            for (int i = 0; i < 3; i++) {
                assertThatThrownBy(scope::join).isSameAs(failure);
            }

            assertThat(Arrays.stream(failure.getSuppressed()).filter(FailureNote.class::isInstance)).hasSize(1);
        });
    }

    @Test
    void toString_of_a_scope_shows_its_name_state_and_fork_counts() throws Exception {
        List<String> texts = new ArrayList<>();
        var scopeAfterBlock = new AtomicReference<Scope<IOException>>();

        FanOut.limit(1).withName("crawl").scopeRun((Scope<IOException> scope) -> {
            var running = new CountDownLatch(1);
            var failing = new CountDownLatch(1);
            scope.forkRun(() -> {});
            scope.forkRun(() -> {
                running.countDown();
                failing.await();
                throw new IOException("disk on fire");
            });
            scope.forkRun(() -> {});
            running.await();
            texts.add(scope.toString());
            failing.countDown();
            assertThatThrownBy(scope::join).isInstanceOf(IOException.class);
            texts.add(scope.toString());
            scopeAfterBlock.set(scope);
        });
        texts.add(scopeAfterBlock.toString());

        assertThat(texts).containsExactly(
                "scope crawl (open): 3 forked, 1 finished, 1 running, 1 not started",
                "scope crawl (cancelled: java.io.IOException: disk on fire): 3 forked, 2 finished, 0 running, 1 not started",
                "scope crawl (finished): 3 forked, 2 finished, 0 running, 1 not started");
    }
}
