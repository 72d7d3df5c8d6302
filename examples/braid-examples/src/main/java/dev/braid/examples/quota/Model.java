package dev.braid.examples.quota;

import java.io.IOException;
import java.io.Serializable;
import java.time.Duration;

/** A client for a language model whose provider enforces a quota. */
public interface Model {

    /** A request to the model. The provider reserves the input tokens plus the maximum output tokens, and later refunds unused tokens. */
    record Prompt(String text, int inputTokens, int maxOutputTokens) implements Serializable {}

    /** The model's answer, with the total number of input and output tokens used. */
    record Answer(String text, int usedTokens) implements Serializable {}

    /** Thrown when the provider responds with HTTP status 429. */
    final class TooManyRequestsException extends IOException {

        private static final long serialVersionUID = 1;

        private final Duration retryAfter;

        /** Creates an exception with the delay from the Retry-After header. */
        public TooManyRequestsException(Duration retryAfter) {
            super("quota exceeded; retry after " + retryAfter);
            this.retryAfter = retryAfter;
        }

        /** Returns how long the provider asks its clients to wait. */
        public Duration retryAfter() {
            return retryAfter;
        }
    }

    /** Sends a prompt and blocks until it is answered. */
    Answer ask(Prompt prompt) throws IOException, InterruptedException;
}
