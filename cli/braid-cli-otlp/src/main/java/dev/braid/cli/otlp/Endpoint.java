package dev.braid.cli.otlp;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/** The URL of a receiver, as the user gave it. It may be malformed, and may contain a password. */
record Endpoint(String url) {

    static final String HTTP_PORT_ADVICE = "use the HTTP port in the endpoint, usually 4318";

    private static final int GRPC_PORT = 4317;

    /** Returns why the exporter would reject this URL. The exporter's own messages quote the password, and give advice about senders. */
    Optional<String> problem() {
        if (parse().filter(Endpoint::isSupported).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(toString().matches("\\w+://[^/?#]*_.*")
                ? "a host name with an underscore is not supported; use the IP address, or an alias without an underscore"
                : "not a valid endpoint; use a URL such as http://localhost:4318, without a query or a fragment");
    }

    private static boolean isSupported(URI uri) {
        return uri.getHost() != null && uri.getQuery() == null && uri.getFragment() == null
                && String.valueOf(uri.getScheme()).matches("(?i)https?");
    }

    boolean hasGrpcPort() {
        return parse().filter(uri -> uri.getPort() == GRPC_PORT).isPresent();
    }

    private Optional<URI> parse() {
        try {
            return Optional.of(new URI(url.trim()));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    /** Returns the URL without credentials. They end at the last {@code @}, because a password may contain any character. */
    @Override
    public String toString() {
        return url.trim().replaceFirst("(?s)^(\\w+://)?.*@", "$1***@");
    }
}
