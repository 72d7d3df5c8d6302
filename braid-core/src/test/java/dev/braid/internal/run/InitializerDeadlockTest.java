package dev.braid.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.TaskCallable;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.LogRecorder;
import dev.braid.support.Polling;
import dev.braid.support.SmallJvm;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A deadlock blocks threads forever, so each program has its own JVM, with a fixed number of carriers. The JVMs run concurrently. */
@Tag("slow")
class InitializerDeadlockTest {

    private static final ExecutorService JVMS = Executors.newCachedThreadPool();
    private static final Future<List<String>> CALLS = start(CallsInInitializers.class, 32);
    private static final Future<List<String>> SOCKET = start(SocketInInitializer.class, 3);
    private static final Future<List<String>> HEALTHY = start(Healthy.class, 3);

    @AfterAll
    static void stop() {
        JVMS.shutdownNow();
    }

    @Test
    void one_warning_lists_all_deadlocked_initializers_and_a_blocked_logger_does_not_delay_deadlines() throws Exception {
        assertThat(CALLS.get()).satisfiesExactly(
                warning -> assertThat(warning)
                        .startsWith("deadlock: the static initializer of ")
                        .contains(CallsInInitializers.CLASSES.stream().map(Class::getName).toList())
                        .endsWith("Move the call out of the static initializer."),
                last -> assertThat(last).isEqualTo("the deadline fired"));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_warning_names_the_initializer_that_waits_for_a_socket_while_all_carriers_are_pinned() throws Exception {
        assertThat(SOCKET.get()).singleElement().asString()
                .startsWith("deadlock: the static initializer of " + SocketInInitializer.Pool.class.getName() + " is waiting for")
                .contains("Initialize the class before the tasks start");
    }

    @Test
    void slow_initializers_and_long_calls_are_not_reported() throws Exception {
        assertThat(HEALTHY.get()).containsExactly(
                "all carriers wait for a slow initializer: no deadlock",
                "an initializer reads a socket while a carrier is free: no deadlock",
                "an earlier task waits for an initializer that makes a long call: no deadlock",
                "an initializer's call waits for another slow initializer: no deadlock",
                "an initializer's CPU-bound tasks have finished");
    }

    @Test
    void waiting_for_a_socket_or_in_Object_wait_is_not_mistaken_for_waiting_for_class_initialization() throws Exception {
        try (ServerSocket server = Support.listen()) {
            Thread platform = Thread.currentThread();
            Callable<Object> objectWait = () -> {
                platform.join();
                return 1;
            };
            for (Callable<Object> wait : List.<Callable<Object>>of(server::accept, objectWait)) {
                Thread thread = Thread.startVirtualThread(new FutureTask<>(wait));
                try {
                    while (thread.getState() != Thread.State.WAITING) {
                        Polling.pause();
                    }
                    assertThat(InitializerDeadlock.isUnmountedForClass(thread)).isFalse();
                } finally {
                    thread.interrupt();
                    thread.join();
                }
            }
        }
    }

    private static Future<List<String>> start(Class<?> program, int carriers) {
        List<String> options = List.of(
                "-cp", System.getProperty("java.class.path"), // LogRecorder needs JUnit
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Djdk.virtualThreadScheduler.parallelism=" + carriers);
        return JVMS.submit(() -> SmallJvm.run(options, program, "").lines().toList());
    }

    /** Helpers shared by the test programs. */
    static final class Support {

        static final FanOut POLICY = FanOut.unlimited().withGrace(Duration.ofMillis(1));
        static final CountDownLatch LOGGED = new CountDownLatch(1);

        private Support() {}

        /** Prints what Braid logs, and then blocks the logging thread forever. */
        @SuppressWarnings("NullAway") // the recorder ignores the extension context
        static void printLog() {
            var log = new LogRecorder();
            log.setListener(message -> {
                System.out.println(message);
                LOGGED.countDown();
                new Semaphore(0).acquireUninterruptibly();
            });
            log.beforeEach(null);
        }

        static <T> T unchecked(Callable<T> action) {
            try {
                return action.call();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }

        static Class<?> initialize(Class<?> type) {
            return unchecked(() -> MethodHandles.lookup().ensureInitialized(type));
        }

        static ServerSocket listen() {
            return unchecked(() -> new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
        }

        static int readFrom(ServerSocket server) throws IOException {
            try (var client = new Socket(server.getInetAddress(), server.getLocalPort())) {
                return client.getInputStream().read();
            }
        }
    }

    /** Calls each form with a lambda from a static initializer. */
    static final class CallsInInitializers {

        static final List<Class<?>> CLASSES = List.of(
                InCall.class, InMap.class, InScope.class, InAll.class, InStream.class, InPipeline.class, InStage.class,
                InStageReader.class, InComputation.class, InNestedCall.class, OnVirtualThread.class);

        private static final Phaser ALL_INITIALIZING = new Phaser(CLASSES.size());

        private CallsInInitializers() {}

        public static void main(String[] args) throws InterruptedException {
            Support.printLog();
            for (Class<?> type : CLASSES) {
                (type == OnVirtualThread.class ? Thread.ofVirtual() : Thread.ofPlatform().daemon()).start(() -> Support.initialize(type));
            }
            Support.LOGGED.await();
            try {
                FanOut.unlimited().withTimeout(Duration.ofMillis(1)).call(() -> new CompletableFuture<>().get());
            } catch (DeadlineExceededException _) {
                System.out.println("the deadline fired");
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }

        private static Object together(Callable<Object> call) {
            ALL_INITIALIZING.arriveAndAwaitAdvance();
            return Support.unchecked(call);
        }

        private static Object callNested(TaskCallable<Object, RuntimeException> task) throws InterruptedException {
            return Support.POLICY.call(() -> Support.POLICY.call(task));
        }

        interface InCall {
            Object VALUE = together(() -> Support.POLICY.call(() -> 1));
        }

        interface InMap {
            Object VALUE = together(() -> Support.POLICY.map(List.of(1, 2), i -> i));
        }

        interface InScope {
            Object VALUE = together(() -> Support.POLICY.scope(scope -> {
                scope.fork(() -> 1);
                scope.join();
                return 1;
            }));
        }

        interface InAll {
            Object VALUE = together(() -> Support.POLICY.all(() -> 1, () -> 2, Integer::sum));
        }

        interface InStream {
            Object VALUE = together(() -> Support.POLICY.stream(List.of(1, 2), i -> i).toList());
        }

        interface InPipeline {
            Object VALUE = together(() -> Pipeline.of(1).map(i -> i).under(Support.POLICY).toList());
        }

        interface InStage {
            Object VALUE = together(() -> Pipeline.of(1).parallel(Support.POLICY.withLimit(2), i -> i).toList());
        }

        interface InStageReader {
            Object VALUE = together(() -> Pipeline.of(1).parallel(Support.POLICY.withLimit(2), i -> i).stream().toList());
        }

        interface InComputation {
            Object VALUE = together(() -> Support.POLICY.forComputing().map(List.of(1, 2), i -> i));
        }

        interface InNestedCall {
            Object VALUE = together(() -> callNested(() -> 1));
        }

        interface OnVirtualThread {
            Object VALUE = together(() -> Support.POLICY.call(() -> 1));
        }
    }

    /** A program whose tasks trigger a static initializer that reads from a socket. */
    static final class SocketInInitializer {

        private static final ServerSocket SERVER = Support.listen();

        private SocketInInitializer() {}

        public static void main(String[] args) throws InterruptedException {
            Support.printLog();
            Thread.ofPlatform().daemon().start(() -> Support.unchecked(() -> Support.POLICY.map(List.of(1, 2, 3, 4), _ -> usePool())));
            Support.LOGGED.await();
        }

        /** Since JDK 26, a thread that waits for class initialization pins its carrier only if the thread uses reflection. */
        private static Object usePool() {
            return Runtime.version().feature() >= 26 ? Support.initialize(Pool.class) : Pool.GREETING;
        }

        interface Pool {
            int GREETING = Support.unchecked(() -> Support.readFrom(SERVER));
        }
    }

    /**
     * Pauses healthy programs in the state that most resembles a deadlock, and runs deadlock detection as if the grace period had passed.
     */
    static final class Healthy {

        private static final ServerSocket SERVER = Support.listen();
        private static final Semaphore ENTERED = new Semaphore(0);
        private static final Semaphore RELEASED = new Semaphore(0);
        private static final Set<Thread> USERS = ConcurrentHashMap.newKeySet();

        private Healthy() {}

        public static void main(String[] args) throws Exception {
            Support.printLog();

            FutureTask<?> call = start(() -> Support.POLICY.map(List.of(Slow.class, Slow.class, Slow.class), Healthy::use));
            ENTERED.acquire(4);
            System.out.println("all carriers wait for a slow initializer: " + verdict(true));
            release(call);

            call = start(() -> Support.POLICY.map(List.of(Connected.class, Connected.class), Healthy::use));
            ENTERED.acquire(2);
            try (Socket peer = SERVER.accept()) {
                awaitThreadIn("readFrom");
                System.out.println("an initializer reads a socket while a carrier is free: " + verdict(false));
                peer.getOutputStream().write(1);
                call.get();
            }

            call = start(() -> Support.POLICY.scope(scope -> {
                scope.fork(() -> {
                    awaitThreadIn("hold");
                    return use(LongCall.class);
                });
                Support.initialize(LongCall.class);
                scope.join();
                return 1;
            }));
            ENTERED.acquire(2);
            awaitThreadIn("parkForTasks");
            System.out.println("an earlier task waits for an initializer that makes a long call: " + verdict(false));
            release(call);

            FutureTask<?> dependency = start(() -> Support.initialize(Dependency.class));
            ENTERED.acquire();
            call = start(() -> Support.initialize(Dependent.class));
            ENTERED.acquire();
            awaitThreadIn("parkForTasks");
            System.out.println("an initializer's call waits for another slow initializer: " + verdict(false));
            release(dependency);
            call.get();

            Support.initialize(Computed.class);
            System.out.println("an initializer's CPU-bound tasks have finished");
        }

        private static FutureTask<?> start(Callable<Object> action) {
            USERS.clear();
            var task = new FutureTask<>(action);
            Thread.ofPlatform().daemon().start(task);
            return task;
        }

        private static Object use(Class<?> type) {
            USERS.add(Thread.currentThread());
            ENTERED.release();
            return Support.initialize(type);
        }

        private static Object hold() throws InterruptedException {
            ENTERED.release();
            RELEASED.acquire();
            return 1;
        }

        private static void release(FutureTask<?> call) throws Exception {
            RELEASED.release();
            call.get();
        }

        private static void awaitThreadIn(String method) {
            while (LiveRuns.all().stream()
                    .flatMap(run -> Stream.concat(Stream.of(run.caller), run.threads()))
                    .filter(thread -> thread.getState() == Thread.State.WAITING)
                    .flatMap(thread -> Arrays.stream(thread.getStackTrace()))
                    .noneMatch(frame -> frame.getMethodName().equals(method))) {
                Polling.pause();
            }
        }

        private static String verdict(boolean starved) {
            return InitializerDeadlock.find(LiveRuns.all(), USERS, starved).map(InitializerDeadlock::message).orElse("no deadlock");
        }

        /**
         * Computes for longer than the four checks that the watchdog needs to report a deadlock. The watchdog's timer uses the real clock.
         */
        private static int compute(int seed) {
            long end = System.nanoTime() + Duration.ofMillis(2_500).toNanos();
            int value = seed;
            while (System.nanoTime() - end < 0) {
                for (int i = 0; i < 1_000_000; i++) {
                    value = value * 31 + i;
                }
            }
            return value;
        }

        interface Slow {
            Object VALUE = Support.unchecked(Healthy::hold);
        }

        interface Connected {
            Object VALUE = Support.unchecked(() -> Support.readFrom(SERVER));
        }

        interface LongCall {
            Object VALUE = Support.unchecked(() -> Support.POLICY.call(Healthy::hold));
        }

        interface Dependency {
            Object VALUE = Support.unchecked(Healthy::hold);
        }

        interface Dependent {
            Object VALUE = Support.unchecked(() -> Support.POLICY.map(List.of(Dependency.class), Healthy::use));
        }

        interface Computed {
            Object VALUE = Support.unchecked(() -> Support.POLICY.map(List.of(1, 2, 3), Healthy::compute));
        }
    }
}
