package dev.braid.examples.comparison;

import static java.time.Duration.ofSeconds;

import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.examples.shop.SectionClient;
import java.io.IOException;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/**
 * Implements the product page with a policy that is created in code instead of injected. As in {@link FuturePageController}, tasks inherit
 * the caller's thread-locals, but have no spans or metrics and do not appear on the live dashboard.
 */
@RestController
class PlainPageController {

    private static final FanOut SECTIONS = FanOut.unlimited()
            .withTaskTimeout(ofSeconds(1))
            .withRetry(Retry.times(1).onCause(IOException.class));

    private final SectionClient client;

    PlainPageController(SectionClient client) {
        this.client = client;
    }

    @GetMapping("/plain/products/{id}")
    List<String> page(@PathVariable int id) throws InterruptedException {
        return SECTIONS.map(client.names(), section -> client.text(section, id));
    }
}
