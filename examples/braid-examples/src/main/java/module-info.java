/** Example programs that use Braid. */
module dev.braid.examples {
    requires activemq.client;
    requires com.rabbitmq.client;
    requires dev.braid;
    requires dev.braid.hazelcast;
    requires dev.braid.opentelemetry;
    requires io.github.resilience4j.circuitbreaker;
    requires io.opentelemetry.sdk;
    requires io.opentelemetry.sdk.testing;
    requires io.opentelemetry.sdk.trace;
    requires jakarta.messaging;
    requires java.net.http;
    requires java.sql;
    requires jdk.management;
    requires kafka.clients;
    requires org.apache.commons.compress;
    requires org.apache.commons.io;
    requires static org.jspecify;
}
