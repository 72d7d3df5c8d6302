package dev.braid.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.when;

import dev.braid.test.junit.InCallerThread;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.security.test.context.support.WithMockUser;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

/** Tests one controller in a {@code @WebMvcTest} slice, which includes the application's policies. */
@WebMvcTest(ReviewController.class)
@WithMockUser
@InCallerThread
class ReviewPageTest {

    @Autowired
    private MockMvcTester requests;

    @MockitoBean
    private ProductRepository products;

    @MockitoBean
    private TranslationClient client;

    @Test
    void reviews_are_translated() {
        when(products.findById(7)).thenReturn(Optional.of(new Product(7, "lamp", List.of("bright"))));
        when(client.translate("bright", "de")).thenReturn("hell");

        assertThat(requests.get().uri("/products/7/reviews?language=de")).hasStatusOk().bodyJson().isLenientlyEqualTo("[\"hell\"]");
    }
}
