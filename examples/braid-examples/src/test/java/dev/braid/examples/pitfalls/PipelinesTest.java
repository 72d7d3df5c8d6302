package dev.braid.examples.pitfalls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.fixtures.jvm.ChildJvm;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.junit.InVirtualTime;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the pitfalls that follow from a pipeline's threads and read-ahead. */
class PipelinesTest {

    private static final FanOut POLICY = FanOut.limit(4);
    private static final ThreadLocal<String> TENANT = ThreadLocal.withInitial(() -> "nobody");

    @TempDir
    Path directory;

    @AfterEach
    void clearTenant() {
        TENANT.remove();
    }

    @Test
    void a_sink_has_neither_the_thread_locals_nor_the_locks_of_its_caller() throws Exception {
        List<String> seen = new ArrayList<>();
        TENANT.set("acme");

        synchronized (this) {
            Pipeline.of(1).forEach(_ -> seen.add(threadState()));
        }

        assertThat(seen).containsExactly("nobody, unlocked");
    }

    @Test
    void forEachOnCaller_has_the_thread_locals_and_the_locks_of_its_caller() throws Exception {
        List<String> seen = new ArrayList<>();
        TENANT.set("acme");

        synchronized (this) {
            Pipeline.of(1).parallel(POLICY, row -> row).forEachOnCaller(_ -> seen.add(threadState()));
        }

        assertThat(seen).containsExactly("acme, locked");
    }

    @Test
    void a_buffer_lets_cancellation_abort_a_socket_read_for_a_caller_on_a_platform_thread() throws Exception {
        try (var connection = Loopback.connect()) {
            var input = new WatchedInput(connection.peer().getInputStream(), 0); // a plain socket, without a channel
            CancellableContext request = Context.current().withCancel();
            var call = new FutureTask<>(() -> catchThrowable(
                    () -> request.run(() -> Pipeline.lines(input).buffer(16).forEachOnCaller(_ -> {}))));
            Thread.ofPlatform().start(call);

            input.awaitReader();
            request.cancel();

            assertThat(call.get()).isInstanceOf(CancelledException.class);
        }
    }

    @Test
    void a_stream_is_consumed_on_the_callers_thread_but_its_source_is_not_read_there() {
        List<String> seen = new ArrayList<>();
        TENANT.set("acme");

        synchronized (this) {
            try (var results = Pipeline.from(Stream.generate(this::threadState).limit(1)).parallel(POLICY, row -> row).stream()) {
                results.forEach(source -> seen.addAll(List.of(source, threadState())));
            }
        }

        assertThat(seen).containsExactly("nobody, unlocked", "acme, locked");
    }

    @Test
    @InVirtualTime
    void a_stage_after_flatMap_can_find_an_inner_resource_closed() throws Exception {
        Pipeline<Entry> entries = Pipeline.of(1).flatMap(_ -> Pipeline.using(this::openZip, PipelinesTest::entries));
        Pipeline<String> texts = entries.buffer(4).parallel(POLICY, Entry::read);

        assertThatThrownBy(texts::toList).hasMessage("zip file closed");
    }

    @Test
    @InVirtualTime
    void a_stage_inside_using_finishes_before_the_resource_is_closed() throws Exception {
        Pipeline<String> texts = Pipeline.using(this::openZip, zip -> entries(zip).parallel(POLICY, Entry::read));

        assertThat(texts.buffer(4).toList()).containsExactly("text");
    }

    @Test
    void an_early_stop_closes_a_socket_that_is_being_read_ahead() throws Exception {
        try (var connection = Loopback.connect()) {
            connection.sendFromPeer("a\nEND\n");
            var input = new WatchedInput(connection.local().getInputStream(), 2);

            List<String> lines = Pipeline.lines(input).parallel(POLICY, input::afterReadAhead).takeWhile(PipelinesTest::isData).toList();

            assertThat(lines).containsExactly("a");
            assertThat(connection.local().isClosed()).isTrue();
        }
    }

    @Test
    void stopping_before_the_parallel_stage_leaves_the_socket_open() throws Exception {
        try (var connection = Loopback.connect()) {
            connection.sendFromPeer("a\nEND\n");
            InputStream input = connection.local().getInputStream();

            connection.send(Pipeline.lines(input).takeWhile(PipelinesTest::isData).parallel(POLICY, String::strip).toList().toString());

            assertThat(connection.hangUp()).isEqualTo("[a]");
        }
    }

    @Test
    void without_interrupts_an_action_unblocks_a_socket_read_and_a_reply_can_be_sent() throws Exception {
        try (var connection = Loopback.connect()) {
            connection.sendFromPeer("a\nEND\n");
            var input = new WatchedInput(connection.local().getInputStream(), 2);

            List<String> lines = Pipeline.using(
                            () -> Context.current().onCancel(_ -> shutDownInput(connection.local())), _ -> Pipeline.lines(input))
                    .parallel(POLICY, input::afterReadAhead)
                    .takeWhile(PipelinesTest::isData)
                    .under(FanOut::withoutInterrupts)
                    .toList();
            connection.send(lines.toString());

            assertThat(connection.hangUp()).isEqualTo("[a]");
        }
    }

