package dev.braid.examples.comparison;

import dev.braid.examples.shop.ShopApplication;
import org.springframework.boot.SpringApplication;

/** The shop with all versions of its page. */
public final class ComparedPages {

    private ComparedPages() {}

    /** Starts the application; arguments are properties. */
    public static void main(String[] args) {
        new SpringApplication(ShopApplication.class, FuturePageController.class, PlainPageController.class, SpanCounter.class).run(args);
    }
}
