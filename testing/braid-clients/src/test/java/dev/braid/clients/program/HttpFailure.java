package dev.braid.clients.program;

/** An error response. This is not an {@code IOException}, so the status alone determines whether the request is retried. */
final class HttpFailure extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final int status;

    private HttpFailure(int status) {
        super("HTTP " + status);
        this.status = status;
    }

    static void check(int status) {
        if (status >= 400) {
            throw new HttpFailure(status);
        }
    }

    static boolean isTransient(Throwable e) {
        return e instanceof HttpFailure http && (http.status == 429 || http.status >= 500);
    }
}
