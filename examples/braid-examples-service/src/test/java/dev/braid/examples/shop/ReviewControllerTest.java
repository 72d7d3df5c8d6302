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

/** A controller without Spring: a policy is an object like any other. */
class ReviewControllerTest {

    @Test
    void reviews_are_translated_in_their_order() throws InterruptedException {
        ProductRepository products = mock();
        TranslationClient client = mock();
        when(products.findById(7)).thenReturn(Optional.of(new Product(7, "lamp", List.of("bright", "too bright"))));
        when(client.translate(anyString(), eq("de"))).thenAnswer(call -> call.<String>getArgument(0).replace("bright", "hell"));

        List<String> reviews = new ReviewController(FanOut.unlimited(), products, client).reviews(7, "de");

        assertThat(reviews).containsExactly("hell", "too hell");
    }
}
