package dev.braid.cli.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.text.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how a stream is split into lines, counted in advance, and closed. */
class StreamSourceTest {

    @ParameterizedTest
    @CsvSource({"'',''", "a,1a", "'a\n',1a", "'a\nb',1a 2b", "'a\nb\n',1a 2b", "'\n',''", "'\n\n',''", "'a\n\nb',1a 3b", "'a\n\n',1a", "'\n\na',3a"})
    void empty_lines_are_skipped_without_renumbering_later_lines(String text, String expected) {
        try (Input input = of(text)) {
            List<Job> read = all(input);

            assertThat(shown(read)).isEqualTo(expected);
            assertThat(input.jobCount()).isEqualTo(read.size());
            assertThat(input.emptyLineCount()).isEqualTo(text.lines().filter(String::isEmpty).count());
            assertThat(input.isCountFinal()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"'',''", "a,1a", "'a\0',1a", "'a\0b',1a 2b", "'\0',1", "'a\0\0b\0',1a 2 3b", "'a\r\n\0',1a\\r\\n"})
    void NUL_terminated_lines_are_passed_on_unchanged(String text, String expected) {
        try (Input input = of(text, Separator.NUL)) {
            List<Job> read = all(input);

            assertThat(shown(read)).isEqualTo(expected);
            assertThat(input.jobCount()).isEqualTo(read.size());
            assertThat(input.emptyLineCount()).isZero();
        }
    }

    /** A combination of charset, byte order mark and line ending. */
    enum Encoding {
        CLEAN,
        WITH_BOM {
            @Override
            byte[] bytes(String text) {
                return super.bytes("\ufeff" + text);
            }
        },
        WITH_BOM_ON_EACH_LINE {
            @Override
            byte[] bytes(String text) {
                return super.bytes("\ufeff" + text.replace("\n", "\n\ufeff"));
            }
        },
        WINDOWS {
            @Override
            byte[] bytes(String text) {
                return super.bytes(text.replace("\n", "\r\n"));
            }
        },
        NOTEPAD {
            @Override
            byte[] bytes(String text) {
                return ("\ufeff" + text.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_16LE);
            }
        },
        UTF_16_BE {
            @Override
            byte[] bytes(String text) {
                return ("\ufeff" + text).getBytes(StandardCharsets.UTF_16BE);
            }
        };

        byte[] bytes(String text) {
            return text.getBytes(StandardCharsets.UTF_8);
        }
    }

    @ParameterizedTest
    @EnumSource
    void all_encodings_and_line_endings_yield_the_same_lines(Encoding encoding) {
        List<String> lines = List.of("reports", "my photos", "b\u00fccher\rx", "\ud834\udd1e", "", "x".repeat(100_000) + "\u20ac", "last");
        for (String end : List.of("", "\n", "\n\n")) {
            byte[] bytes = encoding.bytes(String.join("\n", lines) + end);
            for (int seed = 0; seed < 5; seed++) {
                try (Input input = new Input(source(inPieces(bytes, new Random(seed)), Separator.NEWLINE))) {
                    assertThat(all(input)).extracting(job -> job.content().text()).as("%s, seed %s", encoding, seed)
                            .isEqualTo(lines.stream().filter(line -> !line.isEmpty()).toList());
                    assertThat(input.emptyLineCount()).isEqualTo(end.length() == 2 ? 2 : 1);
                }
            }
        }
    }

    @Test
    void only_one_carriage_return_is_removed_from_the_end_of_a_line() {
        assertThat(all(of("a\r\r\n\rb\r\nc\r"))).extracting(job -> job.content().latin1()).containsExactly("a\r", "\rb", "c");
    }

    @RepeatedTest(50)
    void lines_that_span_several_reads_are_reassembled(RepetitionInfo repetition) {
        Random random = new Random(repetition.getCurrentRepetition());
        List<String> expected = new ArrayList<>();
        for (int i = random.nextInt(200); i >= 0; i--) {
            expected.add("x".repeat(1 + (random.nextInt(10) == 0 ? random.nextInt(100_000) : random.nextInt(20))));
        }
        byte[] bytes = (String.join("\n", expected) + "\n").getBytes(StandardCharsets.UTF_8);

        try (Input input = new Input(source(inPieces(bytes, random), Separator.NEWLINE))) {
            assertThat(all(input)).extracting(job -> job.content().text()).isEqualTo(expected);
            assertThat(input.jobCount()).isEqualTo(expected.size());
        }
    }

    @Test
    void a_partly_read_line_is_dropped_after_closing() throws Exception {
        CountDownLatch allIsTaken = new CountDownLatch(1);
        CountDownLatch never = new CountDownLatch(1);
        Iterator<byte[]> reads = List.of("a\nb\ncut of".getBytes(StandardCharsets.UTF_8)).iterator();
        Input input = new Input(source(new InputStream() {
            @Override
            public int read() {
                throw new UnsupportedOperationException();
            }

            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                if (reads.hasNext()) {
                    byte[] read = reads.next();
                    System.arraycopy(read, 0, bytes, from, read.length);
                    return read.length;
                }
                allIsTaken.countDown();
                try {
                    never.await();
                } catch (InterruptedException e) {
                    throw new InterruptedIOException();
                }
                return -1;
            }
        }, Separator.NEWLINE));
        allIsTaken.await();
        assertThat(input.jobCount()).isEqualTo(3);
        assertThat(input.next().content().text()).isEqualTo("a");

        input.close();

        List<String> left = new ArrayList<>();
        input.drain(job -> left.add(job.content().text()));
        assertThat(left).containsExactly("b");
        never.countDown();
    }

