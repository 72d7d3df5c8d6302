package dev.braid.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.braid.FanOut;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests a controller without Spring, by passing a policy to its constructor. */
class ReviewControllerTest {

    @Test
    void translated_reviews_keep_their_original_order() throws InterruptedException {
        ProductRepository products = mock();
        TranslationClient client = mock();
        when(products.findById(7)).thenReturn(Optional.of(new Product(7, "lamp", List.of("bright", "too bright"))));
        when(client.translate(anyString(), eq("de"))).thenAnswer(call -> call.<String>getArgument(0).replace("bright", "hell"));

        List<String> reviews = new ReviewController(FanOut.unlimited(), products, client).reviews(7, "de");

        assertThat(reviews).containsExactly("hell", "too hell");
    }
}
