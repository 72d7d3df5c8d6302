package dev.braid.examples.comparison;

import dev.braid.examples.shop.SectionClient;
import io.github.resilience4j.decorators.Decorators;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import io.github.resilience4j.timelimiter.TimeLimiter;
import io.micrometer.context.ContextExecutorService;
import io.micrometer.context.ContextSnapshotFactory;
import jakarta.annotation.PreDestroy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.ResourceAccessException;

/**
 * Implements the product page with {@link CompletableFuture} and Resilience4j instead of Braid. It has the same HTTP calls, timeouts,
 * retries and trace propagation as {@code ProductPageController}.
 */
@RestController
class FuturePageController {

    private final SectionClient client;
    private final ContextSnapshotFactory context = ContextSnapshotFactory.builder().build();
    private final ExecutorService threads = ContextExecutorService.wrap(Executors.newVirtualThreadPerTaskExecutor(), context::captureAll);
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final TimeLimiter timeLimiter = TimeLimiter.of(Duration.ofSeconds(1));
    private final Retry retry = Retry.of(
            "sections", RetryConfig.custom().maxAttempts(2).retryExceptions(ResourceAccessException.class).build());

    FuturePageController(SectionClient client) {
        this.client = client;
    }

    @GetMapping("/futures/products/{id}")
    List<String> page(@PathVariable int id) {
        List<CompletableFuture<String>> calls = client.names().stream()
                .map(section -> Decorators.ofCompletionStage(() -> CompletableFuture.supplyAsync(() -> client.text(section, id), threads))
                        .withTimeLimiter(timeLimiter, timer)
                        .withRetry(retry, timer)
                        .get()
                        .toCompletableFuture())
                .toList();
        try {
            return calls.stream().map(CompletableFuture::join).toList();
        } finally {
            calls.forEach(call -> call.cancel(true)); // cancelling a future does not abort its HTTP call
        }
    }

    @PreDestroy
    void close() {
        timer.shutdownNow();
        threads.shutdownNow();
    }
}
