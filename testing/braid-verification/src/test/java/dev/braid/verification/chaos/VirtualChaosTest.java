package dev.braid.verification.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the chaos test in virtual time with a few fixed seeds. Use {@code bench/chaos --virtual 1000} to run more histories with new seeds.
 */
class VirtualChaosTest {

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 15);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void P1_to_P9_hold_under_random_faults(long seed) throws InterruptedException {
        Testbed.Report report = VirtualTestbed.run(History.of(seed));

        assertThat(report.findings()).as("%s", report.history()).isEmpty();
        assertThat(report.count(Entry.Type.RETURNED)).isGreaterThan(30);
    }

    @Test
    void the_guarantees_hold_with_a_fast_failing_member_and_unauthorized_callers() throws InterruptedException {
        var history = new History(1, List.of(new Fault(Fault.Kind.FULL_DISK, "a", "a", 2_000, 28_000)));

        Testbed.Report report = VirtualTestbed.run(history);

        assertThat(report.findings()).isEmpty();
        assertThat(report.count(Entry.Type.DISK_FULL)).isPositive();
        assertThat(report.count(Entry.Type.CAUGHT)).isPositive();
        assertThat(report.journal())
                .filteredOn(entry -> entry.type() == Entry.Type.REJECTED)
                .extracting(Entry::text)
                .anyMatch(error -> error.contains("this caller has none"))
                .anyMatch(error -> error.contains("rejected " + Node.WRONG_SECRET));
    }
}
