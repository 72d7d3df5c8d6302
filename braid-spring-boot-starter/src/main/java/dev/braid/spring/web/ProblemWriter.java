package dev.braid.spring.web;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;

/** Sends the application's error page to a browser, and RFC 9457 Problem Details to other clients. Needs no message converter. */
final class ProblemWriter {

    private ProblemWriter() {}

    /** Sends {@code problem}. The response must not be committed. */
    static void write(HttpServletRequest request, HttpServletResponse response, Problem problem) throws IOException {
        // If the error page itself failed, do not dispatch to it again.
        if (request.getDispatcherType() != DispatcherType.ERROR
                && Problem.prefersHtml(Collections.list(request.getHeaders(HttpHeaders.ACCEPT)))) {
            response.sendError(problem.status(), problem.detail());
            return;
        }
        String body = problem.toJson();
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        response.setStatus(problem.status());
        response.setContentType(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
        response.setContentLength(bytes.length); // the handler may already have set a different Content-Length
        try {
            response.getOutputStream().write(bytes);
        } catch (IllegalStateException e) {
            response.getWriter().write(body); // the handler already called getWriter(), so the output stream is unavailable
        }
    }
}
