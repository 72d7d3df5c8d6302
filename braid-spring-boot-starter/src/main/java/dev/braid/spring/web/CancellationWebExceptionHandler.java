package dev.braid.spring.web;

import dev.braid.spring.web.WebProperties.ErrorProperties;
import java.nio.charset.StandardCharsets;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebExceptionHandler;
import reactor.core.publisher.Mono;

/**
 * Sends an error response when a WebFlux request times out, is cancelled or is rejected by load shedding, unless the application handles
 * the exception itself.
 *
 * <p>This handler must run after the application's handlers, but before Spring Boot's default handler, which handles every exception. It
 * therefore uses the default handler's order, -1, and is registered just before it. A lower value would put it ahead of application
 * handlers that also use -1. If the default handler is replaced or excluded, application handlers may have any order, so this handler runs
 * last.
 */
final class CancellationWebExceptionHandler implements WebExceptionHandler, Ordered {

    private static final Log LOG = LogFactory.getLog(CancellationWebExceptionHandler.class);

    private static final String DEFAULT_HANDLER = "org.springframework.boot.webflux.autoconfigure.error.DefaultErrorWebExceptionHandler";
    private static final int DEFAULT_HANDLER_ORDER = -1;

    private final ErrorProperties statuses;
    private final ListableBeanFactory beans;

    CancellationWebExceptionHandler(ErrorProperties statuses, ListableBeanFactory beans) {
        this.statuses = statuses;
        this.beans = beans;
    }

    @Override
    public int getOrder() {
        return hasDefaultHandler() ? DEFAULT_HANDLER_ORDER : LOWEST_PRECEDENCE;
    }

    @Override
    public Mono<Void> handle(ServerWebExchange exchange, Throwable thrown) {
        MappedFailure failure = MappedFailure.find(thrown, statuses).orElse(null);
        if (failure == null || exchange.getResponse().isCommitted()) {
            return Mono.error(thrown); // the server aborts a committed response
        }
        // Unwrap a cause that has an explicit status. Unlike Spring MVC, the default WebFlux handler does not inspect causes.
        Throwable explicit = MappedFailure.causalChain(thrown).filter(CancellationWebExceptionHandler::hasStatus).findFirst().orElse(null);
        if (explicit != null) {
            return Mono.error(explicit);
        }
        ServerHttpRequest request = exchange.getRequest();
        LOG.warn(request.getMethod() + " " + request.getPath() + ": " + failure.reason());
        return send(request, exchange.getResponse(), failure.problem());
    }

    /** Returns whether Spring Boot's default handler is in use. Subclasses do not count, because they may handle Braid's exceptions. */
    private boolean hasDefaultHandler() {
        return beans.getBeansOfType(WebExceptionHandler.class).values().stream()
                .anyMatch(handler -> AopUtils.getTargetClass(handler).getName().equals(DEFAULT_HANDLER));
    }

    private static boolean hasStatus(Throwable thrown) {
        return thrown instanceof ResponseStatusException || AnnotatedElementUtils.hasAnnotation(thrown.getClass(), ResponseStatus.class);
    }

    private Mono<Void> send(ServerHttpRequest request, ServerHttpResponse response, Problem problem) {
        HttpStatusCode status = HttpStatusCode.valueOf(problem.status());
        response.getHeaders().clearContentHeaders();
        if (Problem.prefersHtml(request.getHeaders().getOrEmpty(HttpHeaders.ACCEPT)) && hasDefaultHandler()) {
            // Omit the cause, because the error page may be configured to show the stack trace.
            return Mono.error(new ResponseStatusException(status, problem.detail()));
        }
        response.setStatusCode(status);
        response.getHeaders().setContentType(MediaType.APPLICATION_PROBLEM_JSON);
        return response.writeWith(Mono.just(response.bufferFactory().wrap(problem.toJson().getBytes(StandardCharsets.UTF_8))));
    }
}
