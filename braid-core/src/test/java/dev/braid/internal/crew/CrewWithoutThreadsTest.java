package dev.braid.internal.crew;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests crews that fail to start a thread. */
class CrewWithoutThreadsTest {

    /** Other workers may finish all the tasks while a new thread is failing to start. The run then has its result, and must not fail. */
    @Test
    void P4_a_thread_start_failure_is_ignored_if_the_crew_has_already_closed() {
        List<String> reported = new ArrayList<>();
        var work = new NoWork() {
            boolean exhausted;

            @Override
            public boolean exhausted() {
                return exhausted;
            }

            @Override
            public void onThreadFailed(Throwable thrown) {
                reported.add("failed");
            }

            @Override
            public void onClosed() {
                reported.add("closed");
            }
        };
        var crew = new Crew[1];
        crew[0] = Crews.of(work, Crews.settings(task -> {
            work.exhausted = true;
            crew[0].closeIfDone();
            throw new OutOfMemoryError("no thread");
        }, 8));

        crew[0].ensureWorkers();

        assertThat(reported).containsExactly("closed");
    }

    /** Reporting the failure can throw too, for example on stack overflow. The crew must not keep counting the missing thread as active. */
    @Test
    void P4_a_crew_closes_even_if_reporting_a_thread_start_failure_throws() throws InterruptedException {
        var work = new NoWork() {
            boolean closed;

            @Override
            public boolean exhausted() {
                return closed;
            }

            @Override
            public void close() {
                closed = true;
            }

            @Override
            public void onThreadFailed(Throwable thrown) {
                throw new StackOverflowError("again");
            }
        };
        var crew = Crews.of(work, Crews.settings(task -> {
            throw new StackOverflowError();
        }, 8));

        assertThatThrownBy(crew::ensureWorkers).isInstanceOf(StackOverflowError.class);
        crew.cancel();
        crew.join();

        assertThat(crew.isClosed()).isTrue();
    }

    /** A crew that retried would loop endlessly while another worker has tasks left in its batch. */
    @Test
    void P4_a_thread_that_cannot_start_is_not_retried() {
        var work = new NoWork() {
            int failures;

            @Override
            public boolean exhausted() {
                return false;
            }

            @Override
            public void onThreadFailed(Throwable thrown) {
                failures++;
            }
        };
        var refused = new AtomicInteger();
        var crew = Crews.of(work, Crews.settings(task -> {
            if (refused.incrementAndGet() < 100) {
                throw new OutOfMemoryError("no thread");
            }
            return new Thread();
        }, 8));
        crew.claimer().reserve(1);

        crew.ensureWorkers();

        assertThat(refused).hasValue(1);
        assertThat(work.failures).isEqualTo(1);
    }
}
