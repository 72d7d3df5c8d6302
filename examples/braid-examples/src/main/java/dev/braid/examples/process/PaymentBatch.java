package dev.braid.examples.process;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.time.Duration.ofSeconds;

import dev.braid.Context;
import dev.braid.FanOut;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Sends a batch of payments that can be stopped with SIGTERM or Ctrl-C, and resumed by running it again. The payments in flight finish and
 * are recorded in a journal, so none is sent twice.
 *
 * <p>A retry, {@code kill -9} or a payment that outlasts the grace period can still repeat a request, so each has an idempotency key.
 */
public record PaymentBatch(HttpClient http, URI service, Path journal) {

    /** Takes the service's URL, a file with one payment ID per line, and the journal. */
    public static void main(String[] args) throws IOException, InterruptedException {
        try (var http = HttpClient.newHttpClient()) {
            new PaymentBatch(http, URI.create(args[0]), Path.of(args[2]))
                    .pay(Files.readAllLines(Path.of(args[1])), FanOut.limit(8), ofSeconds(20));
        }
    }

    void pay(List<String> payments, FanOut policy, Duration grace) throws IOException, InterruptedException {
        Set<String> paid = Files.exists(journal) ? Set.copyOf(Files.readAllLines(journal)) : Set.of();
        List<String> unpaid = payments.stream().distinct().filter(id -> !paid.contains(id)).toList();
        Context.drainingOnShutdown(grace).run(() -> policy.drainingOnFailure().forEach(unpaid, id -> {
            charge(id); // sends the ID as the idempotency key
            Context.shielded().run(() -> Files.writeString(journal, id + "\n", CREATE, APPEND));
        }));
        IO.println("all paid"); // not reached after a signal
    }

    private void charge(String id) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(service).header("Idempotency-Key", id).POST(BodyPublishers.ofString(id)).build();
        int status = http.send(request, BodyHandlers.discarding()).statusCode();
        if (status / 100 != 2) {
            throw new IOException("payment " + id + ": HTTP " + status);
        }
    }
}
