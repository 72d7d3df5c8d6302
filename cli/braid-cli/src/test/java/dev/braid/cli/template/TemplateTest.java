package dev.braid.cli.template;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.input.Job;
import dev.braid.cli.input.StandardInput;
import dev.braid.cli.text.Bytes;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests placeholder expansion in commands. */
class TemplateTest {

    /** The expected values come from GNU parallel 20221122. */
    @ParameterizedTest
    @CsvSource(nullValues = "-", value = {
        "a.b.c,         a.b,        a.b.c,      .,      a.b",
        "/x/y.tar.gz,   /x/y.tar,   y.tar.gz,   /x,     y.tar",
        "y,             y,          y,          .,      y",
        "x/,            x/,         '',         .,      ''",
        "a/b/,          a/b/,       '',         a,      ''",
        "a//b.c,        a//b,       b.c,        a,      b",
        ".bashrc,       '',         .bashrc,    .,      ''",
        "x/.bashrc,     x/,         .bashrc,    x,      ''",
        "a/b.c/d,       a/b.c/d,    d,          a/b.c,  d",
        "/,             /,          '',         /,      ''",
        "//,            //,         '',         /,      ''",
        "/a,            /a,         a,          /,      a",
        "a.,            a,          a.,         .,      a"
    })
    void path_placeholders_expand_as_in_GNU_parallel(
            String path, String withoutExtension, String file, String directory, String fileWithoutExtension) {
        assertThat(fill(path, "{.}", "{/}", "{//}", "{/.}")).containsExactly(withoutExtension, file, directory, fileWithoutExtension);
        assertThat(fill(path, "x{.}y", "{1}", "{1.}", "{1/}", "{-1//}", "{1/.}"))
                .containsExactly("x" + withoutExtension + "y", path, withoutExtension, file, directory, fileWithoutExtension);
    }

