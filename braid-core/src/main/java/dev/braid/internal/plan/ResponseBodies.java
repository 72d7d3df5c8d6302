package dev.braid.internal.plan;

import java.net.http.HttpResponse;

/** Closes the JDK's HTTP responses, which are not {@link AutoCloseable} although a streamed body holds a connection. */
final class ResponseBodies {

    private static final boolean HAS_HTTP = ModuleLayer.boot().findModule("java.net.http").isPresent();

    private ResponseBodies() {}

    static boolean isResponse(Object result) {
        return HAS_HTTP && result instanceof HttpResponse<?>;
    }

    static void close(Object response) throws Exception {
        if (((HttpResponse<?>) response).body() instanceof AutoCloseable body) {
            body.close();
        }
    }
}
