package dev.braid.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.benchmarks.measure.Target;
import dev.braid.benchmarks.measure.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NumbersTest {

    @ParameterizedTest
    @CsvSource({"0.04567, 0.05", "1.2345, 1.23", "12.345, 12.3", "123.45, 123", "-42.16, -42.2"})
    void values_are_rounded_to_about_three_digits(double value, String text) {
        assertThat(Numbers.value(value)).isEqualTo(text);
    }

    @Test
    void large_values_have_thousands_separators() {
        assertThat(Numbers.value(1_234_567.8)).isEqualTo("1,234,568");
    }

    @Test
    void small_ratios_get_an_extra_digit_and_missing_ratios_print_as_a_dash() {
        assertThat(Numbers.ratio(1.0456)).isEqualTo("1.046");
        assertThat(Numbers.ratio(0.02345)).isEqualTo("0.0235");
        assertThat(Numbers.ratio(Double.NaN)).isEqualTo("–");
    }

    @Test
    void a_verdict_shows_the_target_and_whether_it_was_met() {
        assertThat(verdict(Target.faster(40, "peer"), 0.02)).isEqualTo("at least 40 × faster: met");
        assertThat(verdict(Target.ahead("peer"), 1.2)).isEqualTo("ahead: **missed**");
        assertThat(verdict(new Target.Value(2_000), 1_900)).isEqualTo("at most 2,000: met");
    }

    @Test
    void the_verdict_for_a_variant_includes_its_ratio_to_the_peer() {
        assertThat(verdict(new Target.VariantRatio("variant", "peer", 2), 1.25)).isEqualTo("at most 2.00 × peer: 1.250, met");
    }

    private static String verdict(Target target, double measured) {
        return Numbers.verdict(new Verdict(target, measured));
    }
}
