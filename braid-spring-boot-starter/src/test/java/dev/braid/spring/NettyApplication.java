package dev.braid.spring;

import java.time.Duration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.http.client.ReactorResourceFactory;

/** A WebFlux application on its own Netty server, for {@link TestServer#startAs}. */
@EnableAutoConfiguration
public class NettyApplication {

    /** Gives each application its own event loops. With global event loops, closing one application would stop every server. */
    @Bean
    ReactorResourceFactory eventLoops() {
        var resources = new ReactorResourceFactory();
        resources.setUseGlobalResources(false);
        resources.setShutdownQuietPeriod(Duration.ZERO);
        return resources;
    }

    @Bean
    NettyReactiveWebServerFactory netty(ReactorResourceFactory eventLoops) {
        var netty = new NettyReactiveWebServerFactory();
        netty.setResourceFactory(eventLoops);
        return netty;
    }
}
