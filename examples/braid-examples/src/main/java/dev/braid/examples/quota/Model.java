package dev.braid.examples.quota;

import java.io.IOException;
import java.io.Serializable;
import java.time.Duration;

/** The client of a language model that has a quota. */
public interface Model {

    /** A request. The provider reserves its input and its maximum output, and refunds what the answer does not use. */
    record Prompt(String text, int inputTokens, int maxOutputTokens) implements Serializable {}

    /** A response, with the sum of the input and output tokens that it used. */
    record Answer(String text, int usedTokens) implements Serializable {}

    /** A 429 response. */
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
