package dev.braid.examples.pitfalls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.core.ContextBase;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.encoder.EchoEncoder;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.lucene.document.StoredField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.store.FSDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an interrupt closes resources that tasks share, and that {@code withoutInterrupts()} keeps them usable. */
class SharedResourcesTest {

    private static final FanOut INTERRUPTING = FanOut.limit(2);
    private static final FanOut WITHOUT_INTERRUPTS = INTERRUPTING.withoutInterrupts();

    @TempDir
    Path directory;

    @Test
    void a_file_channel_stays_open_only_without_interrupts() throws Exception {
        try (var channel = FileChannel.open(directory.resolve("journal"), CREATE, WRITE)) {
            cancelBefore(WITHOUT_INTERRUPTS, () -> channel.write(UTF_8.encode("entry")));
            assertThat(channel.size()).isEqualTo(5);

            cancelBefore(INTERRUPTING, () -> channel.write(UTF_8.encode("entry")));
            assertThatThrownBy(channel::size).isInstanceOf(ClosedChannelException.class);
        }
    }

    @Test
    void a_zip_file_system_survives_a_successful_search_only_without_interrupts() throws Exception {
        Path file = directory.resolve("entries.zip");
        try (var zip = FileSystems.newFileSystem(file, Map.of("create", "true"))) {
            Files.writeString(zip.getPath("entry"), "text");
        }
        try (var zip = FileSystems.newFileSystem(file)) {
            Path entry = zip.getPath("entry");

            searchWithLateReader(WITHOUT_INTERRUPTS, entry, () -> Context.current().isCancelled());
            assertThat(Files.readString(entry)).isEqualTo("text");

            searchWithLateReader(INTERRUPTING, entry, () -> Thread.currentThread().isInterrupted());
            assertThatThrownBy(() -> Files.readString(entry)).isInstanceOf(ClosedChannelException.class);
        }
    }

    @Test
    void an_h2_file_database_keeps_committed_rows_only_without_interrupts() throws Exception {
        // The delay keeps H2's background thread from writing the rows first.
        String url = "jdbc:h2:file:" + directory.resolve("shop") + ";WRITE_DELAY=3600000;TRACE_LEVEL_FILE=0";
        try (var connection = DriverManager.getConnection(url); var statement = connection.createStatement()) {
            statement.execute("create table orders(name varchar)");
            statement.execute("create table products(id int primary key, name varchar) as select x, x from system_range(1, 3000)");
        }

        // Reopening the database empties its cache, so each query reads from the file.
        try (var connection = DriverManager.getConnection(url); var statement = connection.createStatement()) {
            cancelBefore(WITHOUT_INTERRUPTS, () -> statement.execute("select name from products where id = 1000"));
            statement.execute("insert into orders values ('kept')");
            statement.execute("checkpoint sync");

            cancelBefore(INTERRUPTING, () -> statement.execute("select name from products where id = 2000"));
            statement.execute("insert into orders values ('committed, but lost')");
            assertThatThrownBy(() -> statement.execute("checkpoint sync")).isInstanceOf(SQLException.class);
        }

        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement();
                var names = statement.executeQuery("select listagg(name) from orders")) {
            assertThat(names.next()).isTrue();
            assertThat(names.getString(1)).isEqualTo("kept");
        }
    }

    @Test
    void a_lucene_writer_keeps_its_documents_only_without_interrupts() throws Exception {
        try (var index = FSDirectory.open(directory); var writer = new IndexWriter(index, new IndexWriterConfig())) {
            writer.addDocument(List.of(new StoredField("name", "kept")));
            cancelBefore(WITHOUT_INTERRUPTS, writer::commit);

            writer.addDocument(List.of(new StoredField("name", "lost")));
            cancelBefore(INTERRUPTING, writer::commit);

            assertThat(writer.isOpen()).isFalse();
            try (var reader = DirectoryReader.open(index)) {
                assertThat(reader.numDocs()).isOne();
            }
        }
    }

    /** Logback clears a pending interrupt before it locks the file. The failure needs an interrupt just after that, so it is not tested. */
    @Test
    void a_prudent_logback_appender_is_never_interrupted_without_interrupts() throws Exception {
        Path log = directory.resolve("app.log");
        FileAppender<String> appender = startPrudentAppender(log);
        try {
            cancelBefore(WITHOUT_INTERRUPTS, () -> appender.doAppend("interrupted: " + Thread.currentThread().isInterrupted()));
            appender.doAppend("still logging");
        } finally {
            appender.stop();
        }

        assertThat(Files.readAllLines(log)).containsExactly("interrupted: false", "still logging");
    }

    @Test
    void a_shared_connection_stays_open_only_without_interrupts() throws Exception {
        try (var broker = Loopback.connect()) {
            cancelBefore(WITHOUT_INTERRUPTS, () -> broker.send("first"));
            cancelBefore(INTERRUPTING, () -> broker.send("second"));

            assertThatThrownBy(() -> broker.send("unrelated")).isInstanceOf(IOException.class);
            assertThat(broker.hangUp()).isEqualTo("first");
        }
    }

    static FileAppender<String> startPrudentAppender(Path log) {
        var appender = new FileAppender<String>();
        appender.setContext(new ContextBase());
        appender.setFile(log.toString());
        appender.setPrudent(true);
        appender.setEncoder(new EchoEncoder<>());
        appender.start();
        return appender;
    }

    private static void cancelBefore(FanOut policy, TaskRunnable<Exception> operation) throws InterruptedException {
        CancelledTask.run(policy, cancel -> {
            cancel.run();
            operation.run();
        });
    }

    /** Reads {@code entry} in two tasks, one of which waits until it has lost. */
    private static void searchWithLateReader(FanOut policy, Path entry, BooleanSupplier hasLost) throws Exception {
        var loserStarted = new CountDownLatch(1);
        String found = policy.firstSuccess(List.of("winner", "loser"), role -> {
            if (role.equals("winner")) {
                loserStarted.await();
            } else {
                loserStarted.countDown();
                while (!hasLost.getAsBoolean()) {
                    LockSupport.parkNanos(1_000_000);
                }
            }
            return Files.readString(entry);
        });
        assertThat(found).isEqualTo("text");
    }
}
