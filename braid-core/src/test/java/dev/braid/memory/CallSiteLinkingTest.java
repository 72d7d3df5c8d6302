package dev.braid.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Code that does not allocate may still need memory the first time it runs, because the JVM has to link its call sites. */
@Tag("slow")
class CallSiteLinkingTest {

    private static final AllocationLoader LOADER = new AllocationLoader();

    @BeforeEach
    @AfterEach
    void resetCallSites() {
        CallSites.reset();
    }

    @ParameterizedTest
    @EnumSource(ColdJob.class)
    void P2_a_job_throws_its_failure_even_if_the_lambdas_that_handle_failures_cannot_be_linked(ColdJob job) throws Exception {
        Class<?> type = LOADER.loadClass(ColdJob.class.getName());
        Object coldJob = type.getMethod("valueOf", String.class).invoke(null, job.name());
        Method run = type.getMethod("run", Runnable.class);
        run.invoke(coldJob, (Runnable) () -> {}); // a successful run first, which links the lambdas of the normal path
        var failure = new IllegalStateException("disk full");
        Runnable fail = () -> {
            CallSites.failNewLambdas();
            throw failure;
        };

        assertThatThrownBy(() -> run.invoke(coldJob, fail)).rootCause().isSameAs(failure);
    }

    @Test
    void P4_a_run_finishes_even_if_its_first_thread_to_exit_cannot_link_a_VarHandle_call() throws Exception {
        Method run = LOADER.loadClass(TwoThreads.class.getName()).getMethod("run", Runnable.class);

        assertThat(run.invoke(null, (Runnable) CallSites::failNewVarHandleCallsOfThisThread)).isEqualTo(List.of(1, 2));
    }

    /** A run whose first thread exits while the second thread is still running its task. */
    public static final class TwoThreads {

        private TwoThreads() {}

        public static List<Integer> run(Runnable beforeFirstReturns) throws Exception {
            FanOut.limit(1).map(List.of(1), task -> task); // links the calls that a single thread makes
            var first = new CompletableFuture<Thread>();
            var secondStarted = new CountDownLatch(1);
            return FanOut.limit(2).threadPerTask().map(List.of(1, 2), task -> {
                if (task == 1) {
                    first.complete(Thread.currentThread());
                    secondStarted.await();
                    beforeFirstReturns.run();
                } else {
                    secondStarted.countDown();
                    first.get().join();
                }
                return task;
            });
        }
    }
}
