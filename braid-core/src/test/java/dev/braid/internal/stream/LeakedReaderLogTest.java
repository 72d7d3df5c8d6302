package dev.braid.internal.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.support.LogRecorder;
import dev.braid.support.ManualHost;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that streams leaked in a loop are logged once immediately, and then at most once a minute. */
class LeakedReaderLogTest {

    private static final ReaderKind STREAM = new ReaderKind("stream", "open it in try-with-resources");

    @RegisterExtension
    private final LogRecorder logged = new LogRecorder();

    private final ManualHost host = new ManualHost();
    private final LeakedReaderLog log = new LeakedReaderLog(host);

    private void lose(int times, String name) {
        for (int i = 0; i < times; i++) {
            log.add(STREAM, name);
        }
    }

    private List<String> loggedSince(int before) {
        List<String> all = logged.messages();
        return all.subList(before, all.size());
    }

    @Test
    void the_first_leak_for_a_name_is_logged_immediately_and_later_leaks_are_counted() {
        lose(500, "crawl");
        lose(1, "search");
        assertThat(loggedSince(0)).containsExactly(
                "a stream of crawl was neither fully consumed nor closed, so its tasks were cancelled; open it in try-with-resources",
                "a stream of search was neither fully consumed nor closed, so its tasks were cancelled; open it in try-with-resources");

        host.advance(LeakedReaderLog.PERIOD);
        assertThat(loggedSince(2)).containsExactly(
                "499 more streams of crawl were leaked in the last minute; open it in try-with-resources");

        lose(3, "crawl");
        assertThat(loggedSince(3)).isEmpty();
        host.advance(LeakedReaderLog.PERIOD);
        assertThat(loggedSince(3)).containsExactly(
                "3 more streams of crawl were leaked in the last minute; open it in try-with-resources");
    }

    @Test
    void after_a_minute_without_leaks_the_timer_stops_and_the_next_leak_is_logged_immediately() {
        lose(1, "crawl");
        host.advance(LeakedReaderLog.PERIOD);
        assertThat(host.pendingTimers()).isZero();

        lose(1, "crawl");

        assertThat(loggedSince(0)).hasSize(2);
    }

    @Test
    void using_a_different_name_for_each_run_does_not_flood_the_log() {
        for (int i = 0; i < 1000; i++) {
            lose(1, "crawl " + i);
        }
        assertThat(loggedSince(0)).hasSize(LeakedReaderLog.MAX_NAMES + 1);

        host.advance(LeakedReaderLog.PERIOD);

        assertThat(loggedSince(LeakedReaderLog.MAX_NAMES + 1)).containsExactly(
                "983 more streams of other runs were leaked in the last minute; open it in try-with-resources");
    }
}
