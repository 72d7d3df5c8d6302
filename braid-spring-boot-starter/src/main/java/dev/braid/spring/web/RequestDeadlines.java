package dev.braid.spring.web;

import dev.braid.Context;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.server.PathContainer;
import org.springframework.web.util.ServletRequestPathUtils;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

/** Determines a request's deadline from its path and headers. */
final class RequestDeadlines {

    private final Duration timeout;
    private final @Nullable String header;
    private final List<PathTimeout> paths;

    /** The timeout for requests that match a path pattern. Zero means no timeout. */
    private record PathTimeout(PathPattern pattern, Duration timeout) {}

    RequestDeadlines(WebProperties properties) {
        this.timeout = properties.timeout();
        this.header = properties.timeoutHeader();
        this.paths = properties.pathTimeouts().entrySet().stream()
                .map(path -> new PathTimeout(PathPatternParser.defaultInstance.parse(path.getKey()), path.getValue()))
                .sorted(Comparator.comparing(PathTimeout::pattern)) // sorts the most specific pattern first
                .toList();
    }

    /** Returns {@code context} with the request's deadline applied. Throws if the timeout header is invalid. */
    Context apply(Context context, HttpServletRequest request) throws TimeoutHeaderException {
        Duration configured = configured(request);
        Context result = configured.isZero() ? context : context.withTimeout(configured);
        // Ignore the header when rendering the error page, because the header may have caused the error.
        if (header == null || request.getDispatcherType() == DispatcherType.ERROR) {
            return result;
        }
        String given = request.getHeader(header);
        return given == null ? result : result.withTimeout(TimeoutHeader.parse(header, given)); // the earlier deadline wins
    }

    private Duration configured(HttpServletRequest request) {
        if (!paths.isEmpty()) {
            PathContainer path = ServletRequestPathUtils.parse(request).pathWithinApplication();
            for (PathTimeout some : paths) {
                if (some.pattern.matches(path)) {
                    return some.timeout;
                }
            }
        }
        return timeout;
    }
}
