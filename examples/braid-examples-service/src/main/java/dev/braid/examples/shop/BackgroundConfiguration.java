package dev.braid.examples.shop;

import dev.braid.FanOut;
import java.util.concurrent.ExecutorService;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableAsync;

/** Provides the executor for {@code @Async("receipts")} methods, which may outlive the request. */
@Configuration(proxyBeanMethods = false)
@EnableAsync
class BackgroundConfiguration {

    @Bean(defaultCandidate = false)
    ExecutorService receipts(FanOut fanOut) {
        return fanOut.withName("receipts").withLimit(4).executor();
    }
}
