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
 * HTTP calls for races. {@link HttpClient#send} waits in the calling thread. If that is interrupted, it ends the exchange; under HTTP/1.1
 * it closes the connection. So a call needs no other code for cancellation.
 */
record Http(HttpClient client) {

    private static final int OK = 200;

    /** Returns the body of an answer with status 200. Any other status is thrown, so that the racer loses. */
    String get(URI uri) throws IOException, InterruptedException {
        HttpResponse<String> answer = send(HttpRequest.newBuilder(uri).build());
        if (answer.statusCode() != OK) {
            throw new StatusException(answer.uri(), answer.statusCode());
        }
        return answer.body();
    }

    /** Posts a text and returns the status of the answer. */
    int post(URI uri, String body) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(uri).POST(BodyPublishers.ofString(body)).build()).statusCode();
    }

    private HttpResponse<String> send(HttpRequest request) throws IOException, InterruptedException {
        try {
            return client.send(request, BodyHandlers.ofString());
        } catch (ConnectException e) { // has no message, which would not tell which of several racers failed
            var refused = new ConnectException(request.uri() + " cannot be connected to");
            refused.initCause(e);
            throw refused;
        }
    }
}
