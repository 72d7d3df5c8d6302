package dev.braid.examples.gobyexample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.channel.Channel;
import dev.braid.channel.ChannelClosedException;
import dev.braid.channel.Receiver;
import dev.braid.channel.Sender;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the ways of closing a channel that the manual and the Javadoc of {@link Channel#sender()} teach. */
class FailedProducerTest {

    private static final FanOut GO = FanOut.unlimited();
    private static final String PREVIOUS = "the previous, complete export";

    private final List<Integer> ids = List.of(1, 2, 3);
    private final Channel<String> rows = Channel.rendezvous();
    private final IOException failure = new IOException("connection reset");

    /** Fetching an ID fails once for each time that it appears here. */
    private final Queue<Integer> failing = new ConcurrentLinkedQueue<>();

    private Path export;

    @BeforeEach
    void writePreviousExport(@TempDir Path directory) throws IOException {
        export = Files.writeString(directory.resolve("rows.txt"), PREVIOUS);
    }

    @Test
    void a_producer_that_succeeds_replaces_the_export() throws Exception {
        exportInScope();

        assertThat(Files.readAllLines(export)).containsExactly("row 1", "row 2", "row 3");
    }

    @VirtualTimeTest(schedules = 50)
    void a_receiver_in_the_scope_does_not_publish_half_an_export() {
        failing.add(3);

        assertThatThrownBy(this::exportInScope).isSameAs(failure);

        assertThat(export).hasContent(PREVIOUS);
    }

    /** With a limit of 1, the forks after the failed one never start. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void a_receiver_outside_the_scope_gets_the_failure_of_any_sender(int limit) {
        failing.add(2);
        BackgroundCall<Path> receiver = BackgroundCall.start(() -> publish(rows));

        assertThatThrownBy(() -> sendFromForks(FanOut.limit(limit))).isSameAs(failure);

        assertThatThrownBy(receiver::join).isInstanceOf(ChannelClosedException.class).cause().isSameAs(failure);
        assertThat(export).hasContent(PREVIOUS);
    }

    @Test
    void a_retry_inside_the_block_finds_the_channel_open() throws Exception {
        failing.add(2);
        BackgroundCall<Path> receiver = BackgroundCall.start(() -> publish(rows));

        rows.closeAfter(() -> GO.withRetry(Retry.times(1)).forEach(ids, id -> rows.send(fetch(id))));

        assertThat(Files.readAllLines(receiver.join())).containsExactlyInAnyOrder("row 1", "row 2", "row 3");
    }

    @Test
    void a_producer_that_tolerates_failures_in_a_nested_call_still_closes_the_channel() throws Exception {
        failing.add(2);

        GO.scopeRun((Scope<IOException> scope) -> {
            scope.forkRun(() -> rows.closeAfter(() -> GO.toleratingAll().forEach(ids, id -> rows.send(fetch(id)))));
            scope.forkRun(() -> publish(rows));
        });

        assertThat(Files.readAllLines(export)).containsExactlyInAnyOrder("row 1", "row 3");
    }

    private void exportInScope() throws IOException, InterruptedException {
        GO.scopeRun((Scope<IOException> scope) -> {
            scope.forkRun(() -> rows.closeAfter(() -> {
                for (int id : ids) {
                    rows.send(fetch(id));
                }
            }));
            scope.forkRun(() -> rows.closeAfter(() -> publish(rows)));
        });
    }

    private void sendFromForks(FanOut policy) throws IOException, InterruptedException {
        rows.sender().closeAfter(() -> policy.scopeRun((Scope<IOException> scope) -> {
            for (int id : ids) {
                Sender<String> own = rows.sender();
                scope.forkRun(() -> own.closeAfter(() -> own.send(fetch(id))));
            }
        }));
    }

    private String fetch(int id) throws IOException {
        if (failing.remove(id)) {
            throw failure;
        }
        return "row " + id;
    }

    private Path publish(Receiver<String> in) throws IOException {
        List<String> all = new ArrayList<>();
        in.forEach(all::add);
        return Files.write(export, all);
    }
}
