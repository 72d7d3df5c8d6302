package dev.braid.spring.shutdown;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.braid.FanOut;
import dev.braid.spring.FanOutCustomizer;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/** Tests that background jobs can start runs during shutdown, as long as Spring is waiting for the jobs. */
class JobShutdownTest {

    @Configuration(proxyBeanMethods = false)
    @EnableAsync
    @EnableScheduling
    static class Application {

        @Bean
        FanOut fanOut(FanOutCustomizer baseContext) {
            return baseContext.customize("fanOut", FanOut.unlimited());
        }

        @Bean(defaultCandidate = false)
        ThreadPoolTaskExecutor pool() {
            return new ThreadPoolTaskExecutor();
        }

        @Bean(defaultCandidate = false, destroyMethod = "close")
        ExecutorService plain() {
            return Executors.newVirtualThreadPerTaskExecutor();
        }

        @Bean(defaultCandidate = false)
        ExecutorService braided(FanOut fanOut) {
            return fanOut.executor();
        }
    }

    static class Jobs {

        private final CompletableFuture<Runnable> scheduled = new CompletableFuture<>();

        @Async
        void onBoot(Runnable job) {
            job.run();
        }

        @Async("plain")
        void onPlain(Runnable job) {
            job.run();
        }

        @Async("braided")
        void onBraided(Runnable job) {
            job.run();
        }

        void schedule(Runnable job) {
            scheduled.complete(job);
        }

        @Scheduled(fixedDelayString = "1d")
        void onSchedule() {
            scheduled.join().run();
        }
    }

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withUserConfiguration(Application.class, Jobs.class)
            .withConfiguration(AutoConfigurations.of(
                    BraidShutdownAutoConfiguration.class,
                    LifecycleAutoConfiguration.class,
                    TaskExecutionAutoConfiguration.class,
                    TaskSchedulingAutoConfiguration.class))
            .withPropertyValues("spring.lifecycle.timeout-per-shutdown-phase=1h");

    @ParameterizedTest(name = "{0}, virtual threads: {1}, await-termination: {2}")
    @CsvSource({
        "boot, false, false", "boot, false, true", "boot, true, true",
        "scheduled, false, false", "scheduled, false, true", "scheduled, true, false",
        "pool, false, false", "plain, true, false", "braided, true, false"
    })
    void a_job_may_start_runs_while_spring_waits_for_it(String executor, boolean virtual, boolean awaits) {
        ApplicationContextRunner configured = application.withPropertyValues("spring.threads.virtual.enabled=" + virtual);
        if (awaits) {
            configured = configured.withPropertyValues(
                    "spring.task.execution.shutdown.await-termination=true",
                    "spring.task.execution.shutdown.await-termination-period=1h",
                    "spring.task.scheduling.shutdown.await-termination=true",
                    "spring.task.scheduling.shutdown.await-termination-period=1h");
        }
        configured.run(context -> {
            FanOut policy = context.getBean(FanOut.class);
            Thread closing = Thread.currentThread();
            String step = awaits || executor.equals("plain") ? "destroySingletons" : "stopBeans";
            Lifecycle shutdown = context.getBean(ShutdownLifecycle.class);
            Future<String> job = start(context, executor, () -> {
                awaitUntil(() -> !shutdown.isRunning() && isWaitingIn(closing, step));
                try (ExecutorService late = policy.executor()) {
                    return policy.call(() -> "run") + late.submit(() -> " and task").get();
                }
            });

            context.close();

            assertThat(job.get()).isEqualTo("run and task");
        });
    }

    @Test
    void a_run_that_a_job_starts_during_shutdown_is_eventually_cancelled() {
        application.withPropertyValues("braid.shutdown.time-to-cancel=3599900ms").run(context -> {
            FanOut policy = context.getBean(FanOut.class);
            Lifecycle shutdown = context.getBean(ShutdownLifecycle.class);
            Future<Boolean> job = start(context, "boot", () -> {
                awaitUntil(() -> !shutdown.isRunning());
                return policy.call(() -> new CountDownLatch(1).await(1, TimeUnit.DAYS));
            });

            context.close();

            assertThatThrownBy(job::get).hasRootCauseMessage("the application is shutting down");
        });
    }

    @Test
    void P1_shutdown_waits_for_a_task_submitted_by_a_job_before_destroying_beans() {
        application.run(context -> {
            Thread closing = Thread.currentThread();
            Lifecycle pool = context.getBean("pool", Lifecycle.class);
            ExecutorService braided = context.getBean("braided", ExecutorService.class);
            var destroyed = new FutureTask<>(() -> {
                awaitUntil(() -> braided.isShutdown() || isWaitingIn(closing, "joinLateRuns"));
                return braided.isShutdown();
            });
            var _ = start(context, "pool", () -> {
                awaitUntil(() -> !pool.isRunning());
                braided.execute(destroyed);
                return true;
            });

            context.close();

            assertThat(destroyed.get()).as("the executor bean must not be shut down while the task is running").isFalse();
        });
    }

    @Test
    void an_unawaited_job_does_not_delay_shutdown_and_cannot_start_runs_afterward() {
        application.withPropertyValues("spring.threads.virtual.enabled=true").run(context -> {
            FanOut policy = context.getBean(FanOut.class);
            var closed = new CountDownLatch(1);
            Future<String> job = start(context, "boot", () -> {
                closed.await();
                return policy.call(() -> "run");
            });

            context.close();
            closed.countDown();

            assertThatThrownBy(job::get).hasRootCauseMessage("the application is shutting down");
        });
    }

    /** Submits a job to the named executor and waits until the job is running. */
    private static <R> Future<R> start(ApplicationContext context, String executor, Callable<R> body) throws InterruptedException {
        var started = new CountDownLatch(1);
        var job = new FutureTask<>(() -> {
            started.countDown();
            return body.call();
        });
        Jobs jobs = context.getBean(Jobs.class);
        switch (executor) {
            case "boot" -> jobs.onBoot(job);
            case "plain" -> jobs.onPlain(job);
            case "braided" -> jobs.onBraided(job);
            case "scheduled" -> jobs.schedule(job);
            default -> context.getBean(executor, Executor.class).execute(job);
        }
        jobs.schedule(() -> {}); // unblock the @Scheduled method if this test does not use it
        started.await();
        return job;
    }

    private static void awaitUntil(Callable<Boolean> condition) {
        await().dontCatchUncaughtExceptions().pollInterval(Duration.ofMillis(2)).atMost(Duration.ofMinutes(10)).until(condition);
    }

    private static boolean isWaitingIn(Thread thread, String method) {
        return Stream.of(thread.getStackTrace()).anyMatch(frame -> frame.getMethodName().equals(method))
                && thread.getState() != Thread.State.RUNNABLE;
    }
}