    @Test
    void next_still_returns_a_job_if_the_input_is_closed_after_hasNext() {
        for (Input input : List.of(of("a\nb\n"), new Input(ListSource.of(List.of(Bytes.of("a"), Bytes.of("b")))))) {
            assertThat(input.hasNext()).isTrue();
            input.close();
            assertThat(input.next().content().text()).isEqualTo("a");
            assertThat(input.hasNext()).isFalse();
        }
    }

    @Test
    void jobs_are_counted_before_they_are_consumed() throws InterruptedException {
        try (Input input = of("x\n".repeat(1_000_000))) {
            awaitFinalCount(input);

            assertThat(input.jobCount()).isEqualTo(1_000_000);
        }
    }

    @Test
    void P8_reading_ahead_is_limited_to_a_few_megabytes() throws Exception {
        CountDownLatch enough = new CountDownLatch(9 << 20);
        CompletableFuture<Thread> reader = new CompletableFuture<>();
        InputStream endless = new InputStream() {
            @Override
            public int read() {
                enough.countDown();
                return enough.getCount() % 2 == 0 ? '\n' : 'x';
            }

            @Override
            public int read(byte[] bytes, int from, int length) {
                reader.complete(Thread.currentThread());
                for (int i = 0; i < length; i++) {
                    bytes[from + i] = (byte) read();
                }
                return length;
            }
        };
        try (Input input = new Input(source(endless, Separator.NEWLINE))) {
            while (reader.get().getState() != Thread.State.WAITING && enough.getCount() > 0) {
                Thread.sleep(1);
            }
            assertThat(enough.getCount()).isPositive();
            assertThat(input.next().number()).isEqualTo(1);
            assertThat(input.isCountFinal()).isFalse();
        }
    }

    @Test
    void closing_wakes_a_thread_waiting_for_a_line() throws Exception {
        try (var writer = new PipedOutputStream();
                var never = new PipedInputStream(writer)) {
            Input input = new Input(source(never, Separator.NEWLINE));
            List<Boolean> results = new ArrayList<>();
            Thread taker = Thread.ofVirtual().start(() -> results.add(input.hasNext()));
            while (taker.getState() != Thread.State.WAITING) {
                Thread.onSpinWait();
            }

            input.close();

            taker.join();
            assertThat(results).containsExactly(false);
        }
    }

