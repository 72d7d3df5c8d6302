package dev.braid.examples.shop;

import dev.braid.FanOut;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Translates a product's reviews concurrently. */
@RestController
class ReviewController {

    private final FanOut translations;
    private final ProductRepository products;
    private final TranslationClient client;

    ReviewController(FanOut translations, ProductRepository products, TranslationClient client) {
        this.translations = translations;
        this.products = products;
        this.client = client;
    }

    @GetMapping("/products/{id}/reviews")
    List<String> reviews(@PathVariable int id, @RequestParam String language) throws InterruptedException {
        List<String> reviews = List.copyOf(products.findById(id).orElseThrow().getReviews()); // load the reviews before the tasks start
        return translations.map(reviews, review -> client.translate(review, language));
    }
}
