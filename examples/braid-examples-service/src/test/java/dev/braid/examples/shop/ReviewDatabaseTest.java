package dev.braid.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.test.junit.InCallerThread;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;

/** Tests tasks that use a repository in a {@code @DataJpaTest} slice. */
@DataJpaTest
@InCallerThread
class ReviewDatabaseTest {

    @Autowired
    private ProductRepository products;

    @Autowired
    private FanOut translations;

    @Test
    void tasks_see_entities_saved_in_the_test_transaction() throws InterruptedException {
        products.save(new Product(500, "lamp", List.of("bright")));

        assertThat(translations.map(List.of(500), id -> List.copyOf(products.findById(id).orElseThrow().getReviews()))).containsExactly(List.of("bright"));
    }
}
