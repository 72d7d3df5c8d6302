package dev.braid.spring.web;

import dev.braid.spring.web.WebProperties.ErrorProperties;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.handler.AbstractHandlerExceptionResolver;

/**
 * Answers requests that timed out, were cancelled or were shed, unless the application handles these exceptions itself. The client
 * learns no more than that; the log has the exception's message, which names the tasks.
 */
final class CancellationExceptionResolver extends AbstractHandlerExceptionResolver {

    /** Where Spring Boot keeps the exception for the error page, which may be configured to show its stack trace and message. */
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
            return new ModelAndView(); // nobody reads an answer
        }
        if (response.isCommitted()) {
            return null; // the container ends the response so that the client can see that it is incomplete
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
