package dev.braid.scope;

import static dev.braid.scope.PartPolicyTest.after;
import static dev.braid.support.Simulation.sleep;
import static dev.braid.support.Simulation.withSchedule;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.TaskCallable;
import dev.braid.support.LogRecorder;
import java.io.IOException;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The failure of an optional part is logged unless its outcome was checked. */
class PartFailureLogTest {

    private static final FanOut PAGES = FanOut.unlimited().withName("page");

    @RegisterExtension
    final LogRecorder log = new LogRecorder();

    @Test
    void a_failure_behind_a_fallback_is_logged_even_if_the_block_asked_which_parts_are_missing() {
        withSchedule(1, _ -> PAGES.parts(page -> page.optional("recs", PartFailureLogTest::down).or("fallback") + page.missing()));

        assertThat(log.messages()).singleElement().asString().startsWith("page: optional part (recs) failed");
    }

    @Test
    void checked_failures_and_cancelled_parts_are_not_logged() {
        withSchedule(1, _ -> PAGES.withTimeout(ofSeconds(2)).parts(page -> {
            page.optional("checked", PartFailureLogTest::down).outcome();
            page.optional("unneeded", PAGES, after(9));
            sleep(1);
            page.cancelOptional();
            return page.optional("slow", PAGES, after(9)).or("fallback");
        }));

        assertThat(log.messages()).isEmpty();
    }

    @Test
    void an_outage_is_logged_once_a_minute_with_a_count() {
        withSchedule(1, _ -> {
            for (int second = 0; second <= 60; second++) {
                serve("recs", PartFailureLogTest::down);
                sleep(1);
            }
        });

        assertThat(log.messages()).hasSize(2).last().asString().contains("59 more since the last warning");
    }

    @Test
    void an_outage_of_parts_with_dynamic_names_neither_floods_the_log_nor_hides_bugs() {
        withSchedule(1, _ -> {
            for (int i = 0; i < 100; i++) {
                serve("item-" + i, PartFailureLogTest::down);
            }
            assertThat(log.messages()).hasSize(5);

            serve("item-0", () -> Objects.requireNonNull(System.getProperty("no such property")));
            serve("item-0", () -> Objects.requireNonNull(System.getProperty("nor this one")));
        });

        assertThat(log.messages()).hasSize(7);
    }

    private static void serve(String name, TaskCallable<String, ?> call) throws InterruptedException {
        PAGES.parts(page -> page.<String>optional(name, call).or("fallback"));
    }

    private static String down() throws IOException {
        throw new IOException("request " + System.nanoTime() + " failed");
    }
}
