package dev.braid.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.support.SmallJvm;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The first failure in a JVM may be an {@link OutOfMemoryError}, which leaves no memory to load the classes that handle failures. The run
 * must still throw, rather than return with half of its work missing. Each job uses a fresh copy of Braid, in which nothing has failed or
 * been cancelled yet.
 */
@Tag("slow")
class FirstFailureTest {

    @ParameterizedTest
    @EnumSource(ColdJob.class)
    void P2_a_job_throws_even_if_the_classes_that_handle_its_failure_cannot_be_loaded(ColdJob job) throws Exception {
        for (int failingLoads : new int[] {1, 2, 3, 5, 10}) {
            var loader = new ColdLoader();
            Class<?> type = loader.loadClass(ColdJob.class.getName());
            Object coldJob = type.getMethod("valueOf", String.class).invoke(null, job.name());
            Method run = type.getMethod("run", Runnable.class);
            run.invoke(coldJob, (Runnable) () -> {}); // a successful run first, which loads the classes for the normal path

            assertThatThrownBy(() -> run.invoke(coldJob, (Runnable) () -> loader.runOutOfMemory(failingLoads)), "%d loads", failingLoads)
                    .isInstanceOf(InvocationTargetException.class);
        }
    }

    /** The JDK may lose a virtual thread when the heap is full, so the guarantees allow the job to hang, but not to return normally. */
    @ParameterizedTest
    @EnumSource(names = {"FOR_EACH", "FAILING_INPUT", "MAP", "STREAM", "SCOPE", "PIPELINE_FOR_EACH", "PIPELINE_COUNT"})
    void P2_a_job_that_fills_the_heap_of_a_new_JVM_does_not_return_normally(ColdJob job) throws Exception {
        assertThat(SmallJvm.run(List.of("-XX:+UseG1GC", "-Xmx32m"), Program.class, job.name())).isEqualTo("returned\n");
    }

    /** A class loader for a fresh copy of Braid. It can make class loading fail on one thread, as a full heap would. */
    private static final class ColdLoader extends ClassLoader {

        private final AtomicInteger failingLoads = new AtomicInteger();

        /** The thread that has run out of memory, if any; written by that thread. */
        private volatile @Nullable Thread failing;

        ColdLoader() {
            super("cold", ColdLoader.class.getClassLoader());
        }

        void runOutOfMemory(int loads) {
            failingLoads.set(loads);
            failing = Thread.currentThread();
            throw new OutOfMemoryError("Java heap space");
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (Thread.currentThread() == failing && failingLoads.getAndDecrement() > 0) {
                throw new OutOfMemoryError("no memory to load " + name);
            }
            if (!name.startsWith("dev.braid.")) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> known = findLoadedClass(name);
                return known == null ? define(name) : known;
            }
        }

        private Class<?> define(String name) throws ClassNotFoundException {
            try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }

    /**
     * Runs a job twice, and prints a line each time the job returns. During the second execution, the program's own data fills the heap.
     */
    static final class Program {

        private static final long HANG_NANOS = 3_000_000_000L;
        private static final AtomicReference<@Nullable Object> CACHE = new AtomicReference<>();

        private Program() {}

        public static void main(String[] arguments) throws Exception {
            ColdJob job = ColdJob.valueOf(arguments[0]);
            run(job, () -> {});
            LockSupport.parkNanos(0); // links LockSupport for the watchdog thread while memory is still available
            Thread.ofPlatform().daemon().start(() -> {
                LockSupport.parkNanos(HANG_NANOS);
                halt();
            });
            run(job, Program::fillHeap);
        }

        private static void halt() {
            for (int attempt = 0; attempt < 1_000; attempt++) {
                try {
                    CACHE.set(null);
                    Runtime.getRuntime().halt(0);
                } catch (Error full) {
                    // A task is still filling the heap, so try again.
                }
            }
        }

        private static void run(ColdJob job, Runnable halfway) throws Exception {
            try {
                job.run(halfway);
            } finally {
                CACHE.set(null);
            }
            System.out.print("returned\n");
        }

        private static void fillHeap() {
            for (int i = 0; i < Integer.MAX_VALUE; i++) {
                CACHE.set(new Object[] {CACHE.get(), new byte[100]});
            }
        }
    }
}