    @Test
    void lines_already_read_are_available_after_closing() throws InterruptedException {
        Input input = of("a\nb\nc\nd");
        awaitFinalCount(input);
        input.next();
        assertThat(input.hasNext()).isTrue();

        input.close();

        assertThat(input.hasNext()).isFalse();
        List<String> left = new ArrayList<>();
        input.drain(job -> left.add(job.number() + job.content().text()));
        assertThat(left).containsExactly("2b", "3c", "4d");
    }

    @Test
    void a_read_failure_reports_the_number_of_the_last_line_read() {
        InputStream failing = new InputStream() {
            private boolean begun;

            @Override
            public int read() throws IOException {
                throw new IOException("the disk is gone");
            }

            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                if (begun) {
                    return read();
                }
                begun = true;
                bytes[from] = 'a';
                bytes[from + 1] = '\n';
                return 2;
            }
        };
        try (Input input = new Input(source(failing, Separator.NEWLINE))) {
            assertThat(input.next().content().text()).isEqualTo("a");
            assertThatThrownBy(input::hasNext).isInstanceOf(InputException.class)
                    .hasMessage("the input could not be read after line 1: the disk is gone");
        }
    }

    @Test
    void UTF_16_without_a_BOM_is_not_mistaken_for_NUL_terminated_lines() {
        assertThat(all(of("a\0b\0\n\0c\0d\0\n\0"))).extracting(Job::problem).first().asString()
                .contains("convert it with iconv -f UTF-16LE").doesNotContain("use -0");
    }

    @Test
    void P8_a_line_too_long_for_a_command_is_truncated_and_marked_invalid() {
        try (Input input = of("a\n" + "x".repeat(5_000_000) + "\ny\0z\nb\n")) {
            List<Job> jobs = all(input);

            assertThat(jobs).extracting(Job::problem).satisfiesExactly(
                    none -> assertThat(none).isEmpty(),
                    tooLong -> assertThat(tooLong)
                            .startsWith("the line is too long for a command line (5,000,000 bytes)").contains("use -0"),
                    nul -> assertThat(nul).startsWith("the line contains a NUL byte, which is not allowed in an argument"),
                    none -> assertThat(none).isEmpty());
            assertThat(jobs.get(1).content().latin1()).matches("x{1000}");
            assertThat(jobs.get(3).number()).isEqualTo(4);
        }
    }

    private static Input of(String text) {
        return of(text, Separator.NEWLINE);
    }

    private static Input of(String text, Separator separator) {
        return new Input(source(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), separator));
    }

    private static String shown(List<Job> jobs) {
        return String.join(" ", jobs.stream().map(job -> job.number() + job.content().toString()).toList());
    }

    private static List<Job> all(Input input) {
        List<Job> jobs = new ArrayList<>();
        input.forEachRemaining(jobs::add);
        return jobs;
    }

    private static void awaitFinalCount(Input input) throws InterruptedException {
        while (!input.isCountFinal()) {
            Thread.sleep(1);
        }
    }

    private static InputStream inPieces(byte[] bytes, Random random) {
        return new ByteArrayInputStream(bytes) {
            @Override
            public int read(byte[] target, int from, int length) {
                return super.read(target, from, Math.min(length, 1 + random.nextInt(random.nextBoolean() ? 8 : 65_536)));
            }
        };
    }

    @Test
    void a_last_line_without_a_newline_becomes_ready_at_end_of_input() {
        var source = source(new ByteArrayInputStream(Bytes.of("a\nb").toArray()), Separator.NEWLINE);
        assertThat(source.next()).isNotNull();
        for (int polls = 0; polls < 60_000 && !source.isCountFinal(); polls++) {
            LockSupport.parkNanos(1_000_000);
        }

        assertThat(source.isReady()).isTrue();
        assertThat(source.next()).isNotNull();
        assertThat(source.isReady()).isFalse();
    }

    private static StreamSource source(InputStream in, Separator separator) {
        return new StreamSource(in, separator, Header.NONE, InputGuard.NONE);
    }
}
