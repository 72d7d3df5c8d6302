package dev.braid.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.fixtures.jvm.ChildJvm;
import java.io.BufferedReader;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SystemSignalsTest {

    @Test
    void a_run_does_not_start_if_the_JVM_is_already_handling_a_stop_signal() throws Exception {
        Process child = ChildJvm.shortLived().command(SignaledDuringStartup.class).start();
        try (BufferedReader out = child.inputReader()) {
            assertThat(out.lines().anyMatch("ready"::equals)).isTrue();

            child.toHandle().destroy();

            assertThat(out.lines()).doesNotContain("started");
            assertThat(child.waitFor()).isEqualTo(143);
        } finally {
            child.destroyForcibly();
        }
    }

    /** Installs its handlers while a shutdown hook delays the JVM's exit until the main thread has blocked or finished. */
    static final class SignaledDuringStartup {

        private SignaledDuringStartup() {}

        public static void main(String[] args) {
            Thread main = Thread.currentThread();
            var signaled = new CountDownLatch(1);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                signaled.countDown();
                while (main.isAlive() && main.getState() != Thread.State.WAITING) {
                    LockSupport.parkNanos(1_000_000);
                }
            }));
            System.out.println("ready");
            while (signaled.getCount() > 0) { // the hook would mistake an untimed wait for the one that is being tested
                LockSupport.parkNanos(1_000_000);
            }
            new SystemSignals().onSignal(_ -> {});
            System.out.println("started");
        }
    }
}
