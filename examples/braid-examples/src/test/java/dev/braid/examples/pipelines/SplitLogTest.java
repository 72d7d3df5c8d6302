package dev.braid.examples.pipelines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SplitLogTest {

    @TempDir
    Path directory;

    @Test
    void each_host_gets_a_file_with_its_lines_in_order() throws IOException, InterruptedException {
        List<String> lines = IntStream.range(0, 2_000).mapToObj(i -> "10.0.0." + i % 100 + " GET /" + i).toList();
        Path log = Files.write(directory.resolve("all"), lines);

        assertThat(SplitLog.split(log, directory)).isEqualTo(2_000);

        for (int host = 0; host < 100; host++) {
            String prefix = "10.0.0." + host + " ";
            assertThat(Files.readAllLines(directory.resolve(prefix.strip() + ".log")))
                    .isEqualTo(lines.stream().filter(line -> line.startsWith(prefix)).toList());
        }
    }

    @Test
    void a_host_name_cannot_escape_the_output_directory() throws IOException, InterruptedException {
        Path inner = Files.createDirectory(directory.resolve("inner"));

        SplitLog.split(Files.writeString(directory.resolve("all"), "../x GET /\n.. GET /\n"), inner);

        try (var files = Files.list(inner)) {
            assertThat(files).hasSize(2);
        }
    }
}
