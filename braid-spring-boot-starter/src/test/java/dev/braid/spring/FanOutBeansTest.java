package dev.braid.spring;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.TaskTimeoutException;
import dev.braid.test.VirtualTime;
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

/** Tests how policy and permit beans are created from properties and injected. */
class FanOutBeansTest {

    private final ApplicationContextRunner application =
            new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(BraidAutoConfiguration.class));

    @Test
    void each_configured_policy_becomes_a_bean_of_the_same_name() {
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
    void policies_are_injected_by_parameter_name() {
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
    void without_properties_the_only_policy_is_the_unlimited_default() {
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
    void a_parameter_named_fanOut_gets_the_default_policy_when_one_other_policy_exists() {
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
    void an_application_can_derive_its_own_policy_beans_from_the_default_policy() {
        application.withUserConfiguration(DerivedPolicies.class).run(context -> {
            assertThat(context.getBean("shops")).hasToString("FanOut[shops, limit 8]");
            assertThat(context.getBean("banks")).hasToString("FanOut[banks, limit 2]");
        });
    }

    @Test
    void the_default_policy_can_be_configured_with_properties() {
        application
                .withPropertyValues("braid.fan-out.fan-out.limit=64")
                .run(context -> assertThat(context.getBean("fanOut", FanOut.class)).hasToString("FanOut[fan-out, limit 64]"));
    }

    @Test
    void a_name_clash_between_a_policy_and_a_permit_pool_reports_both_properties() {
        application
                .withPropertyValues("braid.fan-out.database.limit=64", "braid.permits.database=8")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContaining("braid.permits.database")
                        .hasMessageContaining("braid.fan-out.database"));
    }

    @Test
    void a_policy_takes_permits_from_the_named_pool_bean() {
        application
                .withPropertyValues("braid.permits.database=8", "braid.fan-out.lookup.permits=database")
                .run(context -> {
                    Permits database = context.getBean("database", Permits.class);
                    int free = context.getBean("lookup", FanOut.class).firstSuccess(List.of(1), _ -> database.available());
                    assertThat(free).isEqualTo(7);
                });
    }

    @Test
    void a_customizer_adds_its_pool_to_the_configured_one() {
        Permits global = Permits.of(100);
        application
                .withPropertyValues("braid.permits.database=8", "braid.fan-out.lookup.permits=database")
                .withBean(FanOutCustomizer.class, () -> (_, policy) -> policy.withPermits(global))
                .run(context -> {
                    Permits database = context.getBean("database", Permits.class);
                    FanOut lookup = context.getBean("lookup", FanOut.class);
                    assertThat(lookup.call(() -> List.of(database.available(), global.available()))).containsExactly(7, 99);
                });
    }

    @Test
    void an_invalid_value_is_reported_with_its_property_name() {
        application.withPropertyValues("braid.fan-out.crawl.limit=0").run(context -> assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContaining("braid.fan-out.crawl.limit")
                .hasMessageContaining("the limit must be at least 1"));
    }

    @Test
    void an_unknown_property_fails_startup() {
        application
                .withPropertyValues("braid.fan-out.crawl.limt=5")
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining("braid.fan-out.crawl.limt"));
    }

    @Test
    void configured_options_are_applied_to_the_policy() {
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
    void a_margin_shortens_the_deadline_inherited_from_the_caller() {
        application.withPropertyValues("braid.fan-out.crawl.margin=30m").run(context -> {
            FanOut crawl = context.getBean("crawl", FanOut.class);

            List<Duration> remaining = FanOut.unlimited().withTimeout(ofHours(1)).call(() ->
                    crawl.map(List.of(1), _ -> Context.current().remaining().orElseThrow()));

            assertThat(remaining.getFirst()).isLessThanOrEqualTo(ofMinutes(30));
        });
    }

    static Stream<Exception> busyResponses() {
        var headers = new HttpHeaders();
        headers.set(HttpHeaders.RETRY_AFTER, "3600");
        return Stream.of(
                HttpServerErrorException.create(HttpStatus.SERVICE_UNAVAILABLE, "busy", headers, new byte[0], null),
                WebClientResponseException.create(503, "busy", headers, new byte[0], null));
    }

    @ParameterizedTest
    @MethodSource("busyResponses")
    void retries_honor_the_RetryAfter_header(Exception failure) {
        application
                .withPropertyValues(
                        "braid.fan-out.calls.timeout=1m", "braid.fan-out.calls.retry.times=1", "braid.fan-out.calls.retry.retry-after=true")
                .run(context -> assertThatThrownBy(() -> context.getBean("calls", FanOut.class).run(() -> {
                            throw failure;
                        }))
                        .isSameAs(failure)
                        .satisfies(thrown -> assertThat(thrown.getSuppressed())
                                .anySatisfy(note -> assertThat(note).hasMessageContaining("a wait of 3600 s would outlast the deadline"))));
    }

    @Test
    void a_property_enables_retries_after_a_task_timeout() {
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
    void a_missing_required_property_fails_startup(String given, String missing) {
        application
                .withPropertyValues("braid.fan-out.crawl." + given)
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining("braid.fan-out.crawl." + missing));
    }

    @Test
    void an_environment_variable_overrides_a_policy_property_without_creating_a_second_policy() {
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
    void a_policy_defined_only_by_an_environment_variable_is_injected_by_parameter_name() {
        Map<String, Object> variables = Map.of("BRAID_FANOUT_LINKCHECK_LIMIT", "9");
        application
                .withUserConfiguration(Injection.class)
                .withInitializer(context -> context.getEnvironment()
                        .getPropertySources()
                        .addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", variables)))
                .run(context -> assertThat(context.getBean(Crawler.class).linkCheck()).hasToString("FanOut[linkcheck, limit 9]"));
    }

    @Test
    void retry_rules_match_exceptions_wrapped_by_spring_http_clients() {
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
    void a_property_makes_a_failure_drain_the_call() {
        application
                .withPropertyValues("braid.fan-out.calls.draining-on-failure=true")
                .run(context -> assertThat(context.getBean("calls", FanOut.class))
                        .hasToString("FanOut[calls, unlimited, draining on failure]"));
    }

    @Test
    void properties_can_enable_failure_tolerance_and_partial_results() {
        application
                .withPropertyValues("braid.fan-out.calls.tolerating-all=true", "braid.fan-out.calls.partial-on-deadline=true")
                .run(context -> {
                    FanOut calls = context.getBean("calls", FanOut.class);
                    assertThat(calls).hasToString("FanOut[calls, unlimited, tolerating all, partial on deadline]");
                    assertThat(calls.map(List.of(1, 2), i -> 2 / (i - 1))).containsExactly(2);
                });
    }

    @ParameterizedTest
    @CsvSource({"true, Failure", "false, Success"})
    void a_property_decides_whether_a_result_after_the_task_timeout_counts(boolean discarding, String outcome) {
        application
                .withPropertyValues("braid.fan-out.calls.task-timeout=1s", "braid.fan-out.calls.discarding-late-results=" + discarding)
                .run(context -> VirtualTime.run(() -> {
                    var outcomes = context.getBean("calls", FanOut.class).outcomes(List.of("half a file"), half -> {
                        VirtualTime.spend(ofMinutes(1));
                        return half;
                    });
                    assertThat(outcomes.getFirst().getClass().getSimpleName()).isEqualTo(outcome);
                }));
    }

    @ParameterizedTest
    @CsvSource({"true, Success", "false, Failure"})
    void a_property_decides_whether_a_result_with_a_pending_interrupt_counts(boolean keeping, String outcome) {
        application
                .withPropertyValues("braid.fan-out.calls.task-timeout=1s", "braid.fan-out.calls.keeping-late-results=" + keeping)
                .run(context -> VirtualTime.run(() -> {
                    var outcomes = context.getBean("calls", FanOut.class).outcomes(List.of("best so far"), best -> {
                        while (!Context.current().isCancelled()) {
                            VirtualTime.spend(ofMinutes(1));
                        }
                        return best;
                    });
                    assertThat(outcomes.getFirst().getClass().getSimpleName()).isEqualTo(outcome);
                }));
    }

    @Test
    void keeping_and_discarding_late_results_cannot_be_combined() {
        application
                .withPropertyValues("braid.fan-out.calls.keeping-late-results=true", "braid.fan-out.calls.discarding-late-results=true")
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining("remove one of them"));
    }

    @Test
    void a_permit_pool_is_resized_when_its_property_changes_at_runtime() {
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
                    assertThat(database.total()).as("the pool's size after an invalid update").isEqualTo(20);
                });
    }

    @Test
    void a_reference_to_an_undefined_permit_pool_fails_startup() {
        application.withPropertyValues("braid.fan-out.crawl.permits=databse").run(context -> assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContaining("braid.fan-out.crawl.permits")
                .hasMessageContaining("set braid.permits.databse to its size"));
    }
}
