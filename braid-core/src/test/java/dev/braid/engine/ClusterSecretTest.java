package dev.braid.engine;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.EngineException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterSecretTest {

    private static final String TEXT = "0123456789abcdef0123456789abcdef";
    private static final ClusterSecret SECRET = ClusterSecret.of(TEXT);
    private static final byte[] BODY = {1, 2, 3};

    private final List<byte[]> handled = new ArrayList<>();
    private final Function<byte[], CompletionStage<byte[]>> echo = SECRET.verifying("echo", body -> {
        handled.add(body);
        return completedFuture(body);
    });

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void byte_order_marks_and_line_endings_do_not_change_a_secret(String charset) throws IOException {
        Path file = Files.writeString(directory.resolve("key"), "\uFEFF" + TEXT + "\r\nmore \r\n", Charset.forName(charset));

        assertThat(ClusterSecret.read(file))
                .isEqualTo(ClusterSecret.of(TEXT + "\nmore\n"))
                .hasSameHashCodeAs(ClusterSecret.of(TEXT + "\nmore"))
                .isNotEqualTo(SECRET)
                .hasToString("the cluster secret in " + file);
    }

    @Test
    void a_binary_secret_is_copied_and_not_trimmed() {
        byte[] content = new byte[32];
        Arrays.fill(content, (byte) '\n');
        content[5] = (byte) 0x80;
        ClusterSecret first = ClusterSecret.of(content);
        content[5]++;

        assertThat(ClusterSecret.of(content)).isNotEqualTo(first);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 31, 5000})
    void an_empty_short_or_huge_secret_is_rejected(int length) throws IOException {
        String text = "#".repeat(length) + "\r\n";
        Path file = Files.writeString(directory.resolve("key"), text);

        assertThatIllegalArgumentException().isThrownBy(() -> ClusterSecret.of(text)).withMessageNotContaining("#");
        assertThatIOException().isThrownBy(() -> ClusterSecret.read(file)).withMessageContainingAll(file.toString(), "32 to 4096");
    }

    @Test
    void the_exception_for_an_unreadable_file_includes_the_path() {
        assertThatIOException().isThrownBy(() -> ClusterSecret.read(directory.resolve("key"))).withMessageContaining("key: no such file");
        assertThatIOException().isThrownBy(() -> ClusterSecret.read(directory)).withMessageContaining(directory.toString());
    }

    @Test
    void generated_secrets_differ() {
        assertThat(ClusterSecret.generateText()).matches("[0-9a-f]{64}").isNotEqualTo(ClusterSecret.generateText());
    }

    /** Members of different versions must agree on the name. The expected value comes from Python's hmac module. */
    @Test
    void a_derived_name_is_stable() {
        assertThat(SECRET.deriveName("cluster")).isEqualTo("d2a1890915ef71c674bacf920698d925").isNotEqualTo(SECRET.deriveName("other"));
    }

    @Test
    void only_the_first_request_takes_an_extra_round_trip() {
        List<byte[]> sent = new ArrayList<>();
        var caller = SECRET.signing("echo", (_, request) -> {
            sent.add(request);
            return echo.apply(request);
        });

        assertThat(caller.apply("a", BODY).toCompletableFuture().join()).isEqualTo(BODY);
        assertThat(caller.apply("a", new byte[0]).toCompletableFuture().join()).isEmpty();
        assertThat(sent).hasSize(3);
        assertThat(handled).hasSize(2);
    }

    @Test
    void a_damaged_request_never_reaches_the_handler() {
        for (var damage : damages()) {
            assertRejected(SECRET.signing("echo", (_, request) -> echo.apply(damage.apply(request))).apply("a", BODY));
        }
        assertThat(handled).isEmpty();
    }

    @Test
    void a_damaged_challenge_is_rejected() {
        for (var damage : damages()) {
            assertRejected(SECRET.signing("echo", (_, request) -> echo.apply(request).thenApply(damage)).apply("a", BODY));
        }
        assertThat(handled).isEmpty();
    }

    @Test
    void a_damaged_response_is_rejected() {
        for (var damage : damages()) {
            handled.clear();
            UnaryOperator<byte[]> afterChallenge = reply -> handled.isEmpty() ? reply : damage.apply(reply);
            assertRejected(SECRET.signing("echo", (_, request) -> echo.apply(request).thenApply(afterChallenge)).apply("a", BODY));
        }
    }

    @Test
    void a_response_is_not_valid_for_a_later_request_with_the_same_body() {
        List<CompletionStage<byte[]>> replies = new ArrayList<>();
        var caller = SECRET.signing("echo", (_, request) -> {
            if (handled.isEmpty()) {
                replies.add(echo.apply(request));
            }
            return replies.getLast();
        });

        assertThat(caller.apply("a", BODY).toCompletableFuture().join()).isEqualTo(BODY);
        assertRejected(caller.apply("a", BODY));
    }

    @Test
    void a_signed_request_cannot_be_reused_as_a_response_or_for_another_purpose() {
        assertRejected(SECRET.signing("echo", (_, request) -> completedFuture(request)).apply("a", BODY));
        assertRejected(SECRET.signing("other", (_, request) -> echo.apply(request)).apply("a", BODY));
    }

    @Test
    void a_member_that_always_replies_with_a_challenge_does_not_cause_an_endless_loop() {
        var caller = SECRET.signing("echo", (_, request) -> SECRET.verifying("echo", echo).apply(request));

        assertThatThrownBy(caller.apply("a", BODY).toCompletableFuture()::join).hasMessageContaining("restarted repeatedly");
    }

    private static void assertRejected(CompletionStage<byte[]> response) {
        assertThatThrownBy(response.toCompletableFuture()::join).hasCauseInstanceOf(EngineException.class);
    }

    /**
     * Returns functions that each damage a message in one way: by altering a byte, truncating the message or appending a byte. Together
     * they cover every position.
     */
    private static List<UnaryOperator<byte[]>> damages() {
        List<UnaryOperator<byte[]>> damages = new ArrayList<>();
        damages.add(message -> Arrays.copyOf(message, message.length + 1));
        for (int i = 0; i < 70; i++) {
            int position = i;
            damages.add(message -> Arrays.copyOf(message, position % message.length));
            damages.add(message -> {
                byte[] altered = message.clone();
                altered[position % altered.length] ^= 3; // at position 0, this turns a challenge into a response and vice versa
                return altered;
            });
        }
        return damages;
    }
}
