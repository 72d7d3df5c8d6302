package dev.braid.internal.crew;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.internal.fanin.Window;
import dev.braid.support.ManualHost;
import org.junit.jupiter.api.Test;

/** Tests when a crew of CPU-bound tasks resizes its window. */
class WindowResizeTest {

    private final ManualHost host = new ManualHost();
    private final Window window = Window.elastic(4, true);

    /** With a slow source, each thread runs a single task and leaves before it has measured a task duration. */
    @Test
    void P8_a_new_thread_shrinks_the_window() {
        Crew crew = Crews.of(new NoWork(), new CrewSettings(host, host.threads(""), 2, false, true, true, true, 1));
        crew.boundBy(window);
        crew.onTasksTimed(1_000);
        assertThat(window.size()).isGreaterThan(4);

        crew.onFirstTaskClaimed();

        assertThat(window.size()).isEqualTo(4);
    }

    /** With a larger window, the run would read more elements ahead from an iterator. Those elements are lost if the reader stops early. */
    @Test
    void P8_the_window_does_not_grow_in_a_run_without_batches() {
        Crew crew = Crews.of(new NoWork(), new CrewSettings(host, host.threads(""), 2, false, true, false, true, 1));
        crew.boundBy(window);

        crew.onTasksTimed(1_000);

        assertThat(window.size()).isEqualTo(4);
    }
}
