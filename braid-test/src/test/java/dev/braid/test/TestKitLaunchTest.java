package dev.braid.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the test kit in a child JVM: without JUnit, on the module path, and without the required {@code --add-opens} flag. */
@Tag("slow")
class TestKitLaunchTest {

    private static final String OPEN = "--add-opens=java.base/java.lang=";

    @Test
    void virtual_time_works_without_JUnit_on_the_class_path() throws Exception {
        assertThat(java(OPEN + "ALL-UNNAMED", "-cp", paths(FanOut.class, VirtualTime.class, Program.class), Program.class.getName()))
                .startsWith("PT4H\nPT4H\nPT4H\nin unnamed module ");
    }

    @Test
    void virtual_time_works_without_JUnit_on_the_module_path() throws Exception {
        assertThat(java(
                        OPEN + "dev.braid.test",
                        "--patch-module", "dev.braid.test=" + paths(Program.class),
                        "-p", paths(FanOut.class, VirtualTime.class),
                        "-m", "dev.braid.test/" + Program.class.getName()))
                .isEqualTo("PT4H\nPT4H\nPT4H\nin module dev.braid.test\n");
    }

    @Test
    void the_error_for_a_missing_add_opens_flag_shows_the_flag_to_add() throws Exception {
        assertThat(java("-cp", paths(FanOut.class, VirtualTime.class, Program.class), Program.class.getName()))
                .contains("IllegalStateException: virtual time: scheduling virtual threads requires access to JDK internals")
                .contains("    --add-opens java.base/java.lang=ALL-UNNAMED\n");
    }

    @Test
    void on_the_module_path_the_suggested_add_opens_flag_includes_the_module_name() throws Exception {
        assertThat(java(
                        "--patch-module", "dev.braid.test=" + paths(Program.class),
                        "-p", paths(FanOut.class, VirtualTime.class),
                        "-m", "dev.braid.test/" + Program.class.getName()))
                .contains("    --add-opens java.base/java.lang=dev.braid.test\n");
    }

    private static String paths(Class<?>... types) {
        List<String> paths = new ArrayList<>();
        for (Class<?> type : types) {
            paths.add(Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString())).toString());
        }
        return String.join(File.pathSeparator, paths);
    }

    private static String java(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output;
    }
}
