package dev.braid.cli.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobLogLockTest {

    @Test
    void a_file_system_without_locks_causes_a_warning_and_the_log_is_written(@TempDir Path directory) throws IOException {
        Path log = directory.resolve("log");
        List<String> warnings = new ArrayList<>();
        JobLogLock.Locker unsupported = _ -> {
            throw new IOException("No locks available");
        };

        try (var lock = JobLogLock.acquire(Bytes.of(log.toString()), unsupported, warnings::add)) {
            lock.use().write('x');
        }

        assertThat(warnings).singleElement().asString().contains("cannot be locked (No locks available)");
        assertThat(log).hasContent("x");
    }

    @Test
    void locking_fails_if_the_file_is_deleted_concurrently(@TempDir Path directory) {
        Path log = directory.resolve("log");
        JobLogLock.Locker late = file -> Files.deleteIfExists(log) && file.tryLock();

        assertThatThrownBy(() -> JobLogLock.acquire(Bytes.of(log.toString()), late, _ -> {})).hasMessageContaining("another run");
    }
}
