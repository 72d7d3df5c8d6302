package dev.braid.examples.race;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;

/**
 * Makes the HTTP calls for the races. If the calling thread is interrupted, {@link HttpClient#send} aborts the exchange, which closes an
 * HTTP/1.1 connection. Cancellation therefore needs no extra code.
 */
record Http(HttpClient client) {

    private static final int OK = 200;

    /** Returns the response body. Throws if the status is not 200, so that the call loses its race. */
    String get(URI uri) throws IOException, InterruptedException {
        HttpResponse<String> response = send(HttpRequest.newBuilder(uri).build());
        if (response.statusCode() != OK) {
            throw new StatusException(response.uri(), response.statusCode());
        }
        return response.body();
    }

    /** Posts {@code body} and returns the response status. */
    int post(URI uri, String body) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(uri).POST(BodyPublishers.ofString(body)).build()).statusCode();
    }

    private HttpResponse<String> send(HttpRequest request) throws IOException, InterruptedException {
        try {
            return client.send(request, BodyHandlers.ofString());
        } catch (ConnectException e) {
            // The original exception has no message, so add the URI to show which racer failed.
            var refused = new ConnectException(request.uri() + " cannot be connected to");
            refused.initCause(e);
            throw refused;
        }
    }
}
