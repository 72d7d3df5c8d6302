package dev.braid.spring.shutdown;

import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Outcomes;
import dev.braid.channel.Channel;
import dev.braid.fixtures.jvm.ChildJvm;
import dev.braid.pipeline.Pipeline;
import dev.braid.spring.FanOutCustomizer;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Tests applications that use {@link Context#drainingOnShutdown}, in child JVMs. The grace period and the shutdown phase last an hour, so a
 * wrong wait makes the test hang.
 */
@Tag("slow")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
class ShutdownBlockTest {

    private static final Context.Runner GRACEFUL = Context.drainingOnShutdown(ofHours(1));
    private static final String MARK = "> ";

    @SuppressWarnings("NullAway.Init") // each test starts it
    private Process program;

    @AfterEach
    void killProgram() {
        if (program != null) {
            program.destroyForcibly();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Runner.class, ScheduledJob.class})
    void beans_are_destroyed_only_after_the_block_has_finished_its_running_task_and_saved_the_results(Class<?> job) throws Exception {
        start(Application.class, job);

        assertThat(eventsAfterSigterm()).containsExactly("charged first", "saved [first]", "closed");
    }

    @Test
    void the_starter_cancels_a_block_whose_grace_period_outlasts_the_shutdown_phase() throws Exception {
        start(Application.class, EndlessRunner.class, "--braid.shutdown.time-to-cancel=3599900ms");

        assertThat(eventsAfterSigterm()).containsExactly("saved the JVM is shutting down, and the application is closing", "closed");
    }

    @Test
    void a_block_that_calls_System_exit_is_not_awaited() throws Exception {
        start(Application.class, ExitingRunner.class);

        assertThat(eventsUntilExit(3)).containsExactly("closed");
    }

    /** A failed runner makes Spring close the application on the block's thread, which then waits for Spring's shutdown hook. */
    @Test
    void a_block_around_the_whole_application_does_not_deadlock_with_it() throws Exception {
        start(EnclosedApplication.class, Runner.class);

        assertThat(eventsAfterSigterm()).containsSubsequence("charged first", "closed");
    }

    private void start(Class<?> main, Class<?> job, String... options) throws IOException {
        ProcessBuilder command = ChildJvm.shortLived().command(main, job.getName());
        command.command().addAll(List.of(options));
        program = command.start();
    }

    private List<String> eventsAfterSigterm() throws Exception {
        assertThat(program.inputReader().lines().anyMatch((MARK + "ready")::equals)).isTrue();
        program.toHandle().destroy(); // unlike Process.destroy, this leaves the output open
        return eventsUntilExit(143);
    }

    private List<String> eventsUntilExit(int status) throws InterruptedException {
        int actual = program.waitFor();
        List<String> lines = program.inputReader().lines().toList();
        assertThat(actual).as("the exit status after %s", lines).isEqualTo(status);
        return lines.stream().filter(line -> line.startsWith(MARK)).map(line -> line.substring(MARK.length())).toList();
    }

    private static void report(String event) {
        IO.println(MARK + event);
    }

    @ImportAutoConfiguration({
        BraidShutdownAutoConfiguration.class, LifecycleAutoConfiguration.class, TaskSchedulingAutoConfiguration.class
    })
    @Import({Database.class, Batch.class})
    static class Application {

        static void main(String[] args) throws ClassNotFoundException {
            new SpringApplicationBuilder(Application.class, Class.forName(args[0]))
                    .web(WebApplicationType.NONE)
                    .properties("spring.lifecycle.timeout-per-shutdown-phase=1h")
                    .run(args);
        }
    }

    interface EnclosedApplication {

        static void main(String[] args) throws Exception {
            GRACEFUL.run(() -> Application.main(args));
        }
    }

    /** Learns of the shutdown just before the starter does, and is closed when beans are destroyed. */
    static class Database implements SmartLifecycle, AutoCloseable {

        private final CountDownLatch stopping = new CountDownLatch(1);

        void write(String row) throws InterruptedException {
            Thread.sleep(300); // simulates I/O that outlasts a shutdown which does not wait for it
            report(row);
        }

        @Override
        public int getPhase() {
            return ShutdownLifecycle.PHASE + 1;
        }

        @Override
        public boolean isRunning() {
            return stopping.getCount() > 0;
        }

        @Override
        public void start() {}

        @Override
        public void stop() {
            stopping.countDown();
        }

        @Override
        public void close() {
            report("closed");
        }
    }

    static class Batch {

        private final FanOut injected;
        private final Database database;

        Batch(FanOutCustomizer starter, Database database) {
            this.injected = starter.customize("batch", FanOut.limit(1));
            this.database = database;
        }

        void run() throws InterruptedException {
            GRACEFUL.run(() -> {
                Context block = Context.current();
                database.write("saved " + Outcomes.successes(injected.outcomes(List.of("first", "second"), id -> {
                    report("ready");
                    database.stopping.await();
                    assertThatThrownBy(() -> block.run(Pipeline.from(Channel.rendezvous())::count)).isInstanceOf(CancelledException.class);
                    database.write("charged " + id);
                    return id;
                })));
            });
        }
    }

    record Runner(Batch batch) implements CommandLineRunner {

        @Override
        public void run(String... args) throws InterruptedException {
            batch.run();
        }
    }

    @EnableScheduling
    record ScheduledJob(Batch batch) {

        @Scheduled(fixedDelay = 3_600_000)
        void run() throws InterruptedException {
            batch.run();
        }
    }

    record EndlessRunner(Batch batch) implements CommandLineRunner {

        @Override
        public void run(String... args) throws InterruptedException {
            GRACEFUL.run(() -> {
                try {
                    batch.injected.run(() -> {
                        report("ready");
                        Context.sleep(ofHours(1));
                    });
                } catch (CancelledException _) {
                    batch.database.write("saved " + Context.current().cause().orElseThrow().getMessage());
                }
            });
        }
    }

    record ExitingRunner(Batch batch) implements CommandLineRunner {

        @Override
        public void run(String... args) throws InterruptedException {
            GRACEFUL.run(() -> batch.injected.run(() -> System.exit(3)));
        }
    }
}
