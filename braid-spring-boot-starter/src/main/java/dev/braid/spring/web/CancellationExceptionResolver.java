package dev.braid.spring.web;

import dev.braid.spring.internal.DisconnectedClientException;
import dev.braid.spring.web.WebProperties.ErrorProperties;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.handler.AbstractHandlerExceptionResolver;

/**
 * Sends an error response when a request times out, is cancelled or is rejected by load shedding, unless the application handles the
 * exception itself. The client gets a generic message. The exception's message contains task names, so it is only logged.
 */
final class CancellationExceptionResolver extends AbstractHandlerExceptionResolver {

    /**
     * The request attribute that passes the exception to Spring Boot's error page. It is removed, because the page may be configured to
     * show the message and stack trace.
     */
    private static final String BOOT_ERROR_ATTRIBUTE = "org.springframework.boot.webmvc.error.DefaultErrorAttributes.ERROR";

    private final ErrorProperties statuses;

    CancellationExceptionResolver(ErrorProperties statuses) {
        this.statuses = statuses;
        setOrder(Ordered.LOWEST_PRECEDENCE);
    }

    @Override
    protected @Nullable ModelAndView doResolveException(
            HttpServletRequest request, HttpServletResponse response, @Nullable Object handler, Exception thrown) {
        MappedFailure failure = MappedFailure.find(thrown, statuses).orElse(null);
        if (failure == null) {
            return null;
        }
        if (MappedFailure.causalChain(failure.reason()).anyMatch(DisconnectedClientException.class::isInstance)) {
            return new ModelAndView(); // the client has disconnected, so no response is needed
        }
        if (response.isCommitted()) {
            return null; // let the container abort the response, so that the client can tell it is incomplete
        }
        logger.warn(request.getMethod() + " " + request.getRequestURI() + ": " + failure.reason());
        request.removeAttribute(BOOT_ERROR_ATTRIBUTE);
        try {
            ProblemWriter.write(request, response, failure.problem());
        } catch (IOException e) {
            logger.debug("The client disconnected before the response was sent", e);
        }
        return new ModelAndView();
    }
}
