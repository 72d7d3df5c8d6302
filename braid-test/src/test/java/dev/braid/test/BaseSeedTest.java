package dev.braid.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.braid.test.junit.InVirtualTime;
import java.io.IOException;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Tests the system property {@code braid.seed.base}, which makes a whole build reproducible. */
class BaseSeedTest {

    private static final String BASE = "braid.seed.base";

    private final Properties before = (Properties) System.getProperties().clone();

    @AfterEach
    void restoreProperties() {
        System.setProperties(before);
    }

    @Test
    void without_a_base_seed_each_run_has_a_new_seed() {
        System.clearProperty(BASE);

        assertThat(VirtualTime.schedules(3)).doesNotContainAnyElementsOf(VirtualTime.schedules(3));
        assertThat(seedOfRun()).isNotEqualTo(seedOfRun());
    }

    @Test
    void a_base_seed_makes_all_schedules_reproducible() {
        System.setProperty(BASE, "7");

        assertThat(VirtualTime.schedules(100)).hasSize(100).doesNotHaveDuplicates().isEqualTo(VirtualTime.schedules(100));
        assertThat(seedOfRun()).isEqualTo(seedOfRun());
    }

    @Test
    void consecutive_base_seeds_share_no_schedules() {
        System.setProperty(BASE, "7");
        List<Schedule> schedules = VirtualTime.schedules(100);
        String run = seedOfRun();

        System.setProperty(BASE, "8");

        assertThat(VirtualTime.schedules(100)).doesNotContainAnyElementsOf(schedules);
        assertThat(seedOfRun()).isNotEqualTo(run);
    }

    @Test
    void a_replayed_seed_overrides_the_base_seed() {
        System.setProperty(BASE, "7");
        System.setProperty("braid.seed", "0x5eed");

        assertThat(VirtualTime.schedules(100)).containsExactly(new Schedule(0x5eed));
        assertThat(seedOfRun()).contains("seed 0x5eed;");
    }

    @Test
    void the_repetitions_of_a_test_get_distinct_but_reproducible_seeds() {
        System.setProperty(BASE, "7");

        assertThat(seedsOfRepetitions()).hasSize(5).doesNotHaveDuplicates().isEqualTo(seedsOfRepetitions());
    }

    @Test
    void a_base_seed_that_is_not_a_number_is_rejected() {
        System.setProperty(BASE, "today");

        assertThatThrownBy(() -> VirtualTime.schedules(1)).hasMessageStartingWith("-Dbraid.seed.base=today: not a seed");
    }

    private static String seedOfRun() {
        return seedNote(catchThrowable(() -> VirtualTime.run(() -> {
            throw new IOException("shows the seed");
        })));
    }

    private static List<String> seedsOfRepetitions() {
        return EngineTestKit.engine("junit-jupiter").selectors(selectClass(Failing.class)).execute().testEvents().failed().stream()
                .map(event -> seedNote(event.getRequiredPayload(TestExecutionResult.class).getThrowable().orElseThrow()))
                .toList();
    }

    private static String seedNote(Throwable failure) {
        return failure.getSuppressed()[0].toString();
    }

    /** A deliberately failing test that only {@link #seedsOfRepetitions} runs. */
    static class Failing {

        @RepeatedTest(5)
        @InVirtualTime
        void fails_so_that_its_seed_is_reported() throws IOException {
            throw new IOException("shows the seed");
        }
    }
}
