package dev.braid.examples.resume;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.examples.Tenant;
import dev.braid.test.VirtualTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResumableBatchTest {

    private static final List<String> REQUESTS = IntStream.range(0, 100).mapToObj(i -> "request " + i).toList();

    private final List<String> paid = new ArrayList<>();

    @Test
    void resuming_after_a_crash_repeats_only_the_calls_that_were_in_flight(@TempDir Path live, @TempDir Path afterCrash) throws Exception {
        // Simulate a crash by copying the directory in the middle of the batch, before any cleanup can run.
        VirtualTime.run(() -> new ResumableBatch(() -> live, request -> {
            if (paid.size() == 60) {
                copy(live, afterCrash);
            }
            return pay(request);
        }).responses(REQUESTS));
        paid.clear();

        assertThat(responses(afterCrash, REQUESTS)).isEqualTo(REQUESTS.stream().map(request -> request + "!").toList());
        assertThat(paid).hasSizeBetween(40, 40 + 8);
    }

    @Test
    void reordered_and_duplicate_requests_are_sent_only_once(@TempDir Path directory) throws Exception {
        responses(directory, List.of("a", "b", "a"));

        assertThat(responses(directory, List.of("c", "b", "a", "c"))).containsExactly("c!", "b!", "a!", "c!");
        assertThat(paid).containsExactlyInAnyOrder("a", "b", "c");
    }

    @Test
    void a_response_that_arrives_during_cancellation_is_still_stored(@TempDir Path directory) throws Exception {
        var batch = new ResumableBatch(() -> directory, request -> {
            if (request.equals("bad")) {
                Context.sleep(ofSeconds(1));
                throw new IOException("refused");
            }
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.park();
            }
            return "kept";
        });
        assertThatThrownBy(() -> VirtualTime.run(() -> batch.responses(List.of("good", "bad")))).hasMessage("refused");

        assertThat(responses(directory, List.of("good", "bad"))).containsExactly("kept", "bad!");
    }

    @Test
    void tenants_that_send_the_same_request_get_their_own_responses(@TempDir Path directory) throws Exception {
        var batch = new ResumableBatch(() -> directory.resolve(Tenant.current()), _ -> Tenant.current());

        for (String tenant : List.of("default", "acme")) {
            assertThat(Tenant.callAs(tenant, () -> batch.responses(List.of("a")))).containsExactly(tenant);
        }
    }

    private List<String> responses(Path directory, List<String> requests) throws Exception {
        return VirtualTime.call(() -> new ResumableBatch(() -> directory, this::pay).responses(requests));
    }

    private String pay(String request) throws InterruptedException {
        paid.add(request);
        Context.sleep(ofSeconds(1));
        return request + "!";
    }

    private static void copy(Path from, Path to) throws IOException {
        try (var files = Files.newDirectoryStream(from)) {
            for (Path file : files) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }
}
