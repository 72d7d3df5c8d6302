package dev.braid.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.Propagator;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** P11: providers are found through the caller's context class loader. Each test loads its own copy of Braid. */
class ApplicationProvidersTest {

    private static final ClassLoader JDK = ClassLoader.getPlatformClassLoader();
    private static final List<String> ALL_SEE_ACME = List.of("acme", "acme", "acme", "acme", "1 provided");

    @TempDir
    Path directory;

    private URL services;

    public static final class Application implements Propagator.Provider, Callable<List<String>> {

        private static final ThreadLocal<String> TENANT = new ThreadLocal<>();
        private static int provided;

        @Override
        public List<Propagator> propagators() {
            if (Thread.currentThread().getContextClassLoader() != getClass().getClassLoader()) {
                throw new IllegalStateException("a stale copy of the provider was used");
            }
            provided++;
            return List.of(Propagator.of(TENANT));
        }

        @Override
        public List<String> call() throws Exception {
            FanOut policy = FanOut.limit(1);
            TENANT.set("acme");
            try (ExecutorService executor = policy.executor()) {
                return List.of(
                        policy.call(Application::tenant),
                        policy.call(() -> policy.call(Application::tenant)),
                        executor.submit(Application::tenant).get(),
                        Pipeline.of(1).flatMap(n -> Pipeline.of(n).parallel(policy, _ -> tenant())).toList().getFirst(),
                        provided + " provided");
            }
        }

        private static String tenant() {
            return String.valueOf(TENANT.get());
        }
    }

    /** Prefers its own copy of the application, as the restart class loader of Spring Boot DevTools does. */
    private static final class RestartLoader extends URLClassLoader {

        RestartLoader(ClassLoader parent) {
            super(new URL[] {locationOf(Application.class)}, parent);
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            Class<?> known = findLoadedClass(name);
            return known != null ? known : name.equals(Application.class.getName()) ? findClass(name) : super.loadClass(name, resolve);
        }
    }

    @BeforeEach
    void declareProvider() throws IOException {
        declare(Application.class.getName());
        services = directory.toUri().toURL();
    }

    @Test
    void P11_each_restart_propagates_its_own_thread_local() throws Exception {
        try (var base = loader(JDK, locationOf(FanOut.class), locationOf(Application.class), services)) {
            assertThat(run(new RestartLoader(base))).isEqualTo(ALL_SEE_ACME);
            assertThat(run(new RestartLoader(base))).isEqualTo(ALL_SEE_ACME);
        }
    }

    @Test
    void P11_applications_that_share_Braid_each_have_their_own_providers() throws Exception {
        try (var shared = loader(JDK, locationOf(FanOut.class));
                var first = loader(shared, locationOf(Application.class), services);
                var second = loader(shared, locationOf(Application.class), services);
                var undeclared = loader(shared, locationOf(Application.class))) {
            assertThat(List.of(run(first), run(second))).containsOnly(ALL_SEE_ACME);
            assertThat(run(undeclared)).containsOnly("null", "0 provided");
            System.gc();

            assertThat(run(first)).isEqualTo(ALL_SEE_ACME);
        }
    }

    @Test
    void a_discarded_loader_is_not_kept_alive() throws Exception {
        try (var base = loader(JDK, locationOf(FanOut.class), locationOf(Application.class), services)) {
            WeakReference<ClassLoader> discarded = restartOnce(base);

            while (!discarded.refersTo(null)) { // the test's timeout interrupts this
                System.gc();
                Thread.sleep(10);
            }

            assertThat(run(new RestartLoader(base))).isEqualTo(ALL_SEE_ACME);
        }
    }

    @Test
    void the_providers_of_another_copy_of_Braid_are_ignored() throws Exception {
        try (var other = loader(JDK, locationOf(FanOut.class), locationOf(Application.class), services)) {
            assertThat(withContextLoader(other, () -> FanOut.limit(1).call(() -> "done"))).isEqualTo("done");
        }
    }

    @Test
    void a_broken_provider_fails_only_the_calls_of_its_own_application() throws Exception {
        declare("shop.Misspelled");
        try (var shared = loader(JDK, locationOf(FanOut.class));
                var broken = loader(shared, locationOf(Application.class), services);
                var healthy = loader(shared, locationOf(Application.class))) {
            assertThatThrownBy(() -> run(broken)).hasMessageContainingAll("Propagator.Provider could not be loaded", "shop.Misspelled");
            assertThat(run(healthy)).contains("0 provided");
        }
    }

    private void declare(String provider) throws IOException {
        Path declarations = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(declarations.resolve(Propagator.Provider.class.getName()), provider);
    }

    private static WeakReference<ClassLoader> restartOnce(ClassLoader base) throws Exception {
        var loader = new RestartLoader(base);
        assertThat(run(loader)).isEqualTo(ALL_SEE_ACME);
        return new WeakReference<>(loader);
    }

    @SuppressWarnings("unchecked")
    private static List<String> run(ClassLoader loader) throws Exception {
        Object application = loader.loadClass(Application.class.getName()).getConstructor().newInstance();
        return withContextLoader(loader, (Callable<List<String>>) application);
    }

    private static <V> V withContextLoader(ClassLoader loader, Callable<V> code) throws Exception {
        var result = new FutureTask<>(code);
        var thread = new Thread(result);
        thread.setContextClassLoader(loader);
        thread.start();
        return result.get();
    }

    private static URLClassLoader loader(ClassLoader parent, URL... classes) {
        return new URLClassLoader(classes, parent);
    }

    private static URL locationOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
