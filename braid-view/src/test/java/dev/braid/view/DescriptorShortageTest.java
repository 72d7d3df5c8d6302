package dev.braid.view;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.fixtures.jvm.ChildJvm;
import dev.braid.view.internal.file.ClosingView;
import dev.braid.view.internal.file.FileFormat;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests a report whose file cannot be reopened, because the process has run out of file descriptors. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class DescriptorShortageTest {

    @Test
    void the_warning_is_logged_after_the_shortage(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("run.html");
        List<String> command = new ArrayList<>(List.of("sh", "-c", "ulimit -n 256 && exec \"$@\"", "sh"));
        // With container support, the JVM briefly opens files of its own, which could free a descriptor during the shortage.
        command.addAll(ChildJvm.shortLived().options("-XX:-UseContainerSupport").command(Program.class, file.toString()).command());
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();

        String output = new String(process.getInputStream().readAllBytes(), UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output).containsSubsequence("after the shortage", "run.html is incomplete");
    }

    static final class Program {

        private Program() {}

        public static void main(String[] args) throws Exception {
            var view = new ClosingView(Path.of(args[0]), FileFormat.REPORT, _ -> {});
            var _ = ViewFile.recordTo("warmup", _ -> view); // loading a class from a directory needs a descriptor too
            List<FileInputStream> open = new ArrayList<>();
            Observer report = ViewFile.recordTo(args[0], onFailure -> {
                try {
                    while (open.size() < 256) {
                        open.add(new FileInputStream(args[0]));
                    }
                } catch (FileNotFoundException exhausted) {
                    onFailure.accept(exhausted);
                }
                return view;
            });
            for (FileInputStream stream : open) {
                stream.close();
            }
            var warning = new CompletableFuture<LogRecord>();
            Logger.getLogger("dev.braid.view").setFilter(warning::complete);
            FanOut.limit(1).withObserver(report).run(() -> {});
            System.out.println("after the shortage: " + new SimpleFormatter().format(warning.get(10, TimeUnit.MINUTES)));
        }
    }
}
