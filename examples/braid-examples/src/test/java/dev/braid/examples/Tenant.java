package dev.braid.examples;

import dev.braid.FanOut;
import dev.braid.Propagator;
import dev.braid.TaskCallable;
import dev.braid.fixtures.jvm.ChildJvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A thread-local tenant that silently falls back to a default, as a routing data source does. */
public final class Tenant {

    static final ThreadLocal<String> CURRENT = ThreadLocal.withInitial(() -> "default");

    private Tenant() {}

    public static String current() {
        return CURRENT.get();
    }

    public static void select(String tenant) {
        CURRENT.set(tenant);
    }

    /** Returns a JVM in which every call propagates the tenant. The provider is registered in {@code directory}. */
    public static ChildJvm jvmWithProvider(Path directory) throws IOException {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(services.resolve(Propagator.Provider.class.getName()), TenantPropagation.class.getName());
        return ChildJvm.shortLived().classPath(System.getProperty("java.class.path") + File.pathSeparator + directory);
    }

    /** Runs {@code block} in a call that propagates the tenant, so that the calls nested in it inherit the tenant. */
    public static <R, X extends Exception> R callAs(String tenant, TaskCallable<R, X> block) throws X, InterruptedException {
        CURRENT.set(tenant);
        try {
            return FanOut.unlimited().withPropagator(Propagator.of(CURRENT)).call(block);
        } finally {
            CURRENT.remove();
        }
    }
}
