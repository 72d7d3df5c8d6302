package dev.braid.internal.limit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.test.internal.Seeds;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks random programs that share pools and rates. A failure prints the seed and the program.
 *
 * <p>A program has up to four pools and four rates, and uses weights, queue bounds, resizing, pauses, timeouts, cancellation and nesting in
 * creation order. Some users are batches that run until all other users have finished, so starvation is permanent and can be detected.
 * Whenever no thread can run, the test checks three conditions: no attempt waits while all of its limits are free, {@code waiting()} counts
 * every waiter, and the bounds hold.
 *
 * <pre>
 *   -Dbraid.property.tries=100000    more programs
 *   -Dbraid.property.seed=42         only the program with this seed
 * </pre>
 */
class RandomLimitsTest {

    private static final Optional<Long> SEED = Optional.ofNullable(Long.getLong("braid.property.seed"));
    private static final int TRIES = Integer.getInteger("braid.property.tries", SEED.isPresent() ? 1 : 500);

    @Test
    @Timeout(3_600)
    void P4_no_attempt_hangs_starves_waits_needlessly_or_escapes_the_queue_bound() {
        long first = SEED.orElseGet(() -> Seeds.derive("limits"));
        for (long seed = first; seed < first + TRIES; seed++) {
            LimitProgram program = LimitProgram.draw(new Random(seed));

            assertThat(LimitChecker.check(program, seed)).as("repeat it with -Dbraid.property.seed=%d%n%s", seed, program).isEmpty();
        }
    }
}
