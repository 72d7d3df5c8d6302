package dev.braid.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.EngineException;
import dev.braid.FanOut;
import dev.braid.engine.ClusterSecret;
import dev.braid.engine.Engine;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.TaskServer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests that peers with different protocol versions refuse each other. Version 2 produced the bytes stored here. */
class ProtocolVersionTest {

    private static final byte[] OLD_REQUEST = Base64.getMimeDecoder().decode("""
            AgAAAAAAAAABAAAAAAAAAAIAAAAAAAAAAwAAAAAAAAAEAQAAAAAAAAAFAAAAAAAAAAYAAAAHAAAAAAEAAAADcnVuAAAABmhvbGRlcgAAAAEAAAABQwAAAAAA
            AAACAAAAAAAAAAMAAAAAAAAABAAAAAAAAAAFAQABAAAAAAAAAAAAAAAGAQAAAAAAAAABAAAAAgAAAAAAAAADAAAABAAAAAAAAAAFAAAAAAAAAAACAAAAAAAA
            AAEDAAAAAgQAAAAAAAAAAQAAAAEAAAAUdGhlIHNoYXJlZCBsaW1pdCBhcGkAAAAAAAAAAQAAAAAAAAAUAQUAAAAAAAAAA/8AAAAAAQAAAAA=""");

    /** What a member with version 2 answers to a request that it cannot read, or that is signed although it has no secret. */
    private static final byte[] OLD_REFUSAL = {2};

    private static final String TEXT = ClusterSecret.generateText();
    private static final ClusterSecret SECRET = ClusterSecret.of(TEXT);
    private static final MessageKey KEY = new MessageKey(TEXT.getBytes(StandardCharsets.UTF_8), "tasks", "the secret");

    @Test void a_member_answers_a_request_of_another_version_with_only_its_own_version() {
        try (var server = new TaskServer(MemberProfile.ofSlots(1), null, null, SECRET)) {
            var signer = new RequestSigner(KEY, (_, request) -> server.answer(request), _ -> true);

            assertThat(signer.send("a", OLD_REQUEST).toCompletableFuture().join()).containsExactly(Frames.VERSION);
        }
    }

    @Test void a_caller_without_a_secret_names_both_versions() {
        assertRefused(null, _ -> CompletableFuture.completedFuture(OLD_REFUSAL));
    }

    @Test void a_caller_with_the_secret_of_the_member_names_both_versions() {
        assertRefused(SECRET, new RequestVerifier(KEY, _ -> CompletableFuture.completedFuture(OLD_REFUSAL))::answer);
    }

    @Test void a_caller_with_a_secret_names_both_versions_if_the_member_has_no_secret() {
        assertRefused(SECRET, _ -> CompletableFuture.completedFuture(OLD_REFUSAL));
    }

    private static void assertRefused(@Nullable ClusterSecret secret, Function<byte[], CompletionStage<byte[]>> member) {
        Engine engine = new Engine(secret) {
            @Override
            protected List<String> members() {
                return List.of("a");
            }

            @Override
            protected CompletionStage<byte[]> send(String name, byte[] request) {
                return member.apply(request);
            }
        };

        assertThatThrownBy(() -> FanOut.limit(1).on(engine).map(List.of(1), number -> number))
                .isInstanceOf(EngineException.class)
                .hasMessageEndingWith("a speaks version 2 of Braid's protocol, not " + Frames.VERSION
                        + "; restart all members and callers with the same version of Braid");
    }
}
