package dev.braid.spring.http;

import dev.braid.Context;
import dev.braid.spring.internal.RequestContexts;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFilterFunction;
import org.springframework.web.reactive.function.client.ExchangeFunction;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Aborts a {@code WebClient} exchange when the caller's context is cancelled, provided that the caller blocks for the result, as in
 * {@code Mono.block()}. If the caller only subscribes, the exchange may outlive the context. Shared exchanges, such as those behind
 * {@code cache()}, are not aborted either, because cancelling the first subscriber's context would make all the others fail.
 */
final class ContextExchangeFilter implements ExchangeFilterFunction {

    private static final StackWalker WALKER = StackWalker.getInstance();
    private static final String OPERATORS = "reactor.core.publisher.";

    @Override
    public Mono<ClientResponse> filter(ClientRequest request, ExchangeFunction next) {
        if (!isBlocking()) {
            return next.exchange(request);
        }
        Context context = RequestContexts.ignoringDisconnect();
        context.throwIfCancelled();
        Mono<Object> cancel = cancelOf(context);
        return next.exchange(request)
                .takeUntilOther(cancel)
                .map(response -> response.mutate().body(body -> body.takeUntilOther(cancel)).build());
    }

    /** Returns whether the calling thread will block for the result, and does not share its subscription with other subscribers. */
    private static boolean isBlocking() {
        return !Schedulers.isInNonBlockingThread() && WALKER.walk(frames -> frames
                .filter(frame -> frame.getClassName().startsWith(OPERATORS))
                .takeWhile(frame -> !sharesSubscription(frame))
                .anyMatch(frame -> frame.getMethodName().startsWith("block")));
    }

    /**
     * Returns whether the frame belongs to an operator that shares a subscription: {@code Mono.cache}, {@code Mono.share}, a connectable
     * flux, or {@code toFuture}, which asynchronous caches use.
     */
    private static boolean sharesSubscription(StackWalker.StackFrame frame) {
        return frame.getClassName().startsWith(OPERATORS + "MonoCache")
                || frame.getClassName().equals(OPERATORS + "NextProcessor")
                || frame.getMethodName().equals("connect")
                || frame.getMethodName().equals("toFuture");
    }

    /** Returns a {@code Mono} that fails when the context is cancelled. */
    private static Mono<Object> cancelOf(Context context) {
        return Mono.create(sink -> {
            Context.Registration registration = context.onCancel(_ -> {
                try {
                    context.throwIfCancelled();
                } catch (RuntimeException reason) {
                    sink.error(reason);
                }
            });
            sink.onDispose(registration::remove);
        });
    }
}
