package dev.braid.cli.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BashLineTest {

    @ParameterizedTest
    @ValueSource(strings = {
        "tool reads_{1,2}.fq", "touch f{1,2}", "grep x r{1,2}", "cd x && source env; tool", "echo -ne 'a\\tb'", "x=$(greet you)", "a &> b",
        "touch f{1..3}", "cp a{,.bak}", "source x; grep -E 'a{1,2}' f", "[[ a =~ ^a{1,2} ]]"
    })
    void a_line_that_uses_bash_features_runs_in_bash(String line) {
        assertThat(BashLine.scriptFor(line, Set.of("greet"))).contains(line);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "grep -E a_{1,2}.x f", "sed -E s/a{1,2}/b/ f", "tool [0-9]{1,3}.txt", "tool --regex a_{1,2}", "git grep -E a_{1,2}", "echo a{1,2}",
        "curl -O http://a.invalid/{1,2}.txt", "curl a.invalid/{a,b}", "echo source greet -e", "cat 'r_{1,2}.fq'", "ls # r_{1,2}.fq",
        "echo 'a\\tb'", "find . -regex ./a{1,2}.txt"
    })
    void a_line_that_only_resembles_bash_syntax_runs_in_sh(String line) {
        assertThat(BashLine.scriptFor(line, Set.of("greet"))).isEmpty();
    }

    @Test
    void regex_quantifiers_and_URLs_are_protected_from_brace_expansion() {
        assertThat(BashLine.scriptFor("curl a.invalid/{a,b} | grep -E x{1,2} - r{1,2}", Set.of()))
                .contains("curl a.invalid/\\{a,b} | grep -E x\\{1,2} - r{1,2}");
    }
}
