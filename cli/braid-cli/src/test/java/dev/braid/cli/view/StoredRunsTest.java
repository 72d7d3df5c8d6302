package dev.braid.cli.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.output.ScratchSpace;
import dev.braid.cli.text.Bytes;
import dev.braid.view.internal.log.LineSink;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredRunsTest {

    /** Sample output of {@code braid run --jsonl} with four jobs: successful, failed, cancelled and not started. */
    private static final List<String> LINES =
            """
            {"seq":1,"input":"é 😀","queued":"2026-12-21T23:52:56.603094828Z","argv":["sh","-c","é 😀"],"slot":1,"start":"2026-12-21T23:52:56.625653023Z","end":"2026-12-21T23:52:56.648941588Z","exit":0,"signal":null,"outcome":"ok","stdout":"\\"a\\"\\n","stderr":""}
            {"seq":2,"input":"\\u001B[1m","queued":"2026-12-21T23:52:56.603094828Z","argv":["sh"],"slot":2,"start":"2026-12-21T23:52:56.628093747Z","end":"2026-12-21T23:52:56.649Z","exit":127,"signal":null,"outcome":"failed","attempts":2,"problem":"no é","stdout":"","stderr":"not \\u0007 found €\\n","stderr_base64":"bm90"}
            {"seq":3,"input":"c","columns":["c","d"],"queued":"2026-12-21T23:52:56.603094828Z","argv":["sh"],"slot":1,"start":"2026-12-21T23:52:56.649447471Z","end":"2026-12-21T23:52:56Z","exit":null,"signal":"SIGTERM","outcome":"cancelled","stdout":"","stderr":""}
            {"seq":4,"input":"d","queued":"2026-12-21T23:52:56.603094828Z","argv":null,"slot":null,"start":null,"end":null,"exit":null,"signal":null,"outcome":"skipped","stdout":null,"stderr":null}
            """.lines().toList();

    /** Matches the final entry in a run's event log. */
    private static final Pattern END =
            Pattern.compile("\\{\"run\":\\d+,\"end\":.*\"succeeded\":(\\d+),\"failed\":(\\d+),\"cancelled\":(\\d+)}");

    private static final Pattern TOTAL = Pattern.compile("\"total\":(\\d+)");

    private final ScratchSpace scratch = new ScratchSpace(Bytes.of(System.getProperty("java.io.tmpdir")));
    private final List<String> log = new ArrayList<>();

    private final LineSink sink = new LineSink() {
        @Override
        public void add(long run, String line) {
            log.add(line);
        }

        @Override
        public void flush() {}
    };

    private StoredRuns read(String text) throws IOException {
        return read(text.getBytes(StandardCharsets.UTF_8));
    }

    private StoredRuns read(byte[] text) throws IOException {
        log.clear();
        var runs = new StoredRuns(new ByteArrayInputStream(text));
        if (!runs.isEmpty() || runs.isCutOff()) {
            runs.writeTo(sink, scratch);
        }
        return runs;
    }

    /** Returns the numbers of succeeded, failed, cancelled and unstarted jobs, as one string per run. */
    private List<String> counts() {
        List<String> counts = new ArrayList<>();
        long total = 0;
        for (String line : log) {
            total = TOTAL.matcher(line).results().mapToLong(found -> Long.parseLong(found.group(1))).findAny().orElse(total);
            Matcher end = END.matcher(line);
            if (end.matches()) {
                long started = IntStream.of(1, 2, 3).mapToLong(group -> Long.parseLong(end.group(group))).sum();
                counts.add(end.replaceFirst("$1 $2 $3 ") + (total - started));
            }
        }
        return counts;
    }

    private static String line(long number) {
        return LINES.getFirst().replace("\"seq\":1,", "\"seq\":" + number + ",") + "\n";
    }

    private static String lines(int... numbers) {
        return String.join("", IntStream.of(numbers).mapToObj(StoredRunsTest::line).toList());
    }

    @Test
    void all_complete_lines_are_read_wherever_the_file_is_truncated() throws Exception {
        byte[] whole = (String.join("\n", LINES) + "\n").getBytes(StandardCharsets.UTF_8);
        List<String> expected = List.of("0 0 0 0", "1 0 0 0", "1 1 0 0", "1 1 1 0", "1 1 1 1");
        List<String> jobs = List.of("[1,0,", "[2,1,", "[3,0,");

        for (int length = 0; length <= whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            String text = new String(cut, StandardCharsets.UTF_8);
            boolean isBetweenLines = text.isEmpty() || text.endsWith("}") || text.endsWith("\n");
            int lines = (int) text.chars().filter(c -> c == '\n').count() + (text.endsWith("}") ? 1 : 0);

            StoredRuns runs = read(cut);

            assertThat(String.join("", counts())).as(text).isEqualTo(lines == 0 && isBetweenLines ? "" : expected.get(lines));
            assertThat(log).as(text).noneMatch(line -> line.contains("completed"));
            assertThat(jobs.stream().filter(String.join("", log)::contains)).as(text).hasSize(Math.min(lines, jobs.size()));
            assertThat(runs.isCutOff()).as(text).isEqualTo(!isBetweenLines);
            assertThat(runs.leftOut()).as(text).isZero();
        }
    }

    @Test
    void lines_that_are_not_valid_job_records_are_skipped() throws Exception {
        String cut = line(3).substring(0, 99);

        assertThat(read(lines(1, 2) + cut + lines(1, 2, 3)).leftOut())
                .as("lines skipped when another run follows a killed run").isEqualTo(1);
        assertThat(counts()).containsExactly("2 0 0 0", "2 0 0 0");

        assertThat(read(cut.substring(50) + "\n" + line(1) + "braid run: exit status 3\n" + line(2)).leftOut())
                .as("lines skipped in the tail of a file mixed with error messages").isEqualTo(2);
        assertThat(counts()).containsExactly("2 0 0 0");

        assertThat(read(line(1) + line(2).replace("2026-12", "2026-13") + line(3).replace("2026", "+999999999")).leftOut())
                .as("lines skipped for invalid timestamps").isEqualTo(2);
        assertThat(counts()).containsExactly("1 0 0 0");
    }

    @Test
    void a_file_in_the_wrong_format_is_rejected_without_reading_all_of_it() {
        InputStream endless = textOf(() -> "y\n");

        assertThatThrownBy(() -> new StoredRuns(endless)).hasMessage("not the output of braid run --jsonl");
    }

    @Test
    void a_repeated_job_number_starts_a_new_run() throws Exception {
        read(lines(2, 3, 1, 5, 4) + lines(2, 1, 3) + lines(1) + lines(1, 7, 9));

        assertThat(counts()).containsExactly("5 0 0 0", "3 0 0 0", "1 0 0 0", "3 0 0 0");
    }

    @Test
    void a_sparse_subset_of_a_long_run_is_read_as_one_run() throws Exception {
        read(String.join("", IntStream.range(0, 11_000).mapToObj(i -> line(10L * i)).toList()) + line(109_985));

        assertThat(counts()).containsExactly("11001 0 0 0");
    }

    @Test
    void the_slot_of_a_job_determines_its_lane_regardless_of_line_order() throws Exception {
        read(LINES.get(2) + "\n" + LINES.get(0) + "\n" + LINES.get(1));

        assertThat(log).anyMatch(line -> line.contains("\"ended\":[[3,0,46352,0,2,\"c\",{\"command\":\"sh\"}],[1,0,22558,23288,0,\"é 😀\"],[2,1,24998,20906,1,\"\\\\x1b[1m\",{\"cause\":1,\"command\":\"sh\"}]]"));
    }

    @Test
    void the_output_of_a_failed_job_may_exceed_the_string_limit_of_the_JSON_parser() throws Exception {
        String output = ("1234567890".repeat(10) + "~~~u00e9~n").replace('~', '\\').repeat(200_000);

        read(LINES.get(1).replace("not \\u0007 found €", output + "the end") + "\n" + line(3));

        assertThat(counts()).containsExactly("1 1 0 0");
        assertThat(log).anyMatch(line -> line.contains(("1234567890".repeat(10) + "~~é~n").replace('~', '\\').repeat(300) + "the end\""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "€"})
    void the_output_of_a_failed_job_may_be_one_line_that_exceeds_the_string_limit(String character) throws Exception {
        read(LINES.get(1).replace("not \\u0007 found €", ("x".repeat(99) + character).repeat(210_000) + "the end"));

        assertThat(counts()).containsExactly("0 1 0 0");
        assertThat(log).anyMatch(line -> line.contains(character + "the end\""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"seq\":2,\"argv\":[", "{\"seq\":2,\"columns\":[[", "not JSON "})
    void an_endless_array_is_refused(String start) {
        Iterator<String> texts = Stream.concat(Stream.of(line(1), start), Stream.generate(() -> "\"a\",".repeat(1_000))).iterator();

        assertThatThrownBy(() -> new StoredRuns(textOf(texts::next)).writeTo(sink, scratch))
                .hasMessageStartingWith("line 2 has more than 32 MB");
    }

    @Test
    void a_job_may_have_a_million_columns() throws Exception {
        String words = "[" + "\"a\",".repeat(1_000_000) + "\"" + "b".repeat(1_500_000) + "\"]";

        read(LINES.get(1).replace("[\"sh\"]", words + ",\"columns\":" + words));

        assertThat(counts()).containsExactly("0 1 0 0");
    }

    @Test
    void jobs_are_streamed_to_the_sink_while_the_file_is_being_read() throws Exception {
        int lines = 20_000;
        var read = new AtomicInteger();
        InputStream text = textOf(() -> read.incrementAndGet() > lines ? "" : line(read.get()));
        List<Integer> waiting = new ArrayList<>();

        new StoredRuns(text).writeTo(new LineSink() {
            @Override
            public void add(long run, String line) {
                Matcher total = TOTAL.matcher(line);
                if (total.find()) {
                    waiting.add(read.get() - Integer.parseInt(total.group(1)));
                }
            }

            @Override
            public void flush() {}
        }, scratch);

        assertThat(waiting).hasSizeGreaterThan(10).allMatch(count -> count < 2_000);
    }

    /** Returns a stream that concatenates the supplied strings. An empty string marks the end of the stream. */
    private static InputStream textOf(Supplier<String> texts) {
        return new InputStream() {
            @Override
            public int read() {
                throw new UnsupportedOperationException();
            }

            @Override
            public int read(byte[] bytes, int from, int length) {
                byte[] next = texts.get().getBytes(StandardCharsets.UTF_8);
                System.arraycopy(next, 0, bytes, from, next.length);
                return next.length == 0 ? -1 : next.length;
            }
        };
    }
}
