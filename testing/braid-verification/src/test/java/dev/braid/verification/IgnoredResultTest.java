package dev.braid.verification;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles a sample user program against braid-core alone, without the Error Prone annotations on the class path. */
class IgnoredResultTest {

    private static final String PROGRAM = """
            package app;

            import dev.braid.Context;
            import dev.braid.FanOut;
            import dev.braid.Permits;
            import dev.braid.Retry;
            import dev.braid.engine.RemoteFanOut;
            import dev.braid.pipeline.Pipeline;
            import java.time.Duration;
            import java.util.List;

            class App {
                void run(FanOut policy, RemoteFanOut remote, Retry retry, Permits permits, Pipeline<String> lines) throws Exception {
                    policy.withTimeout(Duration.ofSeconds(1)); // no effect
                    remote.withTag("gpu"); // no effect
                    retry.onTimeout(); // no effect
                    permits.withMaxWaiting(1); // no effect
                    Context.shielded(); // no effect
                    FanOut.keyed(List.of(1)); // no effect
                    Pipeline.of("a"); // no effect
                    lines.parallel(policy, String::trim); // no effect
                    lines.under(options -> options.withName("lines")); // no effect

                    policy.withTimeout(Duration.ofSeconds(1)).map(List.of("a"), String::trim);
                    remote.map(List.of("a"), String::trim);
                    permits.tryRun(() -> {});
                    Context.callUnchecked(() -> 1);
                    Context.current().withCancel().cancel();
                    lines.parallel(policy, String::trim).count();
                    lines.toList();
                    lines.first();
                    var _ = policy.withLimit(1);
                }
            }
            """;

    @Test
    void error_prone_reports_exactly_the_calls_that_have_no_effect(@TempDir Path directory) throws Exception {
        List<String> options = new ArrayList<>(List.of("-cp", core(), "-processorpath", System.getProperty("java.class.path")));
        options.addAll(List.of("-proc:none", "-XDcompilePolicy=simple", "--should-stop=ifError=FLOW", "-Xplugin:ErrorProne"));
        for (String name : List.of("api", "code", "comp", "file", "main", "model", "parser", "processing", "tree", "util")) {
            options.add("-J--add-opens=jdk.compiler/com.sun.tools.javac." + name + "=ALL-UNNAMED");
        }
        List<String> mistakes = PROGRAM.lines().filter(line -> line.endsWith("// no effect")).toList();

        List<String> output = compile(directory, options).lines().toList();

        assertThat(output).containsAll(mistakes).filteredOn(line -> line.contains("[CheckReturnValue]")).hasSameSizeAs(mistakes);
    }

    @Test
    void javac_does_not_warn_about_missing_annotations_on_the_class_path(@TempDir Path directory) throws Exception {
        assertThat(compile(directory, List.of("-Xlint:all", "-cp", core()))).isEmpty();
    }

    @Test
    void javac_does_not_warn_about_missing_annotations_on_the_module_path(@TempDir Path directory) throws Exception {
        Path module = Files.writeString(directory.resolve("module-info.java"), "module app { requires dev.braid; }");

        assertThat(compile(directory, List.of("-Xlint:all", "-p", core(), module.toString()))).isEmpty();
    }

    private static String core() throws Exception {
        return Path.of(FanOut.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
    }

    private static String compile(Path directory, List<String> options) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "javac").toString());
        command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-d", directory.toString()));
        command.addAll(options);
        command.add(Files.writeString(directory.resolve("App.java"), PROGRAM).toString());
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().remove("JAVA_TOOL_OPTIONS"); // otherwise the JVM prints a notice to the output
        Process javac = builder.start();
        String output = new String(javac.getInputStream().readAllBytes(), UTF_8);
        javac.waitFor();
        return output;
    }
}
