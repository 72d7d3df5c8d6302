package dev.braid.examples.crawl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Outcome;
import dev.braid.engine.Engine;
import dev.braid.examples.ClusterOfProcesses;
import dev.braid.examples.crawl.Crawler.Page;
import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(ClusterOfProcesses.class)
class LevelCrawlerTest {

    @Test
    void a_crawl_on_a_cluster_finds_the_same_pages_as_a_local_crawl(Engine cluster) throws Exception {
        Set<String> here = crawl(LevelCrawler.here());

        assertThat(here).hasSizeGreaterThan(100).contains("/page/17: 200, attempts: 3", "/elsewhere: ConnectException, attempts: 4");
        assertThat(crawl(LevelCrawler.on(cluster))).isEqualTo(here);
    }

    /** Crawls a new {@link Web} and describes each page's outcome. Pages are identified by path, because the ports change every time. */
    private static Set<String> crawl(LevelCrawler.Visitor visitor) throws IOException, InterruptedException {
        try (Web web = new Web(150)) {
            return LevelCrawler.crawl(visitor, 9, web.page(0)).entrySet().stream()
                    .map(visited -> visited.getKey().getPath() + ": " + switch (visited.getValue()) {
                        case Outcome.Success(Page page, int attempts) -> page.status() + ", attempts: " + attempts;
                        case Outcome.Failure(Throwable thrown, int attempts) ->
                            thrown.getClass().getSimpleName() + ", attempts: " + attempts;
                        case Outcome.Cancelled<Page> cancelled -> cancelled.toString();
                    })
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }
}
