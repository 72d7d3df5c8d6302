package dev.braid.clients.program;

import static dev.braid.clients.program.Program.MAX_WAIT;
import static dev.braid.clients.program.Program.RETRY;

import com.openai.client.OpenAIClient;
import com.openai.client.okhttp.OpenAIOkHttpClient;
import com.openai.core.RequestOptions;
import com.openai.errors.InternalServerException;
import com.openai.errors.RateLimitException;
import com.openai.models.chat.completions.ChatCompletion;
import com.openai.models.chat.completions.ChatCompletionCreateParams;
import dev.braid.Context;
import dev.braid.FanOut;
import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.Callable;

/** The OpenAI SDK's blocking client. */
public final class OpenAiPrograms {

    private OpenAiPrograms() {}

    public static Program naive(URI uri) {
        OpenAIClient client = builder(uri).build();
        return Program.naive(() -> text(client.chat().completions().create(request())), client::close);
    }

    public static Program documented(URI uri) {
        var builder = builder(uri);
        var request = request();

        OpenAIClient client = builder.maxRetries(0).build();
        FanOut policy = FanOut.limit(8)
                .withRetry(RETRY.onCause(IOException.class).on(RateLimitException.class, InternalServerException.class));
        Callable<ChatCompletion> task = () -> {
            Duration timeout = Context.current().remainingAtMost(MAX_WAIT).plusMillis(1);
            return client.chat().completions().create(request, RequestOptions.builder().timeout(timeout).build());
        };
        return new Program(policy, () -> text(task.call()), client::close);
    }

    private static OpenAIOkHttpClient.Builder builder(URI uri) {
        return OpenAIOkHttpClient.builder().baseUrl(uri.toString()).apiKey("made-up").proxy(Proxy.NO_PROXY).timeout(MAX_WAIT);
    }

    private static ChatCompletionCreateParams request() {
        return ChatCompletionCreateParams.builder().model("made-up").addUserMessage("Hello").build();
    }

    private static String text(ChatCompletion completion) {
        return completion.choices().getFirst().message().content().orElseThrow();
    }
}
