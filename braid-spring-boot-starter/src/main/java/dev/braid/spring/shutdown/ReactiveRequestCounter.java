package dev.braid.spring.shutdown;

import dev.braid.spring.internal.ApplicationRuns;
import org.springframework.core.Ordered;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/**
 * Counts active WebFlux requests, so that a graceful shutdown does not reject their runs. This filter is ordered first, so it also covers
 * runs started by other filters.
 */
record ReactiveRequestCounter(ApplicationRuns runs) implements WebFilter, Ordered {

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        return chain.filter(exchange).doFirst(runs::onReactiveRequestStarted).doFinally(_ -> runs.onReactiveRequestFinished());
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
