package dev.braid.cli.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BashSyntaxTest {

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '`', textBlock = """
            touch f{1..3}                  ~ {1..3}
            rm -f {a..c}.txt               ~ {a..c}
            mkdir -p src/{main,test}       ~ {main,test}
            cp notes.txt{,.bak}            ~ {,.bak}
            make &> job.log                ~ &>
            make &>> job.log               ~ &>
            make |& tee job.log            ~ |&
            [[ -e x ]] && rm x             ~ [[
            if [[ $a == b* ]]; then :; fi  ~ [[
            a && [[ -e x ]]                ~ [[
            (cd x; [[ -e x ]])             ~ [[
            diff <(ls a) <(ls b)           ~ <(
            wc -l <<< $x                   ~ <<<
            echo $'a\\tb'                   ~ $'
            echo 'quoted' {1..3}           ~ {1..3}
            """)
    void bash_specific_syntax_is_detected(String line, String syntax) {
        assertThat(BashSyntax.findIn(line)).contains(syntax);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "echo 'f{1..3}' \"<(x)\" \\&\\>", "sh -c 'make &> x'", "make > x 2>&1", "make && ls", "ls [[:digit:]]*", "awk '{print $1,$2}' x", "echo ${a} ${a:-b,c}",
        "grep -E a{1,3} x", "curl -O http://a.invalid/{a,b}.txt", "curl -d {a:1,b:2} x", "find . -exec ls {} \\;", "ls # {1..3}", "{ a; b, c; }", "git show HEAD@{1}",
        "cat <<EOF", "cat <<EOF\nitem {a,b} [[ x ]]\nEOF", "echo \"$(printf \"%s\" \"{a,b}\")\"", "x=\"$(echo \"a &> b\")\"; echo \"$x\"", "echo \"${x:-\"a &> b\"}\"",
        "echo $((1<(2)))", "echo $(( 3 >(2) ))", "echo [[ ok", "echo ${x#{a,b}}", "echo ${HOME:+{a,b\\}}", "echo \"$(ls)\" | wc", "echo $#", "a&&>x b"
    })
    void POSIX_syntax_is_not_mistaken_for_bash_syntax(String line) {
        assertThat(BashSyntax.findIn(line)).isEmpty();
    }

    @Test
    void parsing_never_throws_even_on_unterminated_quotes() {
        var random = new Random(53);
        String characters = "\"'\\$(){}<a ,x7\n";
        for (int round = 0; round < 50_000; round++) {
            String line = random.ints(random.nextInt(12), 0, characters.length()).mapToObj(i -> characters.substring(i, i + 1)).collect(Collectors.joining());

            assertThatCode(() -> BashSyntax.findIn(line)).as(line).doesNotThrowAnyException();
            assertThatCode(() -> ShellQuoter.unquote(Bytes.of(line))).as(line).doesNotThrowAnyException();
        }
    }

    @Test
    void unquoting_a_quoted_command_restores_its_arguments() {
        List<Bytes> command = Stream.of("printf", "", "a b", "it's", "tab\t", "\\n", "é\u00ff", "$x", "\"", "\u001b\r\n").map(Bytes::of).toList();

        assertThat(ShellQuoter.unquote(Bytes.of(ShellQuoter.quote(command)))).isEqualTo(command);
        assertThat(ShellQuoter.unquote(Bytes.of("gzip  old\\ app.log \"a \\\"b\\\"\""))).extracting(Bytes::latin1).containsExactly("gzip", "old app.log", "a \"b\"");
    }

    @Test
    void deeply_nested_expansions_do_not_overflow_the_stack() {
        assertThat(BashSyntax.findIn("a &> b " + "\"$(".repeat(30_000))).contains("&>");
    }
}
