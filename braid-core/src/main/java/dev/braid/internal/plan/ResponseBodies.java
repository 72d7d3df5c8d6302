package dev.braid.internal.plan;

import java.net.http.HttpResponse;

/** Closes the JDK's HTTP responses, which are not {@link AutoCloseable} although a streamed body holds a connection. */
final class ResponseBodies {

    private static final boolean HAS_HTTP = ModuleLayer.boot().findModule("java.net.http").isPresent();

    private ResponseBodies() {}

    /** Other responses must get no action, or a run would retain them in case they have to be discarded. */
    static boolean hasCloseableBody(Object result) {
        return HAS_HTTP && result instanceof HttpResponse<?> response && response.body() instanceof AutoCloseable;
    }

    static void close(Object response) throws Exception {
        ((AutoCloseable) ((HttpResponse<?>) response).body()).close();
    }
}
