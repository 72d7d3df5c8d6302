package dev.braid.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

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
}
