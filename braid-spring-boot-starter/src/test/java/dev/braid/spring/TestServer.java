package dev.braid.spring;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;

/** An application with a real web server, on a free port of the loopback interface. */
public final class TestServer implements AutoCloseable {

    private static final HttpClient CLIENT = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final ConfigurableApplicationContext application;

    private TestServer(ConfigurableApplicationContext application) {
        this.application = application;
    }

    /** A minimal web application, to keep startup fast. Its auto-configurations are listed in {@code META-INF/spring}. */
    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration
    static class Application {}

    /** Starts an application with {@code controller} and properties such as {@code braid.web.timeout=1s}. */
    public static TestServer start(Object controller, String... properties) {
        return startWith(List.of(), controller, properties);
    }

    /** Like {@link #start}, but with additional configuration classes. */
    public static TestServer startWith(List<Class<?>> configurations, Object controller, String... properties) {
        List<Class<?>> sources = Stream.<Class<?>>concat(Stream.of(Application.class), configurations.stream()).toList();
        return startAs(WebApplicationType.SERVLET, sources, controller, properties);
    }

    /** Starts a servlet or WebFlux application that is configured only by {@code sources}. */
    public static TestServer startAs(WebApplicationType type, List<Class<?>> sources, Object controller, String... properties) {
        return new TestServer(new SpringApplicationBuilder(sources.toArray(Class<?>[]::new))
                .web(type)
                .properties("spring.threads.virtual.enabled=true")
                .initializers(context -> register((GenericApplicationContext) context, controller))
                .run(Stream.concat(
                                Stream.of(
                                        "server.port=0",
                                        "server.address=127.0.0.1",
                                        "spring.main.banner-mode=off",
                                        "spring.main.register-shutdown-hook=false"),
                                Stream.of(properties))
                        .map("--"::concat)
                        .toArray(String[]::new)));
    }

    @SuppressWarnings("unchecked")
    private static void register(GenericApplicationContext context, Object controller) {
        context.registerBean((Class<Object>) controller.getClass(), () -> controller);
    }

    public ConfigurableApplicationContext application() {
        return application;
    }

    public int port() {
        return application.getEnvironment().getRequiredProperty("local.server.port", int.class);
    }

    /** Sends a GET request. The {@code headers} are alternating names and values. */
    public HttpResponse<String> get(String path, String... headers) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + path));
        return CLIENT.send((headers.length == 0 ? request : request.headers(headers)).build(), BodyHandlers.ofString());
    }

    /** Sends a request with the given HTTP method and no body. */
    public HttpResponse<String> send(String method, String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + port() + path);
        return CLIENT.send(HttpRequest.newBuilder(uri).method(method, BodyPublishers.noBody()).build(), BodyHandlers.ofString());
    }

    @Override
    public void close() {
        application.close();
    }
}
