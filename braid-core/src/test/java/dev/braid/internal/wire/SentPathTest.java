package dev.braid.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.internal.wire.ObjectWriter.SentPath;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SentPathTest {

    private static final Path WITH_BACKSLASHES = Path.of("logs\\2026\\app.log");

    @Test
    void a_path_from_Windows_arrives_with_the_same_names_on_any_system() throws Exception {
        assertThat(send(SentPath.of(WITH_BACKSLASHES, '\\'))).isEqualTo(Path.of("logs", "2026", "app.log"));
    }

    @Test
    void a_backslash_that_is_part_of_a_file_name_arrives_unchanged() throws Exception {
        assertThat(send(WITH_BACKSLASHES)).isEqualTo(WITH_BACKSLASHES);
    }

    private static @Nullable Object send(Object value) throws Exception {
        return new ObjectCodec(SentPathTest.class.getClassLoader(), null).read(ObjectCodec.write(value));
    }
}
