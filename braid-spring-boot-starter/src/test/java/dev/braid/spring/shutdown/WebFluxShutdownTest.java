package dev.braid.spring.shutdown;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.braid.CancelledException;
import dev.braid.FanOut;
import dev.braid.spring.NettyApplication;
import dev.braid.spring.TestServer;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.WebApplicationType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Tests which runs a WebFlux application can start during a graceful shutdown. */
class WebFluxShutdownTest {

    @RestController
    static class Controller {

        private final CountDownLatch entered = new CountDownLatch(1);
        private final CountDownLatch stopped = new CountDownLatch(1);

        @Autowired
        private FanOut policy;

        @GetMapping("/order")
        Mono<String> order() {
            return Mono.fromCallable(() -> {
                entered.countDown();
                stopped.await();
                return policy.call(() -> "shipped");
            }).subscribeOn(Schedulers.boundedElastic());
        }
    }

    @Test
    void shutdown_accepts_new_runs_from_reactor_only_while_a_request_is_active() throws Exception {
        var controller = new Controller();
        try (TestServer server = TestServer.startAs(WebApplicationType.REACTIVE, List.of(NettyApplication.class), controller)) {
            var response = new FutureTask<>(() -> server.get("/order"));
            Thread.startVirtualThread(response);
            controller.entered.await();

            server.application().getBean(ShutdownLifecycle.class).stop();
            Throwable outsideReactor = catchThrowable(() -> controller.policy.call(() -> "polled"));
            controller.stopped.countDown();

            assertThat(response.get().body()).isEqualTo("shipped");
            assertThat(outsideReactor).isInstanceOf(CancelledException.class);
            await().forever().until(() -> catchThrowable(controller.order()::block) instanceof CancelledException);
        }
    }
}
