package dev.braid.view.internal.terminal;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.view.internal.model.TaskTotal;
import dev.braid.view.internal.terminal.ProgressNumbers.LongTask;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProgressLineTest {

    private static final TaskTotal THOUSAND = new TaskTotal(1_000, true);

    private final ProgressLine ascii = new ProgressLine(Style.PLAIN, Glyphs.ASCII);

    private static ProgressNumbers numbers(long ended, long running, long failed, TaskTotal total, Duration elapsed, LongTask... longest) {
        Optional<Duration> left = total.isFinal() && ended > 0 ? Optional.of(ofSeconds(3)) : Optional.empty();
        return new ProgressNumbers(ended, running, failed, 0, 0, total, elapsed, left, List.of(longest), Optional.empty());
    }

    @Test
    void a_line_shows_progress_rate_and_remaining_time() {
        assertThat(ProgressLine.plain(new ProgressNumbers(412, 8, 3, 0, 2, THOUSAND, ofSeconds(10), Optional.of(ofSeconds(15)), List.of(), Optional.empty())))
                .isEqualTo("412/1000 done, 8 running, 3 failed, 41/s, 15 s left, 2 retries, 580 waiting");
    }

    @Test
    void the_time_left_is_unknown_until_a_task_has_finished_and_the_total_is_known() {
        assertThat(ProgressLine.plain(numbers(0, 8, 0, new TaskTotal(8, true), ofSeconds(1)))).isEqualTo("0/8 done, 8 running, time left unknown");
        assertThat(ProgressLine.plain(numbers(1, 2, 0, new TaskTotal(3, false), ofSeconds(2)))).isEqualTo("1/3+ done, 2 running, 30.0/min, time left unknown");
        assertThat(ProgressLine.plain(numbers(1, 2, 0, new TaskTotal(0, false), ofSeconds(2)))).isEqualTo("1 done, 2 running, 30.0/min, time left unknown");
    }

    @Test
    void the_bar_shows_the_completed_fraction_and_the_line_fits_the_terminal() {
        ProgressNumbers quarter = numbers(250, 750, 0, THOUSAND, ofSeconds(1));

        assertThat(ascii.forTerminal(quarter, 100)).isEqualTo("#####............... 250/1000 done, 750 running, 250/s, 3 s left");
        assertThat(new ProgressLine(Style.PLAIN, Glyphs.UNICODE).forTerminal(quarter, 100)).startsWith("█████░░░");
        for (int columns = 1; columns < 120; columns++) {
            assertThat(ascii.forTerminal(quarter, columns).length()).isLessThan(columns);
        }
        assertThat(ascii.forTerminal(quarter, 37))
                .as("the line must be truncated at a comma").isEqualTo("250/1000 done, 750 running, 250/s");
    }

    @Test
    void counting_inputs_shows_a_bar_and_a_time_estimate_before_the_task_count_is_known() {
        ProgressNumbers inputs = numbers(1, 2, 1, new TaskTotal(4, false), ofSeconds(2)).ofInputs(250, THOUSAND);

        assertThat(ascii.forTerminal(inputs, 100))
                .isEqualTo("#####............... 250/1000 inputs done, 2 jobs running, 1 failed, 125/s, 6 s left");
    }

    @Test
    void a_failure_turns_the_bar_red() {
        var colored = new ProgressLine(Style.COLORED, Glyphs.ASCII);

        assertThat(colored.forTerminal(numbers(500, 0, 0, THOUSAND, ofSeconds(1)), 100)).startsWith("\033[32m##########\033[0m");
        assertThat(colored.forTerminal(numbers(500, 0, 1, THOUSAND, ofSeconds(1)), 100)).startsWith("\033[31m##########\033[0m");
    }

    @Test
    void the_line_lists_long_running_tasks() {
        ProgressNumbers slow = numbers(
                998, 2, 0, THOUSAND, ofSeconds(60), new LongTask("https://example.org/a", ofSeconds(12)), new LongTask("young", ofSeconds(1)));

        assertThat(ProgressLine.plain(slow)).endsWith(", https://example.org/a (12 s)");
    }

    @Test
    void the_bar_is_omitted_to_make_room_for_the_name_of_a_blocking_task() {
        var stuck = new ProgressNumbers(
                999, 1, 0, 0, 0, THOUSAND, ofSeconds(60), Optional.empty(), List.of(new LongTask("https://example.org/a", ofSeconds(12))), Optional.empty());
        String text = "999/1000 done, 1 running, waiting for https://example.org/a (12 s)";

        assertThat(ascii.forTerminal(stuck, 120)).isEqualTo("###################. " + text + ", time left unknown");
        assertThat(ascii.forTerminal(stuck, 80)).isEqualTo(text);
        for (int columns = 1; columns < 120; columns++) {
            assertThat(ascii.forTerminal(stuck, columns).length()).isLessThan(columns);
        }
    }

    @Test
    void task_names_are_sanitized_and_abbreviated_for_the_terminal() {
        assertThat(ProgressLine.printable("a\033[2J\n\u0007\u009b\u202eb")).isEqualTo("a?[2J????b");
        assertThat(ProgressLine.printable("https://example.org/a/very/long/path/to/a/file.html"))
                .hasSize(40)
                .isEqualTo("https://example.org…/path/to/a/file.html");
    }
}
