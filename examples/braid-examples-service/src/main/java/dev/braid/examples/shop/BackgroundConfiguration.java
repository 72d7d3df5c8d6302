package dev.braid.examples.shop;

import dev.braid.FanOut;
import java.util.concurrent.ExecutorService;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableAsync;

/** An executor for the methods with {@code @Async("receipts")}, whose work outlasts the request. */
@Configuration(proxyBeanMethods = false)
@EnableAsync
class BackgroundConfiguration {

    @Bean(defaultCandidate = false)
    ExecutorService receipts(FanOut fanOut) {
        return fanOut.withName("receipts").withLimit(4).executor();
    }
}
