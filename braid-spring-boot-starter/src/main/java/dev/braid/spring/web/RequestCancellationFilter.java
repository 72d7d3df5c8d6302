package dev.braid.spring.web;

import dev.braid.spring.internal.ApplicationRuns;
import dev.braid.spring.internal.RequestContexts;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.http.HttpStatus;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Runs each request in its own context, which carries the request's deadline. The context is cancelled when a write to the client fails, or
 * when an asynchronous request fails or times out. Servlet containers do not report a client disconnect while a controller is blocked.
 */
final class RequestCancellationFilter extends OncePerRequestFilter {

    private static final String CONTEXT = RequestCancellationFilter.class.getName() + ".CONTEXT";

    private final ApplicationRuns runs;
    private final RequestDeadlines deadlines;

    RequestCancellationFilter(ApplicationRuns runs, RequestDeadlines deadlines) {
        this.runs = runs;
        this.deadlines = deadlines;
    }

    @Override
    protected boolean shouldNotFilterAsyncDispatch() {
        return false;
    }

    @Override
    protected boolean shouldNotFilterErrorDispatch() {
        return false;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        RequestContexts contexts;
        try {
            contexts = contextsOf(request);
        } catch (TimeoutHeaderException e) {
            ProblemWriter.write(request, response, new Problem(HttpStatus.BAD_REQUEST.value(), String.valueOf(e.getMessage())));
            return;
        }
        request.setAttribute(CONTEXT, contexts);
        HttpServletResponse watched = new CancellingResponse(response, contexts);
        try {
            contexts.run(() -> chain.doFilter(request, watched));
        } catch (IOException | ServletException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new ServletException(e); // FilterChain declares no other checked exceptions
        }
        if (request.isAsyncStarted()) {
            request.getAsyncContext().addListener(new AsyncCancellation(contexts));
        }
    }

    private RequestContexts contextsOf(HttpServletRequest request) throws TimeoutHeaderException {
        // The error page of a cancelled request needs new contexts. Otherwise, its runs and HTTP calls would fail immediately.
        if (request.getAttribute(CONTEXT) instanceof RequestContexts earlier
                && !(request.getDispatcherType() == DispatcherType.ERROR && earlier.isCancelledIgnoringDisconnect())) {
            return earlier;
        }
        return new RequestContexts(deadlines.apply(runs.aroundRequests(), request));
    }
}
