package dev.braid.spring.actuate;

import dev.braid.view.EmbeddedPage;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;

/**
 * Serves the live dashboard, which shows the runs in progress. It is read-only by default, so that exposing all endpoints does not let
 * their users cancel runs. {@code management.endpoint.fanoutpage.access=unrestricted} allows cancellation.
 */
@Endpoint(id = "fanoutpage", defaultAccess = Access.READ_ONLY)
final class FanOutPageEndpoint {

    private final EmbeddedPage page;

    FanOutPageEndpoint(EmbeddedPage page) {
        this.page = page;
    }

    @ReadOperation(produces = "text/html;charset=UTF-8")
    public String html() {
        return page.html(CsrfHeader.ofCurrentRequest());
    }

    /**
     * Returns the events that the dashboard has not yet received, as lines of text. The dashboard polls this operation.
     *
     * @param part the last path segment, which must be {@code lines}
     */
    @ReadOperation(produces = "text/plain;charset=UTF-8")
    public @Nullable String lines(@Selector String part, long after) {
        return part.equals("lines") ? page.linesAfter(after) : null; // Actuator turns null into a 404
    }

    @DeleteOperation
    public void cancel(@Selector long run) {
        page.cancel(run);
    }
}
