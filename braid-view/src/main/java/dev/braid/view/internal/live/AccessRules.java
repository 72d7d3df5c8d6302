package dev.braid.view.internal.live;

import com.sun.net.httpserver.HttpExchange;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Set;

/**
 * Restricts the live dashboard to local browsers that present the secret token from its URL. The Host and Origin headers are checked too,
 * which blocks requests from other sites, including DNS rebinding attacks.
 */
final class AccessRules {

    private static final int SECRET_BYTES = 16;
    private static final String PARAMETER = "token=";

    private final String token;
    private final Set<String> hosts;

    AccessRules(int port) {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        this.token = Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
        this.hosts = Set.of("127.0.0.1:" + port, "localhost:" + port);
    }

    /** Returns the query string of the dashboard's URL, which contains the token. */
    String query() {
        return PARAMETER + token;
    }

    boolean allow(HttpExchange exchange) {
        List<String> origin = exchange.getRequestHeaders().getOrDefault("Origin", List.of());
        String host = String.valueOf(exchange.getRequestHeaders().getFirst("Host"));
        return hosts.contains(host) && (origin.isEmpty() || origin.equals(List.of("http://" + host))) && isToken(exchange.getRequestURI().getRawQuery());
    }

    /** Checks the token in constant time to prevent timing attacks. */
    private boolean isToken(String query) {
        return MessageDigest.isEqual(String.valueOf(query).getBytes(StandardCharsets.UTF_8), query().getBytes(StandardCharsets.UTF_8));
    }
}
