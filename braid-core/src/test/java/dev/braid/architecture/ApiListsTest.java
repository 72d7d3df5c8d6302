package dev.braid.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how {@link PublicApi} checks and updates its two lists. */
class ApiListsTest {

    private static final List<String> RELEASED = List.of("map", "race");
    private static final List<String> GROWN = List.of("keyed", "map", "race");

    private Path current;
    private Path frozen;

    @BeforeEach
    void release(@TempDir Path directory) throws IOException {
        current = Files.write(directory.resolve("current.txt"), RELEASED);
        frozen = Files.write(directory.resolve("frozen.txt"), RELEASED);
    }

    @Test
    void an_update_appends_each_new_line_to_the_frozen_list_once() throws IOException {
        PublicApi.update(current, frozen, GROWN);
        PublicApi.update(current, frozen, GROWN);

        PublicApi.assertListed(current, frozen, GROWN);
        assertThat(Files.readAllLines(frozen)).containsExactly("map", "race", "keyed");
    }

    @Test
    void an_update_cannot_remove_what_an_earlier_update_added() throws IOException {
        PublicApi.update(current, frozen, GROWN);
        PublicApi.update(current, frozen, RELEASED);

        assertThatThrownBy(() -> PublicApi.assertListed(current, frozen, RELEASED))
                .hasMessageContainingAll("restore the missing API", "keyed");
    }

    @Test
    void the_check_fails_if_the_frozen_list_has_fallen_behind() throws IOException {
        Files.write(current, GROWN);

        assertThatThrownBy(() -> PublicApi.assertListed(current, frozen, GROWN)).hasMessageContainingAll("braid.api.update", "frozen.txt");
    }
}
