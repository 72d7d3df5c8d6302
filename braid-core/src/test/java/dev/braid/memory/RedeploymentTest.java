package dev.braid.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Braid's background threads, such as the leaked-stream detector, must not retain the first caller's class loader or thread-locals. */
@Tag("slow")
class RedeploymentTest {

    private static final InheritableThreadLocal<Object> USER = new InheritableThreadLocal<>();

    @Test
    void an_undeployed_application_that_bundles_Braid_can_be_garbage_collected() throws Exception {
        assertCollected(deploy(ClassLoader.getPlatformClassLoader(), locationOf(FanOut.class), locationOf(DeployedApplication.class)));
    }

    @Test
    void a_shared_copy_of_Braid_does_not_retain_the_first_application_that_called_it() throws Exception {
        try (var shared = new URLClassLoader(new URL[] {locationOf(FanOut.class)}, ClassLoader.getPlatformClassLoader())) {
            assertCollected(deploy(shared, locationOf(DeployedApplication.class)));
        }
    }

    private static URL locationOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    private static void assertCollected(List<WeakReference<Object>> references) throws InterruptedException {
        while (references.stream().anyMatch(reference -> reference.get() != null)) {
            System.gc();
            Thread.sleep(10);
        }

        assertThat(references).hasSize(3).extracting(WeakReference::get).containsOnlyNulls();
    }

    private static List<WeakReference<Object>> deploy(ClassLoader parent, URL... classes) throws Exception {
        var loader = new URLClassLoader(classes, parent);
        var user = new Object();
        var result = new FutureTask<>(() -> {
            Thread.currentThread().setContextClassLoader(loader);
            USER.set(user);
            Callable<?> application = (Callable<?>) loader.loadClass(DeployedApplication.class.getName()).getConstructor().newInstance();
            assertThat(application.getClass()).isNotSameAs(DeployedApplication.class);
            return application.call();
        });
        var caller = new ThreadGroup("of the application") {};
        Thread thread = new Thread(caller, result);
        thread.start();
        assertThat(result.get()).isEqualTo(15);
        thread.join();
        List<WeakReference<Object>> references = new ArrayList<>();
        for (Object each : List.of(loader, user, caller)) {
            references.add(new WeakReference<>(each));
        }
        return references;
    }
}
