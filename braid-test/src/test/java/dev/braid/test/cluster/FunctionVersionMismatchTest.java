package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.engine.RemoteFunction;
import dev.braid.test.TestCluster;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/** Tests a cluster in which member "b" has a different version of the class that defines the task functions. */
class FunctionVersionMismatchTest {

    /** Defines the task functions. They can use only public classes, because member "b" loads them with a different class loader. */
    private static final class Functions {

        static RemoteFunction<Integer, String, Exception> methodReference() {
            return Functions::work;
        }

        static RemoteFunction<Integer, String, Exception> lambda() {
            return number -> work(number);
        }

        static RemoteFunction<Integer, String, Exception> anonymousClass() {
            return new RemoteFunction<>() {
                @Override
                public String apply(Integer number) throws Exception {
                    return work(number);
                }
            };
        }

        /** Sleeps briefly and returns the name of the current member. */
        static String work(Integer number) throws Exception {
            Context.sleep(ofMillis(100));
            return Thread.currentThread().getContextClassLoader().getName();
        }
    }

    /** Simulates a different version of {@link Functions} by returning different bytes when its class file is read as a resource. */
    private static final class OtherVersionLoader extends ClassLoader {

        OtherVersionLoader(ClassLoader parent) {
            super("b", parent);
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(Functions.class.getName())) {
                return super.loadClass(name, resolve);
            }
            Class<?> known = findLoadedClass(name);
            if (known != null) {
                return known;
            }
            byte[] file = read(super.getResourceAsStream(name.replace('.', '/') + ".class"));
            return defineClass(name, file, 0, file.length);
        }

        @Override
        public InputStream getResourceAsStream(String name) {
            return new ByteArrayInputStream(name.getBytes(StandardCharsets.UTF_8));
        }

        private static byte[] read(InputStream file) {
            try (file) {
                return file.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static Set<String> membersThatRun(RemoteFunction<Integer, String, Exception> function) throws Exception {
        TestCluster cluster = Members.ofSlots(2, "a");
        Thread thread = Thread.currentThread();
        ClassLoader own = thread.getContextClassLoader();
        thread.setContextClassLoader(new OtherVersionLoader(own));
        try {
            cluster.start("b");
        } finally {
            thread.setContextClassLoader(own);
        }
        return Set.copyOf(CALLS.on(cluster).map(numbers(20), function));
    }

    @VirtualTimeTest
    void a_member_with_a_different_class_version_runs_method_references() throws Exception {
        assertThat(membersThatRun(Functions.methodReference())).containsExactlyInAnyOrder("a", "b");
    }

    @VirtualTimeTest
    void a_member_with_a_different_class_version_does_not_run_lambdas() throws Exception {
        assertThat(membersThatRun(Functions.lambda())).containsExactly("a");
    }

    @VirtualTimeTest
    void a_member_with_a_different_class_version_does_not_run_anonymous_classes() throws Exception {
        assertThat(membersThatRun(Functions.anonymousClass())).containsExactly("a");
    }
}
