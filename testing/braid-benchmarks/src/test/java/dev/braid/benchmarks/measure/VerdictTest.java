package dev.braid.benchmarks.measure;

import static dev.braid.benchmarks.measure.Rows.result;
import static dev.braid.benchmarks.measure.Rows.row;
import static dev.braid.benchmarks.measure.Rows.samples;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.benchmarks.peer.Braid;
import org.junit.jupiter.api.Test;

class VerdictTest {

    @Test
    void braid_counts_as_ahead_only_if_the_ratio_is_below_95_percent() {
        assertThat(judge(Target.ahead("peer"), 94, 100).isMet()).isTrue();
        assertThat(judge(Target.ahead("peer"), 95, 100).isMet()).isFalse();
        assertThat(judge(Target.ahead("peer"), 99, 100).isMet()).isFalse();
    }

    @Test
    void a_ratio_equal_to_the_maximum_meets_the_target() {
        var target = new Target.Ratio("peer", 1.25);

        assertThat(judge(target, 125, 100).isMet()).isTrue();
        assertThat(judge(target, 126, 100).isMet()).isFalse();
    }

    @Test
    void a_speedup_target_limits_the_ratio_to_the_inverse_of_the_factor() {
        assertThat(judge(Target.faster(40, "peer"), 1, 40).isMet()).isTrue();
        assertThat(judge(Target.faster(40, "peer"), 1, 39).isMet()).isFalse();
    }

    @Test
    void an_absolute_target_ignores_the_peer() {
        assertThat(judge(new Target.Value(10), 10, 1).isMet()).isTrue();
        assertThat(judge(new Target.Value(10), 10.1, 1).isMet()).isFalse();
    }

    @Test
    void a_variant_target_uses_the_ratio_of_the_variant_to_the_peer() {
        var target = new Target.VariantRatio("variant", "peer", 2);

        assertThat(Verdict.of(result(row(), samples("variant", 3), samples("peer", 2)), target).measured()).isEqualTo(1.5);
    }

    @Test
    void there_is_no_verdict_if_the_peer_was_not_measured() {
        assertThat(result(row(Target.ahead("peer")), samples(Braid.NAME, 1)).verdicts()).isEmpty();
    }

    private static Verdict judge(Target target, double braid, double peer) {
        return Verdict.of(result(row(target), samples(Braid.NAME, braid), samples("peer", peer)), target);
    }
}
