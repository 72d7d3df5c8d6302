package dev.braid.spring.http;

import dev.braid.Context;
import dev.braid.spring.web.RequestContexts;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFilterFunction;
import org.springframework.web.reactive.function.client.ExchangeFunction;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Ends an exchange of a {@code WebClient} with the context of the thread that blocks until its end, as {@code Mono.block()} does. An exchange
 * to which a thread only subscribes may outlast that context. So may one that other subscribers share, as through {@code cache()}, because
 * they would all get the first one's cancellation.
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

    /** Whether the calling thread subscribes in order to wait for the result, and only for itself. */
    private static boolean isBlocking() {
        return !Schedulers.isInNonBlockingThread() && WALKER.walk(frames -> frames
                .filter(frame -> frame.getClassName().startsWith(OPERATORS))
                .takeWhile(frame -> !sharesSubscription(frame))
                .anyMatch(frame -> frame.getMethodName().startsWith("block")));
    }

    /** Recognizes {@code cache} and {@code share} of a {@code Mono}, connectable fluxes, and the futures of asynchronous caches. */
    private static boolean sharesSubscription(StackWalker.StackFrame frame) {
        return frame.getClassName().startsWith(OPERATORS + "MonoCache")
                || frame.getClassName().equals(OPERATORS + "NextProcessor")
                || frame.getMethodName().equals("connect")
                || frame.getMethodName().equals("toFuture");
    }

    /** Returns an error that comes when the context is cancelled. */
    private static Mono<Object> cancelOf(Context context) {
        return Mono.create(sink -> {
            Context.Registration registration = context.onCancel(_ -> {
                try {
                    context.throwIfCancelled();
                } catch (RuntimeException reason) {
                    sink.error(reason);
                }
            });
            sink.onDispose(registration::close);
        });
    }
}
