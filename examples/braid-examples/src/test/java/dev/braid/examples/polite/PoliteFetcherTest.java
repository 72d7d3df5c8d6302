package dev.braid.examples.polite;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.Outcomes;
import dev.braid.examples.Tenant;
import dev.braid.test.VirtualTime;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PoliteFetcherTest {

    private final List<Long> startMillis = new ArrayList<>();

    @Test
    void hosts_are_fetched_concurrently_even_if_the_urls_are_sorted_by_host() throws Exception {
        VirtualTime.run(() -> {
            assertThat(Outcomes.successes(new PoliteFetcher(_ -> respondAfter(200)).fetchAll(urls(10, 300))))
                    .hasSize(3000);

            assertThat(VirtualTime.elapsed()).isEqualTo(ofMillis(299_200));
        });
    }

    @Test
    void a_slow_host_gets_one_request_at_a_time() throws Exception {
        VirtualTime.run(() -> new PoliteFetcher(_ -> respondAfter(2500)).fetchAll(urls(1, 3)));

        assertThat(startMillis).containsExactly(0L, 2500L, 5000L);
    }

    @Test
    void the_rate_limit_also_applies_to_retries_and_later_calls() throws Exception {
        var fetcher = new PoliteFetcher(_ -> {
            throw new IOException(respondAfter(10));
        });

        VirtualTime.run(() -> {
            fetcher.fetchAll(urls(1, 1));
            fetcher.fetchAll(urls(1, 1));
        });

        assertThat(startMillis).containsExactly(0L, 1000L, 2000L, 3000L, 4000L, 5000L);
    }

    @Test
    void a_url_without_a_host_fails_with_an_explanation() throws Exception {
        assertThat(Outcomes.failures(new PoliteFetcher(_ -> "page").fetchAll(List.of(URI.create("/about")))))
                .extracting(Throwable::getMessage)
                .containsExactly("/about has no host; use an absolute URL");
    }

    @Test
    void the_client_runs_as_the_callers_tenant() throws Exception {
        var fetcher = new PoliteFetcher(_ -> Tenant.current());

        assertThat(Outcomes.successes(Tenant.callAs("acme", () -> fetcher.fetchAll(urls(2, 1))))).containsExactly("acme", "acme");
    }

    private String respondAfter(int millis) throws InterruptedException {
        startMillis.add(VirtualTime.elapsed().toMillis());
        Context.sleep(ofMillis(millis));
        return "page";
    }

    private static List<URI> urls(int hosts, int pages) {
        return IntStream.range(0, hosts * pages).mapToObj(i -> URI.create("https://host" + i / pages + ".test/" + i)).toList();
    }
}
