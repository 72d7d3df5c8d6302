package dev.braid.benchmarks.row;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the web shop from {@code braid-examples-service} in a separate process, and provides the backend service that the shop's pages call.
 */
final class ShopProcess {

    private static final Pattern STARTED = Pattern.compile("Tomcat started on port (\\d+)");
    private static final String ANSWER = "a section of the page";

    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Process process;
    private final String address;

    private ShopProcess(Process process, int port) {
        this.process = process;
        this.address = "http://localhost:" + port;
    }

    /** Starts the shop, which is killed when this JVM exits. The backend takes {@code millis} to respond for each section. */
    static ShopProcess start(int millis) {
        try {
            Path shop = Path.of(System.getProperty("braid.benchmarks.home", "testing/braid-benchmarks"), "target", "braid-examples-service.jar");
            Process process = new ProcessBuilder(List.of(
                            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                            "-Xms512m", // a fixed heap size keeps the GC overhead comparable between processes
                            "-Xmx512m",
                            "-jar",
                            shop.toString(),
                            "--server.address=localhost",
                            "--server.port=0",
                            "--management.tracing.sampling.probability=1.0",
                            "--management.otlp.metrics.export.enabled=false",
                            "--braid.fan-out.sections.task-timeout=10s", // the first calls are slow because they load classes
                            "--shop.section-service=http://localhost:" + startSections(millis) + "/{section}/{product}"))
                    .redirectErrorStream(true)
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
            return new ShopProcess(process, port(process));
        } catch (IOException e) {
            throw new IllegalStateException("the shop does not start; run the benchmarks with bench/side-by-side, which builds it", e);
        }
    }

    private static int startSections(int millis) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", exchange -> answer(exchange, millis));
        server.start();
        return server.getAddress().getPort();
    }

    private static void answer(HttpExchange exchange, int millis) throws IOException {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
        byte[] text = ANSWER.getBytes(StandardCharsets.US_ASCII);
        exchange.sendResponseHeaders(200, text.length);
        try (OutputStream body = exchange.getResponseBody()) {
            body.write(text);
        }
    }

    private static int port(Process process) throws IOException {
        StringBuilder log = new StringBuilder();
        BufferedReader lines = process.inputReader();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            log.append(line).append('\n');
            Matcher started = STARTED.matcher(line);
            if (started.find()) {
                // Keep draining the output, so that the process does not block on a full pipe.
                Thread.ofPlatform().daemon().start(() -> lines.lines().forEach(_ -> {}));
                return Integer.parseInt(started.group(1));
            }
        }
        throw new IOException("the shop has ended: " + log);
    }

    /** Requests a page and checks that it contains all twelve sections. */
    void get(String page) throws IOException, InterruptedException {
        String text = text(page);
        if (text.split(ANSWER, -1).length != 13) {
            throw new IllegalStateException(page + " lacks some of its 12 sections: " + text);
        }
    }

    private String text(String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address + path)).build();
        return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }

    /** Returns the number of spans that have ended so far. */
    long spans() throws IOException, InterruptedException {
        return Long.parseLong(text("/spans"));
    }

    /** Returns the CPU time that the shop has used so far. */
    long cpuNanos() {
        return process.info().totalCpuDuration().orElseThrow().toNanos();
    }
}
