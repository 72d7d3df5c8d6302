package dev.braid.examples.resume;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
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
    void after_a_crash_only_the_calls_in_flight_are_paid_twice(@TempDir Path live, @TempDir Path afterCrash) throws Exception {
        // A crash runs no cleanup, so it leaves what a copy taken in the middle of the batch contains.
        VirtualTime.run(() -> new ResumableBatch(live, request -> {
            if (paid.size() == 60) {
                copy(live, afterCrash);
            }
            return pay(request);
        }).answers(REQUESTS));
        paid.clear();

        assertThat(answers(afterCrash, REQUESTS)).isEqualTo(REQUESTS.stream().map(request -> request + "!").toList());
        assertThat(paid).hasSizeBetween(40, 40 + 8);
    }

    @Test
    void reordered_and_duplicate_requests_are_paid_once(@TempDir Path directory) throws Exception {
        answers(directory, List.of("a", "b", "a"));

        assertThat(answers(directory, List.of("c", "b", "a", "c"))).containsExactly("c!", "b!", "a!", "c!");
        assertThat(paid).containsExactlyInAnyOrder("a", "b", "c");
    }

    @Test
    void an_answer_that_arrives_as_the_batch_fails_is_kept(@TempDir Path directory) throws Exception {
        var batch = new ResumableBatch(directory, request -> {
            if (request.equals("bad")) {
                Context.sleep(ofSeconds(1));
                throw new IOException("refused");
            }
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.park();
            }
            return "kept";
        });
        assertThatThrownBy(() -> VirtualTime.run(() -> batch.answers(List.of("good", "bad")))).hasMessage("refused");

        assertThat(answers(directory, List.of("good", "bad"))).containsExactly("kept", "bad!");
    }

    private List<String> answers(Path directory, List<String> requests) throws Exception {
        return VirtualTime.call(() -> new ResumableBatch(directory, this::pay).answers(requests));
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
