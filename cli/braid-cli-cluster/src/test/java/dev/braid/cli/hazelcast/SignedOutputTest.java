package dev.braid.cli.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.braid.cli.cluster.OutputRequest;
import dev.braid.engine.ClusterSecret;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SignedOutputTest {

    private static final ClusterSecret SECRET = ClusterSecret.of("a".repeat(32));
    private static final OutputRequest READ = new OutputRequest.Read(1, false, 1L << 40);

    private final List<OutputRequest> handled = new ArrayList<>();
    private final List<byte[]> sent = new ArrayList<>();
    private SignedOutput.Server server = newServer();
    private final SignedOutput.Client client = new SignedOutput.Client(SECRET, (_, message) -> {
        sent.add(message);
        return server.answer(message);
    });

    private SignedOutput.Server newServer() {
        return new SignedOutput.Server(SECRET, request -> {
            handled.add(request);
            return new byte[] {1, 2};
        });
    }

    @Test void requests_and_responses_arrive_unchanged() throws IOException {
        List<OutputRequest> requests = List.of(READ, new OutputRequest.Read(2, true, 3), new OutputRequest.Delete(4));

        for (OutputRequest request : requests) {
            assertThat(client.send("a", request)).containsExactly(1, 2);
        }

        assertThat(handled).isEqualTo(requests);
    }

    @Test void the_caller_receives_the_message_of_an_error_on_the_member() {
        server = new SignedOutput.Server(SECRET, _ -> {
            throw new IOException("it was deleted");
        });

        assertThatIOException().isThrownBy(() -> client.send("a", READ)).withMessage("it was deleted");
    }

    @Test void a_caller_with_the_wrong_secret_is_told_which_file_was_rejected() {
        var stranger = new SignedOutput.Client(ClusterSecret.of(new byte[32], "other-file"), (_, message) -> server.answer(message));

        assertThatIOException().isThrownBy(() -> stranger.send("a", READ))
                .withMessageStartingWith("the member rejected the cluster secret in other-file");
        assertThat(handled).isEmpty();
    }

    @Test void a_replayed_request_has_no_effect_on_a_different_or_restarted_member() throws IOException {
        client.send("a", new OutputRequest.Delete(1));
        handled.clear();
        server = newServer();

        sent.forEach(server::answer);
        client.send("a", READ);

        assertThat(handled).containsExactly(READ);
    }

    @Test void a_response_is_rejected_if_it_is_unsigned_or_belongs_to_another_request() throws IOException {
        client.send("a", READ);

        for (byte[] response : List.of(new byte[0], new byte[] {0, 1, 2}, server.answer(sent.getLast()))) {
            assertThatIOException().isThrownBy(() -> new SignedOutput.Client(SECRET, (_, _) -> response).send("a", READ))
                    .withMessageContaining("failed authentication");
        }
    }
}
