package dev.braid.examples.pitfalls;

import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.examples.Scenario;
import dev.braid.examples.Scenario.Ending;
import dev.braid.pipeline.Pipeline;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.LongStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.commons.compress.archivers.zip.ParallelScatterZipCreator;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.parallel.FileBasedScatterGatherBackingStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the remedies for resources that belong to one thread. */
class ThreadBoundResourcesTest {

    /** More elements than a pipeline reads ahead, so that its source is still open when it stops early. */
    private static final int ROWS = 2_000;

    @ParameterizedTest
    @EnumSource
    void a_generator_releases_its_lock_and_closes_its_confined_arena(Ending ending) throws Exception {
        var scenario = new Scenario(ending);
        var store = new ReentrantReadWriteLock();
        List<MemorySegment> allocated = new ArrayList<>();
        Pipeline<Long> rows = Pipeline.generate(out -> {
            store.readLock().lock();
            try (AutoCloseable _ = store.readLock()::unlock; var arena = Arena.ofConfined()) {
                MemorySegment table = arena.allocateFrom(JAVA_LONG, LongStream.range(0, ROWS).toArray());
                allocated.add(table);
                for (long row = 0; row < ROWS; row++) {
                    out.emit(table.getAtIndex(JAVA_LONG, row));
                }
            }
        });

        scenario.assertEnding(() -> assertThat(scenario.endingAt(5L, rows).count()).isEqualTo(ending.isComplete() ? ROWS : 5));

        assertThat(store.getReadLockCount()).isZero();
        assertThat(allocated).singleElement().matches(table -> !table.scope().isAlive());
    }

    @Test
    void a_pipe_fails_its_reader_once_the_thread_of_the_sink_has_exited() throws Exception {
        List<Thread> writers = new ArrayList<>();
        try (var in = new PipedInputStream(); var out = new PipedOutputStream(in)) {
            Pipeline.of("row").peek(_ -> writers.add(Thread.currentThread())).writeTo(out);
            writers.getFirst().join();

            assertThatThrownBy(in::readAllBytes).hasMessage("Write end dead");
        }
    }

    @ParameterizedTest
    @EnumSource
    void using_closes_a_pipe_on_the_writing_thread_so_that_its_reader_sees_a_normal_end(Ending ending) throws Exception {
        var scenario = new Scenario(ending);
        Set<Thread> users = ConcurrentHashMap.newKeySet();
        var in = new PipedInputStream(ROWS);
        var pipe = new PipedOutputStream(in) {
            @Override
            public void close() throws IOException {
                users.add(Thread.currentThread());
                super.close();
            }
        };
        var sent = new ByteArrayOutputStream();
        Pipeline<byte[]> chunks = scenario.endingAt(1_000L, Pipeline.range(0, ROWS))
                .map(row -> new byte[] {row.byteValue()})
                .peek(sent::write)
                .peek(_ -> users.add(Thread.currentThread()));

        scenario.assertEnding(() -> Pipeline.using(() -> pipe, out -> chunks.peek(out::write)).count());

        assertThat(users).hasSize(1);
        assertThat(in.readAllBytes()).isNotEmpty().isEqualTo(sent.toByteArray());
    }

    @ParameterizedTest
    @EnumSource
    void commons_compress_opens_one_file_per_thread_of_a_fixed_pool(Ending ending, @TempDir Path directory) throws Exception {
        var scenario = new Scenario(ending);
        var opened = new AtomicInteger();
        var added = new AtomicInteger();
        Path archive = directory.resolve("rows.zip");
        try (var pool = Executors.newFixedThreadPool(2); var out = new ZipArchiveOutputStream(archive)) {
            var creator = new ParallelScatterZipCreator(
                    pool, () -> new FileBasedScatterGatherBackingStore(directory.resolve("part" + opened.incrementAndGet())));
            scenario.assertEnding(() -> scenario.endingAt(20L, Pipeline.range(0, 40)).forEach(_ -> {
                var entry = new ZipArchiveEntry("row" + added.incrementAndGet());
                entry.setMethod(ZipEntry.DEFLATED);
                creator.addArchiveEntry(entry, InputStream::nullInputStream);
            }));
            creator.writeTo(out);
        }

        assertThat(opened).hasValueLessThanOrEqualTo(2);
        try (var zip = new ZipFile(archive.toFile())) {
            assertThat(zip.size()).isEqualTo(added.get());
        }
    }
}
