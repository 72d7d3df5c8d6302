package dev.braid.examples.shop;

import static org.awaitility.Awaitility.await;

import dev.braid.fixtures.jvm.ChildJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs the shop in a separate process, on a free port. */
final class ShopProcess implements AutoCloseable {

    private static final Pattern STARTED = Pattern.compile("Tomcat started on port (\\d+)");

    private final Process process;
    private final List<String> log = Collections.synchronizedList(new ArrayList<>());
    private final CompletableFuture<Integer> port = new CompletableFuture<>();
    private final Thread reader;

    ShopProcess(String... properties) throws IOException {
        ProcessBuilder shop = ChildJvm.shortLived().options("-Xmx256m").command(ShopApplication.class, properties);
        shop.command().addAll(List.of("--server.address=localhost", "--server.port=0"));
        process = shop.start();
        reader = Thread.ofPlatform().daemon().start(this::read);
    }

    private void read() {
        try (BufferedReader lines = process.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                log.add(line);
                Matcher started = STARTED.matcher(line);
                if (started.find()) {
                    port.complete(Integer.parseInt(started.group(1)));
                }
            }
        } catch (IOException e) {
            log.add(e.toString());
        }
        port.completeExceptionally(new IllegalStateException("the service has ended: " + log));
    }

    /** Waits until the service has started, and returns its base URL. */
    String address() throws Exception {
        return "http://localhost:" + port.get();
    }

    /** Sends SIGTERM. Unlike {@link Process#destroy()}, this keeps the process's output readable. */
    void terminate() {
        process.toHandle().destroy();
    }

    /** Waits until the service has printed {@code text}. */
    void awaitLogged(String text) {
        await().forever().until(() -> String.join("\n", List.copyOf(log)).contains(text));
    }

    /** Waits for the process to exit, and returns its complete output. */
    String awaitEnd() throws InterruptedException {
        if (!process.waitFor(5, TimeUnit.MINUTES)) {
            throw new IllegalStateException("the service does not end: " + log);
        }
        reader.join();
        return String.join("\n", log);
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
