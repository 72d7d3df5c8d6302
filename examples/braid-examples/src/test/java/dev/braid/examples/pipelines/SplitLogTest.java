package dev.braid.examples.pipelines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.examples.Tenant;
import java.io.IOException;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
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

        assertThat(split(log, directory)).isEqualTo(2_000);

        for (int host = 0; host < 100; host++) {
            String prefix = "10.0.0." + host + " ";
            assertThat(Files.readAllLines(directory.resolve(prefix.strip() + ".log")))
                    .isEqualTo(lines.stream().filter(line -> line.startsWith(prefix)).toList());
        }
    }

    @Test
    void a_host_name_cannot_escape_the_output_directory() throws IOException, InterruptedException {
        Path inner = Files.createDirectory(directory.resolve("inner"));

        split(Files.writeString(directory.resolve("all"), "../x GET /\n.. GET /\n"), inner);

        try (var files = Files.list(inner)) {
            assertThat(files).hasSize(2);
        }
    }

    @Test
    void a_retry_after_a_failed_read_writes_each_line_once() throws IOException, InterruptedException {
        List<String> lines = IntStream.range(0, 2_000).mapToObj(i -> "host GET /" + i).toList();
        Path log = Files.writeString(directory.resolve("all"), String.join("\n", lines) + "ÿ", StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> split(log, directory)).hasRootCauseInstanceOf(MalformedInputException.class);

        split(Files.write(log, lines), directory);

        assertThat(Files.readAllLines(directory.resolve("host.log"))).isEqualTo(lines);
    }

    @Test
    void an_existing_file_fails_the_split_and_is_left_unchanged() throws IOException {
        Path existing = Files.writeString(directory.resolve("host.log"), "host GET /");
        Path log = Files.copy(existing, directory.resolve("all"));

        assertThatThrownBy(() -> split(log, directory)).hasCauseInstanceOf(FileAlreadyExistsException.class);

        assertThat(existing).hasContent("host GET /");
    }

    @Test
    void the_files_go_to_the_directory_of_the_callers_tenant() throws IOException, InterruptedException {
        Path log = Files.writeString(directory.resolve("all"), "host GET /");
        Files.createDirectory(directory.resolve("default"));
        Files.createDirectory(directory.resolve("acme"));

        Tenant.callAs("acme", () -> SplitLog.split(log, () -> directory.resolve(Tenant.current())));

        assertThat(directory.resolve("acme/host.log")).hasContent("host GET /");
    }

    private static long split(Path log, Path directory) throws IOException, InterruptedException {
        return SplitLog.split(log, () -> directory);
    }
}
