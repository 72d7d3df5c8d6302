package dev.braid.context;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Propagator;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.SmallJvm;
import dev.braid.support.Tenants;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** P11: a provider names what every call propagates. Providers apply to a whole JVM, so each test starts one. */
class PropagatorProviderTest {

    @TempDir
    Path directory;

    public static final class Application implements Propagator.Provider {

        static final ThreadLocal<String> TENANT = new ThreadLocal<>();
        static final ScopedValue<String> USER = ScopedValue.newInstance();
        static final AtomicInteger APPLIED = new AtomicInteger();
        static final Propagator COUNTING = () -> () -> {
            APPLIED.incrementAndGet();
            return Propagator.Restore.NOTHING;
        };

        @Override
        public List<Propagator> propagators() {
            return List.of(Propagator.of(TENANT), COUNTING);
        }

        @Override
        public List<ScopedValue<?>> scopedValues() {
            return List.of(USER);
        }

        public static void main(String[] args) throws Exception {
            TENANT.set("acme");
            for (int i = 0; i < 2; i++) {
                try {
                    System.out.println(ScopedValue.where(USER, "ada").call(() -> args[0].equals("once") ? countOne() : callAll()));
                } catch (FanOutException e) {
                    System.out.println(e.getMessage());
                }
            }
        }

        private static int countOne() throws InterruptedException {
            APPLIED.set(0);
            return FanOut.limit(1).withPropagator(COUNTING).call(APPLIED::get);
        }

        private static List<String> callAll() throws Exception {
            try (ExecutorService executor = FanOut.limit(1).executor()) {
                return List.of(
                        FanOut.limit(1).call(Application::current),
                        executor.submit(Application::current).get(),
                        Pipeline.of(1).flatMap(n -> Pipeline.of(n).parallel(FanOut.limit(1), _ -> current())).toList().getFirst());
            }
        }

        private static String current() {
            return TENANT.get() + "/" + USER.orElse("nobody");
        }
    }

    /** Copies the tenant by hand, and restores by clearing. */
    public static final class Handwritten implements Propagator.Provider {

        private static final Tenants TENANTS = new Tenants();

        @Override
        public List<Propagator> propagators() {
            return List.of(TENANTS.clearing());
        }

        public static void main(String[] args) throws Exception {
            TENANTS.tenant.set("acme");
            Pipeline.of("globex", "initech")
                    .flatMap(name -> {
                        TENANTS.tenant.set(name);
                        return Pipeline.range(0, 5).map(n -> TENANTS.see(name, n)).buffer(1).map(n -> TENANTS.see(name, n));
                    })
                    .parallel(FanOut.limit(2).threadPerTask(), n -> n)
                    .count();
            System.out.println(new TreeMap<>(TENANTS.seen()) + " " + TENANTS.current());
        }
    }

    private List<String> run(String provider, String argument) throws Exception {
        return run(provider, Application.class, argument);
    }

    private List<String> run(String provider, Class<?> program, String argument) throws Exception {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(services.resolve(Propagator.Provider.class.getName()), provider);
        String path = String.join(File.pathSeparator, location(FanOut.class), location(Application.class), directory.toString());
        return SmallJvm.run(List.of("-cp", path), program, argument).lines().toList();
    }

    private static String location(Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
    }

    @Test
    void P11_plain_policies_propagate_what_a_provider_names() throws Exception {
        assertThat(run(Application.class.getName(), "all")).hasSize(2).containsOnly("[acme/ada, acme/ada, acme/ada]");
    }

    @Test
    void a_module_can_declare_a_provider() throws Exception {
        Path descriptor = Files.writeString(directory.resolve("module-info.java"),
                "module shop { requires dev.braid; provides dev.braid.Propagator.Provider with shop.Main; }");
        Path main = Files.writeString(directory.resolve("Main.java"), """
                package shop;
                import module dev.braid;
                import java.util.List;
                public class Main implements Propagator.Provider {
                    static final ThreadLocal<String> TENANT = new ThreadLocal<>();
                    public List<Propagator> propagators() { return List.of(Propagator.of(TENANT)); }
                    static void main() throws InterruptedException {
                        TENANT.set("acme");
                        IO.print(FanOut.limit(1).call(TENANT::get));
                    }
                }""");
        String braid = location(FanOut.class);
        String shop = directory.resolve("classes").toString();
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        assertThat(javac.run(System.out, System.err, "-p", braid, "-d", shop, descriptor.toString(), main.toString())).isZero();

        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var builder = new ProcessBuilder(java, "-p", braid + File.pathSeparator + shop, "-m", "shop/shop.Main");
        builder.environment().remove("CLASSPATH");
        Process program = builder.start();

        assertThat(program.getInputStream()).hasContent("acme");
        assertThat(program.waitFor()).isZero();
    }

    @Test
    void a_provided_propagator_that_a_policy_names_too_is_applied_once() throws Exception {
        assertThat(run(Application.class.getName(), "once")).containsExactly("1", "1");
    }

    @Test
    void a_flatMap_passes_on_the_tenant_that_a_provider_copies_by_hand() throws Exception {
        assertThat(run(Handwritten.class.getName(), Handwritten.class, ""))
                .containsExactly("{globex=[globex/nobody], initech=[initech/nobody]} acme/nobody");
    }

    @Test
    void a_provider_that_cannot_be_loaded_fails_every_call() throws Exception {
        assertThat(run("shop.Misspelled", "once"))
                .hasSize(2)
                .allSatisfy(message -> assertThat(message).contains("Propagator.Provider could not be loaded", "shop.Misspelled"));
    }
}
