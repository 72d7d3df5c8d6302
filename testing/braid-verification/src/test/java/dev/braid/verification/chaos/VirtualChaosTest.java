package dev.braid.verification.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Histories of the chaos run in virtual time. {@code bench/chaos --virtual 1000} plays more, with new seeds. */
class VirtualChaosTest {

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 15);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void P1_to_P9_hold_whatever_strikes(long seed) throws InterruptedException {
        Testbed.Report report = VirtualTestbed.run(History.of(seed));

        assertThat(report.findings()).as("%s", report.history()).isEmpty();
        assertThat(report.count(Entry.Type.RETURNED)).isGreaterThan(30);
    }
}
