import com.sun.net.httpserver.HttpServer;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.view.Report;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;

/** Crawls four sites, one of them slow, and writes a report for the manual's screenshots. The program serves the sites itself. */
final class Crawl {

    private static final List<String> SITES = List.of("news", "shop", "blog", "wiki");
    private static final int PAGES = 80;

    /** A page with the name that the report shows, and the address at which this program serves it. */
    private record Page(String name, URI address) {}

    public static void main(String[] args) throws Exception {
        HttpServer sites = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        sites.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        var random = new Random(7);
        sites.createContext("/", exchange -> {
            String page = exchange.getRequestURI().getPath();
            boolean isSlow = page.startsWith("/shop");
            double spread = Math.exp(0.5 * random.nextGaussian());
            sleep((long) ((isSlow ? 400 : 45) * spread));
            boolean isDown = isSlow ? random.nextInt(5) == 0 : random.nextInt(60) == 0;
            exchange.sendResponseHeaders(isDown ? 503 : 200, -1);
            exchange.close();
        });
        sites.start();

        List<Page> pages = new ArrayList<>();
        for (int page = 1; page <= PAGES; page++) {
            for (String site : SITES) {
                URI address = URI.create("http://127.0.0.1:" + sites.getAddress().getPort() + "/" + site + "/" + page);
                pages.add(new Page("https://" + site + ".example/" + page, address));
            }
        }
        FanOut crawl = FanOut.limit(16)
                .withName("crawl")
                .withTaskNames(Page::name)
                .withRetry(Retry.times(1).backoff(Duration.ofMillis(60)).on(IOException.class))
                .withObserver(Report.toFile(Path.of(args[0])));
        try (HttpClient client = HttpClient.newHttpClient()) {
            crawl.outcomes(pages, page -> {
                int status = client.send(HttpRequest.newBuilder(page.address()).build(), BodyHandlers.discarding()).statusCode();
                if (status != 200) {
                    throw new IOException("status " + status);
                }
                return status;
            });
        }
        sites.stop(0);
    }

    private static void sleep(long millis) throws IOException {
        try {
            Context.sleep(Duration.ofMillis(millis));
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }
}
