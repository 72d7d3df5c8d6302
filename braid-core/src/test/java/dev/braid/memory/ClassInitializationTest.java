package dev.braid.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.support.SmallJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A class whose static initializer runs out of memory stays unusable until the JVM exits. The first failure in a process may well be an
 * {@link OutOfMemoryError}, so the classes that handle failures must be initialized in advance.
 */
@Tag("slow")
class ClassInitializationTest {

    @Test
    void P2_the_first_failure_runs_no_static_initializer(@TempDir Path directory) throws Exception {
        Path log = directory.resolve("init.log");

        assertThat(SmallJvm.run(List.of("-Xlog:class+init:file=" + log), Program.class, "")).isEqualTo("disk full\n");

        assertThat(Files.readAllLines(log).stream().dropWhile(line -> !line.contains("FirstFailure")).skip(1))
                .isNotEmpty()
                .filteredOn(line -> line.contains("Initializing 'dev/braid/") && !line.contains("(no method)"))
                .isEmpty();
    }

    @Test
    void P2_a_failure_in_the_very_first_call_initializes_no_context_class(@TempDir Path directory) throws Exception {
        Path log = directory.resolve("init.log");

        assertThat(SmallJvm.run(List.of("-Xlog:class+init:file=" + log), FirstCallFails.class, "")).isEqualTo("failed\n");

        assertThat(Files.readAllLines(log).stream().dropWhile(line -> !line.matches(".*Initializing .*TaskFailure.*")).skip(1))
                .isNotEmpty()
                .filteredOn(line -> line.contains("Initializing 'dev/braid/internal/context/") && !line.contains("(no method)"))
                .isEmpty();
    }

    static final class FirstCallFails {

        private FirstCallFails() {}

        public static void main(String[] args) throws InterruptedException {
            try {
                FanOut.limit(1).forEach(List.of(1), _ -> {
                    throw new TaskFailure();
                });
            } catch (TaskFailure _) {
                System.out.print("failed\n");
            }
        }
    }

    /** The initialization of this class marks the failure in the log. */
    private static final class TaskFailure extends Exception {

        private static final long serialVersionUID = 1;
    }

    /** Makes one call that succeeds, and one that fails. */
    static final class Program {

        private Program() {}

        public static void main(String[] args) throws InterruptedException {
            FanOut.limit(2).forEach(List.of(1, 2), _ -> {});
            new FirstFailure().call();
        }
    }

    /** This is a separate class so that its initialization appears in the log and marks the start of the second call. */
    private static final class FirstFailure {

        private final CountDownLatch started = new CountDownLatch(1);

        void call() throws InterruptedException {
            try {
                FanOut.limit(2).forEach(List.of(1, 2), task -> {
                    if (task == 1) {
                        started.await();
                        throw new IOException("disk full");
                    }
                    failWhenCancelled();
                });
            } catch (IOException e) {
                System.out.print(e.getMessage() + "\n");
            }
        }

        private void failWhenCancelled() throws IOException {
            started.countDown();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException _) {
                throw new IOException("rollback failed");
            }
        }
    }
}
