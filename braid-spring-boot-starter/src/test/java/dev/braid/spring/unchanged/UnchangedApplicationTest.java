package dev.braid.spring.unchanged;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.json.JsonMapper;

/** Tests that adding the starter changes nothing for an application that does not call Braid. */
@Tag("slow")
class UnchangedApplicationTest {

    private static final List<String> PATHS = List.of("/add/Emma", "/add/Emma", "/rollback", "/books", "/pool", "/remote/books",
            "/remote/missing", "/async", "/callable", "/download", "/writer", "/scheduled", "/missing");

    @Test
    void the_starter_does_not_change_existing_metrics_or_health_checks_or_bean_types_or_responses() throws Exception {
        List<String> starter = ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
                .filter(name -> name.startsWith("dev.braid."))
                .toList();

        Set<String> without = observe(starter);
        Set<String> with = observe(List.of());

        assertThat(String.join("\n", without))
                .contains("meter jdbc.connections.active", "meter hikaricp.connections", "health db", "mbean com.zaxxer")
                .contains("remote [\"Emma\"]");
        assertThat(difference(without, with)).as("removed or changed by the starter").isEmpty();
        assertThat(difference(with, without))
                .as("added by the starter")
                .isNotEmpty()
                .allMatch(fact -> fact.matches("(?i)(own|\\w+ (braid|fanout)).*"));
    }

    private static List<String> difference(Set<String> facts, Set<String> others) {
        return facts.stream().filter(fact -> !others.contains(fact)).toList();
    }

    /**
     * Runs the application without the {@code excluded} auto-configurations, and returns one line for each health check, response, bean,
     * MBean and meter.
     */
    private static Set<String> observe(List<String> excluded) throws Exception {
        var exclusions = new ArrayList<>(excluded);
        exclusions.add("org.springframework.boot.micrometer.tracing.brave.autoconfigure.BraveAutoConfiguration");
        Set<String> facts = new TreeSet<>();
        MeterRegistry meters;
        try (ConfigurableApplicationContext application = SpringApplication.run(
                        LibraryApplication.class,
                        "--spring.autoconfigure.exclude=" + String.join(",", exclusions),
                        "--server.port=0",
                        "--server.address=127.0.0.1",
                        "--spring.jmx.enabled=true",
                        "--spring.datasource.hikari.pool-name=library",
                        "--spring.mvc.async.request-timeout=-1",
                        "--spring.web.error.include-exception=true",
                        "--management.tracing.export.enabled=false",
                        "--management.endpoint.health.show-details=always",
                        "--management.health.diskspace.enabled=false",
                        "--management.metrics.enable.jvm.gc=false"); // these meters appear only after the first garbage collection
                HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            URI server = URI.create("http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port"));
            addHealth(client, server, facts);
            addResponses(client, server, facts);
            addBeans(application.getBeanFactory(), facts);
            addMBeans(facts);
            meters = application.getBean(MeterRegistry.class);
            addMeters(meters, facts);
        }
        // Read the meters again. A request is recorded after its response is sent, so only shutdown guarantees that all are recorded.
        addMeters(meters, facts);
        return facts;
    }

    private static void addHealth(HttpClient client, URI server, Set<String> facts) throws Exception {
        var health = JsonMapper.shared().readTree(get(client, server.resolve("/actuator/health"), "*/*").body());
        facts.add("health " + health.path("status"));
        health.path("components").properties().forEach(component -> facts.add("health " + component));
    }

    private static void addResponses(HttpClient client, URI server, Set<String> facts) throws Exception {
        for (String path : PATHS) {
            HttpResponse<String> response = get(client, server.resolve(path), "*/*");
            var headers = new TreeMap<>(response.headers().map());
            headers.keySet().removeIf("date"::equalsIgnoreCase);
            String body = response.body().replaceAll("\"timestamp\":\"[^\"]*\"", "");
            facts.add("response " + path + " " + response.statusCode() + " " + headers + " " + body);
        }
        facts.add("page " + get(client, server.resolve("/rollback"), "text/html").body().replaceAll("<div id='created'>[^<]*", ""));
    }

    private static HttpResponse<String> get(HttpClient client, URI uri, String accept) throws Exception {
        return client.send(HttpRequest.newBuilder(uri).header("Accept", accept).build(), BodyHandlers.ofString());
    }

    private static void addBeans(ConfigurableListableBeanFactory beans, Set<String> facts) {
        for (String name : beans.getBeanDefinitionNames()) {
            Object bean = beans.getSingleton(name);
            if (bean instanceof ClientHttpRequestFactoryBuilder) {
                // Ignore this bean's class. The starter decorates the bean, which is safe because Spring Boot declares it by its interface.
                facts.add("bean " + name);
            } else if (bean != null) {
                Class<?> type = ClassUtils.getUserClass(bean);
                String origin = beans.getBeanDefinition(name) instanceof AnnotatedBeanDefinition definition
                        ? definition.getMetadata().getClassName()
                        : type.getName();
                facts.add((origin.startsWith("dev.braid.") ? "own bean " : "bean ") + name + " "
                        + (type.isHidden() || Proxy.isProxyClass(type) ? Arrays.toString(type.getInterfaces()) : type.getName()));
            }
        }
    }

    private static void addMBeans(Set<String> facts) throws Exception {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        for (ObjectName name : server.queryNames(new ObjectName("com.zaxxer.hikari:*"), null)) {
            facts.add("mbean " + name.getCanonicalName() + " " + server.getAttribute(name, "MaximumPoolSize"));
        }
    }

    private static void addMeters(MeterRegistry meters, Set<String> facts) {
        for (Meter meter : meters.getMeters()) {
            facts.add("meter " + meter.getId().getName() + " " + meter.getId().getTags());
        }
    }
}
