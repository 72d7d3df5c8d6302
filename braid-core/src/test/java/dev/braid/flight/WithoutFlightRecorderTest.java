package dev.braid.flight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that Braid works without Flight Recorder, and does not load the recorder unless recording is in use. */
@Tag("slow")
class WithoutFlightRecorderTest {

    @TempDir
    Path folder;

    @Test
    void braid_runs_on_the_class_path_without_the_jfr_module() throws Exception {
        assertThat(Jdk.run("java", "--limit-modules", "java.base", "-cp", Jdk.classPath(folder), Program.class.getName()))
                .contains("ready\n", "done\n");
        assertThat(Jdk.run("java", "--limit-modules", "java.base", "--list-modules")).doesNotContain("jdk.jfr");
    }

    @Test
    void braid_runs_on_the_module_path_without_the_jfr_module() throws Exception {
        assertThat(Jdk.run(
                        "java",
                        "--limit-modules",
                        "java.base,dev.braid",
                        "-p",
                        Jdk.BRAID,
                        "--add-modules",
                        "dev.braid",
                        "-cp",
                        Jdk.program(folder),
                        Program.class.getName()))
                .contains("ready\n", "done\n");
    }

    /** Application servers hide modules that an application does not ask for. */
    @Test
    void braid_runs_when_a_class_loader_hides_the_jfr_module() throws Exception {
        var hiding = new ClassLoader(ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.startsWith("jdk.jfr.")) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        };
        URL[] classPath = {Path.of(Jdk.BRAID).toUri().toURL(), Path.of(Jdk.program(folder)).toUri().toURL()};
        try (var loader = new URLClassLoader(classPath, hiding)) {
            var main = loader.loadClass(Program.class.getName()).getDeclaredMethod("main", String[].class);
            main.setAccessible(true);

            assertThatThrownBy(() -> loader.loadClass("jdk.jfr.Event")).isInstanceOf(ClassNotFoundException.class);
            assertThatCode(() -> main.invoke(null, (Object) new String[0])).doesNotThrowAnyException();
        }
    }

    /** Creating the first event in a JVM takes about 80 ms, because the recorder then registers all of the JDK's events. */
    @Test
    void no_event_class_is_loaded_before_a_recording_starts() throws Exception {
        assertThat(Jdk.run("java", "-Xlog:class+load", "-cp", Jdk.classPath(folder), Program.class.getName()))
                .contains(" dev.braid.internal.flight.Flight ")
                .doesNotContain(" jdk.jfr.Event ")
                .doesNotContain(" dev.braid.internal.flight.RunEvent ");
    }
}
