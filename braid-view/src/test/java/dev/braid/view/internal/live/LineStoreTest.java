package dev.braid.view.internal.live;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.view.internal.live.LineStore.Entry;
import org.junit.jupiter.api.Test;

class LineStoreTest {

    private final LineStore lines = new LineStore(3 * LineStore.LINE_OVERHEAD + 20);

    private void store(long run, String... texts) {
        for (String text : texts) {
            lines.add(run, text);
        }
    }

    @Test
    void a_full_store_evicts_finished_runs_but_keeps_active_runs() throws Exception {
        store(0, "head");
        store(1, "in", "progress");
        store(2, "first");
        store(3, "second");
        lines.end(2);
        lines.end(3);
        store(1, "still");

        assertThat(lines.read(0, ZERO)).extracting(Entry::text).containsExactly("head", "in", "progress", "still");
    }

    @Test
    void only_the_last_thousand_finished_runs_are_kept() throws Exception {
        var roomy = new LineStore(1_000_000);
        for (int run = 1; run <= 1_500; run++) {
            roomy.add(run, "run " + run);
            roomy.end(run);
        }

        assertThat(roomy.read(0, ZERO)).hasSize(1_000).first().extracting(Entry::text).isEqualTo("run 501");
    }

    @Test
    void a_full_store_requests_a_summary_only_for_a_large_run() throws Exception {
        var roomy = new LineStore(10_000);
        assertThat(roomy.addTasks(1, "x".repeat(9_800))).isFalse();

        assertThat(roomy.addTasks(2, "small")).isFalse();
        assertThat(roomy.addTasks(1, "large")).isTrue();

        roomy.replaceTasks(1, "summary");
        assertThat(roomy.read(0, ZERO)).extracting(Entry::text).containsExactly("small", "summary");
    }

    @Test
    void an_oversized_summary_does_not_trigger_another_summary_on_the_next_line() {
        var roomy = new LineStore(10_000);
        roomy.replaceTasks(1, "x".repeat(20_000));

        assertThat(roomy.addTasks(1, "news")).isFalse();
    }

    @Test
    void a_large_store_is_read_in_batches() throws Exception {
        var roomy = new LineStore();
        for (int line = 0; line < 30; line++) {
            roomy.add(1, "x".repeat(100_000));
        }

        assertThat(roomy.read(0, ZERO)).hasSize(10);
    }

    @Test
    void a_reader_resumes_after_the_last_line_it_received() throws Exception {
        store(1, "a", "b", "c");

        assertThat(lines.textAfter(2)).isEqualTo("c\n{\"next\":3}\n");
        assertThat(lines.textAfter(3)).isEqualTo("{\"next\":3}\n");
    }

    @Test
    void a_closed_store_ignores_new_lines() throws Exception {
        store(1, "a");
        lines.close();
        store(1, "b");

        assertThat(lines.read(0, ZERO)).extracting(Entry::text).containsExactly("a");
    }
}
