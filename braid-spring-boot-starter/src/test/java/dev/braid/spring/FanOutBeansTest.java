package dev.braid.spring;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.TaskTimeoutException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.client.HttpServerErrorException;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.reactive.function.client.WebClientResponseException;

/** Policies and permits from properties, and how they are injected. */
class FanOutBeansTest {

    private final ApplicationContextRunner application =
            new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(BraidAutoConfiguration.class));

    @Test
    void each_policy_with_properties_is_a_bean_with_its_name() {
        application
                .withPropertyValues("braid.fan-out.crawl.limit=64", "braid.fan-out.search.limit=8")
                .run(context -> {
                    assertThat(context.getBean("crawl", FanOut.class)).hasToString("FanOut[crawl, limit 64]");
                    assertThat(context.getBean("search", FanOut.class)).hasToString("FanOut[search, limit 8]");
                });
    }

    record Crawler(FanOut linkCheck, ObjectProvider<FanOut> any) {}

    @Configuration(proxyBeanMethods = false)
    static class Injection {

        @Bean
        Crawler crawler(FanOut linkCheck, ObjectProvider<FanOut> any) {
            return new Crawler(linkCheck, any);
        }
    }

    @Test
    void parameters_get_the_policy_with_their_name() {
        application
                .withUserConfiguration(Injection.class)
                .withPropertyValues("braid.fan-out.link-check.limit=64", "braid.fan-out.search.limit=8")
                .run(context -> {
                    Crawler crawler = context.getBean(Crawler.class);
                    assertThat(crawler.linkCheck()).hasToString("FanOut[link-check, limit 64]");
                    assertThat(crawler.any().stream()).hasSize(3);
                });
    }

    @Test
    void a_first_policy_with_properties_leaves_the_default_to_parameters_with_other_names() {
        application
                .withUserConfiguration(Injection.class)
                .withPropertyValues("braid.fan-out.search.limit=8")
                .run(context -> {
                    Crawler crawler = context.getBean(Crawler.class);
                    assertThat(crawler.linkCheck()).hasToString("FanOut[fanOut, unlimited]");
                    assertThat(crawler.any().getObject()).isSameAs(crawler.linkCheck());
                });
    }

    @Test
    void without_properties_there_is_one_policy_without_a_limit() {
        application.withUserConfiguration(Injection.class).run(context -> {
            assertThat(context.getBean(FanOut.class)).hasToString("FanOut[fanOut, unlimited]");
            assertThat(context.getBean(Crawler.class).linkCheck()).isSameAs(context.getBean(FanOut.class));
        });
    }

    @Configuration(proxyBeanMethods = false)
    static class DefaultInjection {

        @Bean
        Crawler crawler(FanOut fanOut, ObjectProvider<FanOut> any) {
            return new Crawler(fanOut, any);
        }
    }

    @Test
    void the_policy_without_a_limit_is_injected_by_its_name_beside_a_single_other_one() {
        application
                .withUserConfiguration(DefaultInjection.class)
                .withPropertyValues("braid.fan-out.crawl.limit=64")
                .run(context -> assertThat(context.getBean(Crawler.class).linkCheck()).hasToString("FanOut[fanOut, unlimited]"));
    }

    @Configuration(proxyBeanMethods = false)
    static class DerivedPolicies {

        @Bean
        FanOut shops(FanOut fanOut) {
            return fanOut.withName("shops").withLimit(8);
        }

        @Bean
        FanOut banks(FanOut fanOut) {
            return fanOut.withName("banks").withLimit(2);
        }
    }

    @Test
    void an_application_derives_policies_of_its_own_from_the_one_without_a_limit() {
        application.withUserConfiguration(DerivedPolicies.class).run(context -> {
            assertThat(context.getBean("shops")).hasToString("FanOut[shops, limit 8]");
            assertThat(context.getBean("banks")).hasToString("FanOut[banks, limit 2]");
        });
    }

    @Test
    void the_one_without_a_limit_can_have_properties_too() {
        application
                .withPropertyValues("braid.fan-out.fan-out.limit=64")
                .run(context -> assertThat(context.getBean("fanOut", FanOut.class)).hasToString("FanOut[fan-out, limit 64]"));
    }

    @Test
    void a_name_that_is_taken_is_reported_with_both_properties() {
        application
                .withPropertyValues("braid.fan-out.database.limit=64", "braid.permits.database=8")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContaining("braid.permits.database")
                        .hasMessageContaining("braid.fan-out.database"));
    }

    @Test
    void permits_are_shared_by_name() {
        application
                .withPropertyValues("braid.permits.database=8", "braid.fan-out.lookup.permits=database")
                .run(context -> {
                    Permits database = context.getBean("database", Permits.class);
                    int free = context.getBean("lookup", FanOut.class).firstSuccess(List.of(1), _ -> database.available());
                    assertThat(free).isEqualTo(7);
                });
    }

    @Test
    void a_wrong_value_is_reported_with_its_property() {
        application.withPropertyValues("braid.fan-out.crawl.limit=0").run(context -> assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContaining("braid.fan-out.crawl.limit")
                .hasMessageContaining("the limit must be at least 1"));
    }

    @Test
    void an_unknown_property_is_reported() {
        application
                .withPropertyValues("braid.fan-out.crawl.limt=5")
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining("braid.fan-out.crawl.limt"));
    }

    @Test
    void all_settings_reach_the_policy() {
        application
                .withPropertyValues(
                        "braid.permits.backend=3",
                        "braid.fan-out.crawl.timeout=3h",
                        "braid.fan-out.crawl.task-timeout=1h",
                        "braid.fan-out.crawl.window=7",
                        "braid.fan-out.crawl.for-computing=true",
                        "braid.fan-out.crawl.clean-up-time=2s",
                        "braid.fan-out.crawl.grace=9s",
                        "braid.fan-out.crawl.permits=backend",
                        "braid.fan-out.crawl.rate.attempts=100",
                        "braid.fan-out.crawl.rate.burst=10",
                        "braid.fan-out.crawl.hedge.after-p95=30m",
                        "braid.fan-out.crawl.retry.times=3",
                        "braid.fan-out.crawl.retry.backoff=50ms",
                        "braid.fan-out.crawl.retry.factor=2",
                        "braid.fan-out.crawl.retry.longest-backoff=1s",
                        "braid.fan-out.crawl.retry.jitter=0.2",
                        "braid.fan-out.crawl.retry.on=java.io.IOException",
                        "braid.fan-out.crawl.retry.unless=java.io.FileNotFoundException")
                .run(context -> {
                    assertThat(context).hasNotFailed();
                    var attempts = new AtomicInteger();
                    assertThatThrownBy(() -> context.getBean("crawl", FanOut.class).forEach(List.of(1), _ -> {
                                assertThat(Context.current().remaining()).hasValueSatisfying(left -> assertThat(left).isLessThan(ofHours(1)));
                                throw attempts.incrementAndGet() == 1 ? new IOException("first") : new FileNotFoundException("second");
                            }))
                            .isInstanceOf(FileNotFoundException.class);
                    assertThat(attempts).hasValue(2);
                });
    }

    @Test
    void a_margin_leaves_time_to_answer_a_request() {
        application.withPropertyValues("braid.fan-out.crawl.margin=30m").run(context -> {
            FanOut crawl = context.getBean("crawl", FanOut.class);

            List<Duration> remaining = FanOut.unlimited().withTimeout(ofHours(1)).call(() ->
                    crawl.map(List.of(1), _ -> Context.current().remaining().orElseThrow()));

            assertThat(remaining.getFirst()).isLessThanOrEqualTo(ofMinutes(30));
        });
    }

    static Stream<Exception> busyAnswers() {
        var headers = new HttpHeaders();
        headers.set(HttpHeaders.RETRY_AFTER, "3600");
        return Stream.of(
                HttpServerErrorException.create(HttpStatus.SERVICE_UNAVAILABLE, "busy", headers, new byte[0], null),
                WebClientResponseException.create(503, "busy", headers, new byte[0], null));
    }

    @ParameterizedTest
    @MethodSource("busyAnswers")
    void a_retry_waits_as_long_as_the_service_asks_for(Exception answer) {
        application
                .withPropertyValues(
                        "braid.fan-out.calls.timeout=1m", "braid.fan-out.calls.retry.times=1", "braid.fan-out.calls.retry.retry-after=true")
                .run(context -> assertThatThrownBy(() -> context.getBean("calls", FanOut.class).run(() -> {
                            throw answer;
                        }))
                        .isSameAs(answer)
                        .satisfies(thrown -> assertThat(thrown.getSuppressed())
                                .anySatisfy(note -> assertThat(note).hasMessageContaining("a wait of 3600 s would outlast the deadline"))));
    }

    @Test
    void time_outs_are_retried_if_that_is_wanted() {
        application
                .withPropertyValues(
                        "braid.fan-out.calls.task-timeout=20ms", "braid.fan-out.calls.retry.times=1", "braid.fan-out.calls.retry.on-timeout=true")
                .run(context -> {
                    var attempts = new AtomicInteger();
                    assertThatThrownBy(() -> context.getBean("calls", FanOut.class).run(() -> {
                                attempts.incrementAndGet();
                                Context.sleep(ofHours(1));
                            }))
                            .isInstanceOf(TaskTimeoutException.class);
                    assertThat(attempts).hasValue(2);
                });
    }

    @ParameterizedTest
    @CsvSource({"retry.backoff=50ms, retry.times", "rate.burst=10, rate.attempts"})
    void a_missing_number_is_reported(String given, String missing) {
        application
                .withPropertyValues("braid.fan-out.crawl." + given)
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining("braid.fan-out.crawl." + missing));
    }

    @Test
    void an_environment_variable_changes_a_policy_and_adds_none() {
        Map<String, Object> variables = Map.of("BRAID_FANOUT_LINKCHECK_LIMIT", "9");
        application
                .withInitializer(context -> context.getEnvironment()
                        .getPropertySources()
                        .addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", variables)))
                .withPropertyValues("braid.fan-out.link-check.limit=64")
                .run(context -> {
                    assertThat(context.getBean("linkCheck")).hasToString("FanOut[link-check, limit 9]");
                    assertThat(context.getBeansOfType(FanOut.class)).containsOnlyKeys("link-check", "fanOut");
                });
    }

    @Test
    void parameters_find_a_policy_that_only_an_environment_variable_defines() {
        Map<String, Object> variables = Map.of("BRAID_FANOUT_LINKCHECK_LIMIT", "9");
        application
                .withUserConfiguration(Injection.class)
                .withInitializer(context -> context.getEnvironment()
                        .getPropertySources()
                        .addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", variables)))
                .run(context -> assertThat(context.getBean(Crawler.class).linkCheck()).hasToString("FanOut[linkcheck, limit 9]"));
    }

    @Test
    void a_retry_looks_at_the_causes_of_an_exception_as_springs_clients_wrap_them() {
        application
                .withPropertyValues(
                        "braid.fan-out.calls.retry.times=1",
                        "braid.fan-out.calls.retry.on=java.io.IOException",
                        "braid.fan-out.calls.retry.unless=java.io.FileNotFoundException")
                .run(context -> {
                    FanOut calls = context.getBean("calls", FanOut.class);
                    assertThat(attempts(calls, new ResourceAccessException("GET", new IOException("reset")))).isEqualTo(2);
                    assertThat(attempts(calls, new ResourceAccessException("GET", new FileNotFoundException("page")))).isEqualTo(1);
                    assertThat(attempts(calls, new IllegalStateException("no call"))).isEqualTo(1);
                });
    }

    private static int attempts(FanOut policy, RuntimeException thrown) throws InterruptedException {
        return policy.outcomes(List.of(1), _ -> {
                    throw thrown;
                })
                .getFirst()
                .attempts();
    }

    @Test
    void a_call_tolerates_failures_and_its_deadline_by_properties() {
        application
                .withPropertyValues("braid.fan-out.calls.tolerating-all=true", "braid.fan-out.calls.partial-on-deadline=true")
                .run(context -> {
                    FanOut calls = context.getBean("calls", FanOut.class);
                    assertThat(calls).hasToString("FanOut[calls, unlimited, tolerating all, partial on deadline]");
                    assertThat(calls.map(List.of(1, 2), i -> 2 / (i - 1))).containsExactly(2);
                });
    }

    @Test
    void permits_follow_the_properties_of_a_running_application() {
        application
                .withConfiguration(AutoConfigurations.of(BraidRefreshAutoConfiguration.class))
                .withPropertyValues("braid.permits.database=8", "braid.permits.mail=2")
                .run(context -> {
                    Permits database = context.getBean("database", Permits.class);
                    Map<String, Object> changed = new HashMap<>(Map.of("braid.permits.database", "20", "braid.permits.other", "1"));
                    context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("changed", changed));

                    context.publishEvent(new EnvironmentChangeEvent(context, changed.keySet()));
                    assertThat(database.total()).isEqualTo(20);
                    assertThat(context.getBean("mail", Permits.class).total()).isEqualTo(2);

                    changed.put("braid.permits.database", "0");
                    context.publishEvent(new EnvironmentChangeEvent(context, changed.keySet()));
                    assertThat(database.total()).as("an impossible size is reported, and not used").isEqualTo(20);
                });
    }

    @Test
    void missing_permits_are_reported() {
        application.withPropertyValues("braid.fan-out.crawl.permits=databse").run(context -> assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContaining("braid.fan-out.crawl.permits")
                .hasMessageContaining("set braid.permits.databse to its size"));
    }
}
