package dev.braid.clients.program;

import static dev.braid.clients.program.Program.MAX_WAIT;
import static dev.braid.clients.program.Program.RETRY;
import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.util.Timeout;

/** The classic API of Apache HttpClient 5. */
public final class ApachePrograms {

    private ApachePrograms() {}

    public static Program naive(PoolingHttpClientConnectionManager pool, URI uri) {
        CloseableHttpClient client = HttpClients.custom().setConnectionManager(pool).build();
        return Program.naive(() -> client.execute(new HttpGet(uri), ApachePrograms::text), client);
    }

    public static Program documented(PoolingHttpClientConnectionManager pool, URI uri) {
        CloseableHttpClient client = HttpClients.custom().setConnectionManager(pool).disableAutomaticRetries().build();
        Permits connections = Permits.of(pool.getDefaultMaxPerRoute());
        FanOut policy = FanOut.limit(8).withPermits(connections).withRetry(RETRY.onCause(IOException.class).on(HttpFailure::isTransient));
        Callable<String> task = () -> {
            var request = new HttpGet(uri);
            Duration timeout = Context.current().remainingAtMost(MAX_WAIT).plusMillis(1);
            request.setConfig(RequestConfig.custom().setResponseTimeout(Timeout.of(timeout)).build());
            return client.execute(request, response -> {
                HttpFailure.check(response.getCode());
                return text(response);
            });
        };
        return new Program(policy, task, client, connections::waiting);
    }

    private static String text(ClassicHttpResponse response) throws IOException {
        return new String(response.getEntity().getContent().readAllBytes(), US_ASCII);
    }
}
