package dev.braid.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.context.annotation.Import;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Tests the warning for a task that loads a lazy collection through its caller's Hibernate session, which is not thread-safe. */
@SpringBootTest
@AutoConfigureMockMvc
@Import(LazyReviewsTest.CarelessController.class)
@ExtendWith(OutputCaptureExtension.class)
class LazyReviewsTest {

    private static final String WARNING = "translations: a task loads dev.braid.examples.shop.Product.reviews lazily";

    @RestController
    static class CarelessController {

        private final FanOut translations;
        private final ProductRepository products;

        CarelessController(FanOut translations, ProductRepository products) {
            this.translations = translations;
            this.products = products;
        }

        @GetMapping("/careless")
        List<Integer> count() throws InterruptedException {
            Product product = products.findById(7).orElseThrow();
            return translations.map(List.of(product), each -> each.getReviews().size());
        }

        @GetMapping("/careful")
        List<Integer> countCarefully() throws InterruptedException {
            List<String> reviews = List.copyOf(products.findById(7).orElseThrow().getReviews());
            return translations.map(reviews, review -> products.findById(7).orElseThrow().getName().length() + review.length());
        }
    }

    @Autowired
    private MockMvcTester requests;

    @Test
    void lazy_loading_in_a_task_logs_one_warning(CapturedOutput output) {
        assertThat(requests.get().uri("/careful")).hasStatusOk();
        assertThat(output)
                .doesNotContain(WARNING)
                .containsOnlyOnce("translations: called in a session that has already loaded data, and a task took another connection");

        assertThat(requests.get().uri("/careless")).hasStatusOk().hasBodyTextEqualTo("[10]");
        assertThat(requests.get().uri("/careless")).hasStatusOk();

        assertThat(output).containsOnlyOnce(WARNING);
    }
}
