package dev.braid.examples.comparison;

import dev.braid.examples.shop.ShopApplication;
import org.springframework.boot.SpringApplication;

/** Runs the shop with all implementations of the product page, for benchmarking. */
public final class ComparedPages {

    private ComparedPages() {}

    /** Starts the application. Command-line arguments set Spring properties. */
    public static void main(String[] args) {
        new SpringApplication(ShopApplication.class, FuturePageController.class, PlainPageController.class, SpanCounter.class).run(args);
    }
}
