package dev.braid.spring;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.QueueFullException;
import dev.braid.Rate;
import dev.braid.test.VirtualTime;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Tests the properties for queue bounds, shared rate limits and combinations of limits. */
class LimitPropertiesTest {

    private static final String CALLS = "braid.fan-out.calls.";

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(BraidAutoConfiguration.class))
            .withPropertyValues("braid.permits.database=1", "braid.permits.mail=5", "braid.rates.partner.attempts=1");

    @Test
    void max_waiting_sheds_load_only_for_the_policy_that_sets_it() {
        application
                .withPropertyValues(CALLS + "permits=mail,database", CALLS + "max-waiting=1", "braid.fan-out.batch.permits=database")
                .run(context -> VirtualTime.run(() -> {
                    assertThat(startSeconds(context.getBean("batch", FanOut.class), 3)).hasSize(3);
                    assertThat(startSeconds(context.getBean("calls", FanOut.class), 2)).hasSize(2);
                    assertThatThrownBy(() -> startSeconds(context.getBean("calls", FanOut.class), 3))
                            .isInstanceOf(QueueFullException.class)
                            .hasMessageContaining("database");
                }));
    }

    @Test
    void an_attempt_takes_a_permit_from_each_pool() {
        application.withPropertyValues(CALLS + "permits[0]=database", CALLS + "permits[1]=mail").run(context -> {
            var pools = context.getBeansOfType(Permits.class).values();

            List<Integer> inUse = context.getBean("calls", FanOut.class).call(() -> pools.stream().map(Permits::inUse).toList());

            assertThat(inUse).containsExactly(1, 1);
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"braid.rates.quota. | partner,quota", CALLS + "rate. | partner"})
    void a_policy_enforces_all_of_its_rate_limits(String quota, String rates) {
        application
                .withPropertyValues(quota + "attempts=3", quota + "period=1m", quota + "sliding-window=true", CALLS + "rates=" + rates)
                .run(context -> VirtualTime.run(() ->
                        assertThat(startSeconds(context.getBean("calls", FanOut.class), 4)).containsExactlyInAnyOrder(0L, 1L, 2L, 60L)));
    }

    @Test
    void pausing_a_rate_bean_delays_the_policies_that_use_it() {
        application.withPropertyValues(CALLS + "rates=partner").run(context -> VirtualTime.run(() -> {
            context.getBean("partner", Rate.class).pause(ofSeconds(30));

            assertThat(startSeconds(context.getBean("calls", FanOut.class), 2)).containsExactlyInAnyOrder(30L, 31L);
        }));
    }

    record Client(Rate partner, Rate searchApi) {}

    @Test
    void rates_are_injected_by_name_even_if_only_an_environment_variable_defines_them() {
        var variables = new SystemEnvironmentPropertySource("test-systemEnvironment", Map.of("BRAID_RATES_SEARCHAPI_ATTEMPTS", "9"));
        application
                .withBean(Client.class)
                .withInitializer(context -> context.getEnvironment().getPropertySources().addFirst(variables))
                .run(context -> assertThat(context.getBean(Client.class))
                        .isEqualTo(new Client(context.getBean("partner", Rate.class), context.getBean("searchapi", Rate.class))));
    }

    @Test
    void zero_retries_mean_a_single_attempt() {
        application.withPropertyValues(CALLS + "retry.times=0", CALLS + "retry.backoff=1s").run(context -> {
            var outcomes = context.getBean("calls", FanOut.class).outcomes(List.of(1), _ -> {
                throw new IOException("down");
            });

            assertThat(outcomes.getFirst().attempts()).isEqualTo(1);
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        CALLS + "max-waiting=5 | set braid.fan-out.calls.permits",
        CALLS + "max-waiting=-1 " + CALLS + "permits=mail | braid.fan-out.calls.max-waiting",
        CALLS + "permits=mail,mail | braid.fan-out.calls.permits",
        CALLS + "rates=partner,partner | braid.fan-out.calls.rates",
        CALLS + "rates=partner,dayly | set braid.rates.dayly.attempts",
        "braid.rates.daily.period=1d | braid.rates.daily.attempts",
        "braid.rates.partner.brust=2 | braid.rates.partner.brust",
        "braid.rates.partner.burst=2 braid.rates.partner.sliding-window=true | remove either burst or sliding-window"
    })
    void invalid_limits_fail_at_startup(String properties, String message) {
        application
                .withPropertyValues(properties.split(" "))
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining(message));
    }

    private static List<Long> startSeconds(FanOut policy, int tasks) throws InterruptedException {
        return policy.map(Collections.nCopies(tasks, 0), _ -> {
            long start = VirtualTime.elapsed().toSeconds();
            Context.sleep(ofSeconds(1));
            return start;
        });
    }
}
