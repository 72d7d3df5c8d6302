package dev.braid.examples.shared;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Outcomes;
import dev.braid.examples.Tenant;
import dev.braid.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SharedLoaderTest {

    private final List<String> loads = new ArrayList<>();
    private Duration loadTime = ofSeconds(3);

    @Test
    void concurrent_callers_share_one_load_per_key() throws Exception {
        List<String> keys = IntStream.range(0, 100).mapToObj(i -> "key " + i % 2).toList();

        VirtualTime.run(() -> assertThat(FanOut.unlimited().map(keys, newLoader()::get)).isEqualTo(keys));

        assertThat(loads).containsExactlyInAnyOrder("key 0", "key 1");
    }

    @Test
    void the_deadline_of_the_first_caller_does_not_cancel_the_load() throws Exception {
        VirtualTime.run(() -> {
            var loader = newLoader();

            assertThatThrownBy(() -> Context.current().withTimeout(ofSeconds(1)).call(() -> loader.get("a")))
                    .isInstanceOf(DeadlineExceededException.class);
            assertThat(VirtualTime.elapsed()).isEqualTo(ofSeconds(1));

            assertThat(loader.get("a")).isEqualTo("a");
            assertThat(loads).hasSize(1);
        });
    }

    @Test
    void a_load_that_hangs_fails_all_its_callers_and_is_not_cached() throws Exception {
        VirtualTime.run(() -> {
            var loader = newLoader();
            loadTime = ofMinutes(5);

            assertThat(Outcomes.failures(FanOut.unlimited().outcomes(List.of("a", "a"), loader::get)))
                    .hasSize(2)
                    .allMatch(failure -> failure.getCause() instanceof DeadlineExceededException);

            loadTime = ofSeconds(1);
            assertThat(loader.get("a")).isEqualTo("a");
            assertThat(loads).hasSize(2);
        });
    }

    @Test
    void tenants_that_load_the_same_key_concurrently_get_their_own_values() throws Exception {
        VirtualTime.run(() -> {
            var loader = new SharedLoader<String, String>(Tenant::current, _ -> {
                Context.sleep(loadTime);
                return Tenant.current();
            });
            List<String> tenants = List.of("acme", "globex");

            List<String> values = FanOut.unlimited().map(tenants, tenant -> Tenant.callAs(tenant, () -> loader.get("a")));

            assertThat(values).isEqualTo(tenants);
        });
    }

    private SharedLoader<String, String> newLoader() {
        return new SharedLoader<>(Tenant::current, key -> {
            loads.add(key);
            Context.sleep(loadTime);
            return key;
        });
    }
}
