package dev.braid.clients.program;

import static dev.braid.clients.program.Program.MAX_WAIT;
import static dev.braid.clients.program.Program.RETRY;

import dev.braid.FanOut;
import dev.langchain4j.exception.RetriableException;
import dev.langchain4j.model.chat.ChatModel;
import dev.langchain4j.model.openai.OpenAiChatModel;
import java.io.IOException;
import java.net.URI;

/** LangChain4j's OpenAI chat model, which uses the JDK's HTTP client by default. A model cannot be closed. */
public final class LangChain4jPrograms {

    private LangChain4jPrograms() {}

    public static Program naive(URI uri) {
        ChatModel model = builder(uri).build();
        return Program.naive(() -> model.chat("Hello"), () -> {});
    }

    public static Program documented(URI uri) {
        var builder = builder(uri);

        ChatModel model = builder.maxRetries(0).build();
        FanOut policy = FanOut.limit(8).withRetry(RETRY.onCause(IOException.class).on(RetriableException.class));
        return new Program(policy, () -> model.chat("Hello"), () -> {});
    }

    private static OpenAiChatModel.OpenAiChatModelBuilder builder(URI uri) {
        return OpenAiChatModel.builder().baseUrl(uri.toString()).apiKey("made-up").modelName("made-up").timeout(MAX_WAIT);
    }
}
