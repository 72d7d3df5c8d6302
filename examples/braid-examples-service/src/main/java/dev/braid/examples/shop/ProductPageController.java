package dev.braid.examples.shop;

import dev.braid.FanOut;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Builds a product page by fetching all its sections concurrently, each with its own service call. */
@RestController
class ProductPageController {

    private final FanOut sections;
    private final SectionClient client;

    ProductPageController(FanOut sections, SectionClient client) {
        this.sections = sections;
        this.client = client;
    }

    @GetMapping("/products/{id}")
    List<String> page(@PathVariable int id) throws InterruptedException {
        return sections.map(client.names(), section -> client.text(section, id));
    }
}