    @Test
    void path_placeholders_work_on_arbitrary_bytes() {
        Bytes name = new Bytes("a\nb/\u00ff\u00e4.x/c\n.\u00ff");

        assertThat(Template.of(bytes("{.}", "{/}", "{//}", "{/.}"), 1).fill(new Job(1, name, Instant.EPOCH), 1))
                .extracting(Bytes::latin1).containsExactly("a\nb/\u00ff\u00e4.x/c\n", "c\n.\u00ff", "a\nb/\u00ff\u00e4.x", "c\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"${1}", "{{.Names}}", "HEAD@{1}", "[0-9]{2}", "(ab){1}", "x{2}", "{0}", "{name}", "{a,b}", "{1..3}", "{{.}}", "${.}", "{ }", "${#}", "{-2}"})
    void braces_that_are_not_placeholders_stay_literal(String text) {
        assertThat(fill("line", text, "{}")).containsExactly(text, "line");
    }

    @Test
    void basic_placeholders_are_expanded_even_next_to_punctuation() {
        assertThat(fill("host", "user@{}", "${}", "{{}}", "{#}-{%}", "]{%}")).containsExactly("user@host", "$host", "{host}", "7-3", "]3");
    }

    @Test
    void a_standalone_placeholder_expands_to_one_argument_per_input() {
        Template template = Template.of(bytes("cp", "{}", "to:{}", "{2}/{1/.}", "{3}", "{-1}", "{/}"), 2);

        assertThat(template.fill(job("a/b.c", "d e"), 1)).extracting(Bytes::latin1)
                .containsExactly("cp", "a/b.c", "d e", "to:a/b.c d e", "d e/b", "{3}", "d e", "b.c", "d e");
        assertThat(Template.of(bytes("echo"), 2).fill(job("a", "b"), 1)).extracting(Bytes::latin1).containsExactly("echo", "a", "b");
    }

    @Test
    void a_missing_column_adds_no_argument() {
        assertThat(Template.of(bytes("{3}", "x{4}"), Integer.MAX_VALUE).fill(job("a", "b"), 1))
                .extracting(Bytes::latin1)
                .containsExactly("x");
    }

    @ParameterizedTest
    @CsvSource({"mv {1} {2}, {2}", "mv {} {2}, {2}", "mv {1} x{-2/}, {-2/}", "grep -E x{2} {}, ''", "echo HEAD@{2} {1}, ''", "echo {1}, ''"})
    void an_out_of_range_column_number_is_reported_unless_it_looks_like_literal_text(String command, String missing) {
        assertThat(PlaceholderParser.missingColumn(bytes(command.split(" ")), 1).map(Bytes::latin1).orElse("")).isEqualTo(missing);
    }

    @Test
    void placeholders_can_refer_to_columns_by_name() {
        List<Bytes> names = bytes("name", "unit price", "a.b");
        Template template = Template.of(bytes("x", "{name}", "{name.}.png", "{unit price}", "{a.b/}", "{3}", "${name}", "{other one} text"), 3);

        assertThat(template.fill(job(names, "p/q.jpg", "5", "r/s"), 1)).extracting(Bytes::latin1)
                .containsExactly("x", "p/q.jpg", "p/q.png", "5", "s", "r/s", "${name}", "{other one} text");
        assertThat(template.problem(job(names, "a", "b", "c"))).isEmpty();
        assertThat(Template.of(bytes("x", "{nme}"), 3).problem(job(names, "a", "b", "c")))
                .isEqualTo("{nme}: unknown column; the columns are {name}, {unit price}, {a.b}. For literal braces, as in awk, "
                        + "put a space after the opening brace");
        assertThat(Template.of(bytes("x"), 3).fill(job(names, "a", "b", "c"), 1)).hasSize(4);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            {user}@{host},    bob@h.org,       0
            root@{host.},     root@h,          0
            {1}@{2},          bob@h.org,       0
            {user}@{2},       bob@h.org,       0
            {1} {2}@{1},      bob h.org@bob,   0
            {1} root@{2}:,    bob root@h.org:, 0
            {1}{2} u@{2},     bobh.org u@h.org, 0
            {2} main@{1},     h.org main@{1},  1
            {1}@{1},          bob@{1},         0
            {1}@{3},          bob@{3},         0
            {}@{1},           bob h.org@{1},   0
            {2} HEAD@{1},     h.org HEAD@{1},  0
            stash@{1},        stash@{1},       0
            {1}@{upstream},   bob@{upstream},  0
            root@{1},         root@{1},        1
            {1} main@{1},     bob main@{1},    1
            file=@{/},        file=@{/},       1
            """)
    void a_placeholder_after_an_at_sign_is_expanded_unless_it_may_be_Git_reflog_syntax(String command, String filled, int ambiguous) {
        Template template = Template.withoutAppending(bytes(command.split(" ", -1)), Integer.MAX_VALUE);
        Job job = job(bytes("user", "host"), "bob", "h.org");

        assertThat(template.fillText(job, 1).text()).isEqualTo(filled);
        assertThat(template.problem(job)).isEmpty();
        assertThat(template.ambiguousSymbols(job)).hasSize(ambiguous);
    }

    @Test
    void with_a_custom_placeholder_all_braces_stay_literal() {
        Template template = Template.withPlaceholder(Bytes.of("%"), bytes("mv", "%", "{}/%.%", "{.}{#}"));

        assertThat(template.fill(job("a.b"), 1)).extracting(Bytes::latin1).containsExactly("mv", "a.b", "{}/a.b.a.b", "{.}{#}");
        assertThat(Template.withPlaceholder(Bytes.of("{#}"), bytes("date", "x")).fill(job("a"), 1))
                .as("the input must not be appended, as with xargs -I").hasSize(2);
    }

    private static List<String> fill(String line, String... command) {
        return Template.of(bytes(command), 1).fill(new Job(7, Bytes.of(line), Instant.EPOCH), 3).stream().map(Bytes::text).toList();
    }

    private static Job job(String... arguments) {
        return job(List.of(), arguments);
    }

    private static Job job(List<Bytes> columnNames, String... arguments) {
        return new Job(1, Bytes.of(""), bytes(arguments), columnNames, Instant.EPOCH, "", StandardInput.EMPTY);
    }

    private static List<Bytes> bytes(String... texts) {
        return Stream.of(texts).map(Bytes::new).toList();
    }
}