    @Test
    void a_read_from_a_quiet_process_delays_the_close_action_until_the_process_exits() throws Exception {
        Process process = QuietServer.start();
        var input = new WatchedInput(process.getInputStream(), 1);
        List<String> events = new CopyOnWriteArrayList<>();
        Pipeline<String> log = Pipeline.using(() -> process, _ -> Pipeline.lines(input), _ -> events.add("closed"));
        var search = new FutureTask<>(() -> log.parallel(POLICY, input::afterReadAhead).any("ready"::equals));
        try {
            Thread.ofPlatform().start(search);
            input.awaitInterruptedReader();
            events.add("killed");
        } finally {
            process.toHandle().destroy();
        }

        assertThat(search.get()).isTrue();
        assertThat(events).containsExactly("killed", "closed");
    }

    @Test
    void an_action_that_destroys_the_process_lets_the_pipeline_stop_early() throws Exception {
        Process process = QuietServer.start();
        var input = new WatchedInput(process.getInputStream(), 1);
        Pipeline<String> log = Pipeline.using(() -> process, _ -> lines(process, input), Process::destroy);

        assertThat(log.parallel(POLICY, input::afterReadAhead).any("ready"::equals)).isTrue();

        assertThat(process.waitFor()).isNotZero();
    }

    @Test
    void an_action_that_destroys_the_process_lets_a_cancelled_pipeline_throw() throws Exception {
        Process process = QuietServer.start();
        var input = new WatchedInput(process.getInputStream(), 1);
        Pipeline<String> log = Pipeline.using(() -> process, _ -> lines(process, input), Process::destroy);
        CancellableContext request = Context.current().withCancel();
        var count = new FutureTask<>(() -> request.call(log::count));
        Thread.ofPlatform().start(count);

        input.awaitReader();
        request.cancel();

        assertThatThrownBy(count::get).hasCauseInstanceOf(CancelledException.class);
        assertThat(process.waitFor()).isNotZero();
    }

    @Test
    void a_generator_accepts_part_of_a_file_and_does_not_mistake_an_early_stop_for_damage() throws Exception {
        Path corrupt = Files.write(directory.resolve("corrupt"), new byte[] {'a', '\n', (byte) 0xff, '\n'});
        Pipeline<Path> files = Pipeline.of(corrupt, Files.writeString(directory.resolve("good"), "b\n".repeat(999)));
        List<Path> damaged = new ArrayList<>();

        Pipeline<String> lines = files.flatMap(file -> Pipeline.<String>generate(out -> {
            try {
                Pipeline.lines(file).forEach(out::emit);
            } catch (FanOutException e) {
                damaged.add(file);
            }
        }));

        assertThat(lines.take(3).toList()).containsExactly("a", "b", "b");
        assertThat(damaged).containsExactly(corrupt);
    }

    private static Pipeline<String> lines(Process process, InputStream stdout) {
        return Pipeline.using(
                () -> Context.current().onCancel(_ -> process.destroy()),
                _ -> Pipeline.lines(stdout));
    }

    private String threadState() {
        return TENANT.get() + (Thread.holdsLock(this) ? ", locked" : ", unlocked");
    }

    private ZipFile openZip() throws IOException {
        Path file = directory.resolve("entries.zip");
        try (var zip = FileSystems.newFileSystem(file, Map.of("create", "true"))) {
            Files.writeString(zip.getPath("entry"), "text");
        }
        return new ZipFile(file.toFile());
    }

    private static Pipeline<Entry> entries(ZipFile zip) {
        return Pipeline.from(zip.stream().map(entry -> new Entry(zip, entry)));
    }

    private static boolean isData(String line) {
        return !line.equals("END");
    }

    private static void shutDownInput(Socket socket) {
        try {
            socket.shutdownInput();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private record Entry(ZipFile zip, ZipEntry entry) {

        String read() throws IOException, InterruptedException {
            Context.sleep(ofSeconds(1));
            try (InputStream in = zip.getInputStream(entry)) {
                return new String(in.readAllBytes(), UTF_8);
            }
        }
    }

    /** Lets a test wait for the read that blocks because all the expected lines have been read. */
    private static final class WatchedInput extends FilterInputStream {

        private final CompletableFuture<Thread> blockedReader = new CompletableFuture<>();
        private long remainingLines;

        WatchedInput(InputStream in, int lines) {
            super(in);
            remainingLines = lines;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (remainingLines <= 0) {
                blockedReader.complete(Thread.currentThread());
            }
            int count = super.read(bytes, offset, length);
            remainingLines -= IntStream.range(offset, offset + count).filter(i -> bytes[i] == '\n').count();
            return count;
        }

        String afterReadAhead(String line) throws Exception {
            awaitReader();
            return line;
        }

        void awaitReader() throws Exception {
            blockedReader.get();
        }

        void awaitInterruptedReader() throws Exception {
            while (!blockedReader.get().isInterrupted()) {
                Thread.sleep(1);
            }
        }
    }

    /** Prints one line, and then runs until it is killed or its parent exits. */
    static final class QuietServer {

        private QuietServer() {}

        static Process start() throws IOException {
            return ChildJvm.shortLived().options("-Xlog:disable").command(QuietServer.class).redirectErrorStream(false).start();
        }

        public static void main(String[] args) {
            System.out.println("ready");
            ProcessHandle.current().parent().orElseThrow().onExit().join();
        }
    }
}
