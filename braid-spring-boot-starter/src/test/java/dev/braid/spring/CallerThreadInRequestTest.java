package dev.braid.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.InCallerThread;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.context.annotation.Import;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Tests that {@code @InCallerThread} and virtual time apply to MockMvc requests, which are handled on the test thread. */
@WebMvcTest(properties = {"braid.fan-out.prices.limit=4", "braid.web.timeout=1h"})
class CallerThreadInRequestTest {

    @SpringBootConfiguration
    @Import(Controller.class)
    static class Application {}

    private static final ThreadLocal<String> TRANSACTION = new ThreadLocal<>();

    @RestController
    static class Controller {

        private final FanOut prices;

        Controller(FanOut prices) {
            this.prices = prices;
        }

        @GetMapping("/prices")
        String prices() throws InterruptedException {
            return String.join(" ", prices.map(List.of("lamp", "desk"), item -> item + ":" + TRANSACTION.get()));
        }

        @GetMapping("/slow")
        String slow() throws InterruptedException {
            return prices.withTaskTimeout(Duration.ofDays(2)).call(() -> {
                Context.sleep(Duration.ofDays(1));
                return "tomorrow";
            });
        }
    }

    @Autowired
    private MockMvcTester requests;

    @Test
    @InCallerThread
    void with_InCallerThread_tasks_see_the_test_transaction() {
        TRANSACTION.set("7");
        try {
            assertThat(requests.get().uri("/prices")).hasStatusOk().hasBodyTextEqualTo("lamp:7 desk:7");
        } finally {
            TRANSACTION.remove();
        }
    }

    @Test
    void without_InCallerThread_tasks_run_on_their_own_threads() {
        TRANSACTION.set("7");
        try {
            assertThat(requests.get().uri("/prices")).hasStatusOk().hasBodyTextEqualTo("lamp:null desk:null");
        } finally {
            TRANSACTION.remove();
        }
    }

    @Test
    void a_request_times_out_in_virtual_time_without_really_waiting() throws Exception {
        VirtualTime.run(() -> assertThat(requests.get().uri("/slow")).hasStatus(504));
    }
}
