package dev.braid.examples.pitfalls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.core.FileAppender;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskConsumer;
import dev.braid.TaskRunnable;
import dev.braid.examples.Scenario;
import dev.braid.examples.Scenario.Ending;
import dev.braid.pipeline.Pipeline;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.lucene.document.StoredField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.store.FSDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a shield protects the resources that an interrupt closes in {@link SharedResourcesTest}. */
@ParameterizedClass
@EnumSource
class ShieldedResourcesTest {

    private final Ending ending;

    @TempDir
    Path directory;

    ShieldedResourcesTest(Ending ending) {
        this.ending = ending;
    }

    @Test
    void a_file_channel_receives_every_write() throws Exception {
        try (var channel = FileChannel.open(directory.resolve("journal"), CREATE, WRITE)) {
            int calls = callShielded(() -> channel.write(UTF_8.encode("x")));

            assertThat(channel.size()).isEqualTo(calls);
        }
    }

    @Test
    void a_zip_file_system_stays_readable() throws Exception {
        Path file = directory.resolve("entries.zip");
        try (var zip = FileSystems.newFileSystem(file, Map.of("create", "true"))) {
            Files.writeString(zip.getPath("entry"), "text");
        }
        try (var zip = FileSystems.newFileSystem(file)) {
            callShielded(() -> Files.readString(zip.getPath("entry")));

            assertThat(Files.readString(zip.getPath("entry"))).isEqualTo("text");
        }
    }

    @Test
    void an_h2_file_database_keeps_every_committed_row() throws Exception {
        String url = "jdbc:h2:file:" + directory.resolve("shop") + ";WRITE_DELAY=3600000;TRACE_LEVEL_FILE=0";
        int calls;
        try (var connection = DriverManager.getConnection(url); var statement = connection.createStatement()) {
            statement.execute("create table orders(name varchar); checkpoint sync");
            calls = callShielded(() -> statement.execute("checkpoint sync; insert into orders values ('kept'); checkpoint sync"));
        }

        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement();
                var count = statement.executeQuery("select count(*) from orders")) {
            assertThat(count.next()).isTrue();
            assertThat(count.getInt(1)).isEqualTo(calls);
        }
    }

    @Test
    void a_lucene_writer_keeps_every_document() throws Exception {
        try (var index = FSDirectory.open(directory); var writer = new IndexWriter(index, new IndexWriterConfig())) {
            int calls = callShielded(() -> {
                writer.addDocument(List.of(new StoredField("name", "kept")));
                writer.commit();
            });

            try (var reader = DirectoryReader.open(writer)) {
                assertThat(reader.numDocs()).isEqualTo(calls);
            }
        }
    }

    @Test
    void a_prudent_logback_appender_is_never_interrupted() throws Exception {
        Path log = directory.resolve("app.log");
        FileAppender<String> appender = SharedResourcesTest.startPrudentAppender(log);
        try {
            int calls = callShielded(() -> appender.doAppend("interrupted: " + Thread.currentThread().isInterrupted()));

            assertThat(Files.readAllLines(log)).hasSize(calls).containsOnly("interrupted: false");
        } finally {
            appender.stop();
        }
    }

    @Test
    void a_shared_connection_delivers_every_message() throws Exception {
        try (var broker = Loopback.connect()) {
            int calls = callShielded(() -> broker.send("x"));

            assertThat(broker.hangUp()).hasSize(calls);
        }
    }

    /** Calls {@code operation} in a task, in a nested call, and in a pipeline's source, stage and sink. Returns the number of calls. */
    private int callShielded(TaskRunnable<Exception> operation) throws Exception {
        List<TaskConsumer<TaskRunnable<Exception>, Exception>> places = List.of(
                TaskRunnable::run,
                body -> FanOut.limit(1).run(body),
                body -> Pipeline.generate(_ -> body.run()).count(),
                body -> Pipeline.of(1).forEach(FanOut.limit(1), _ -> body.run()),
                body -> Pipeline.of(1).forEach(_ -> body.run()));
        var calls = new AtomicInteger();
        for (var place : places) {
            var scenario = new Scenario(ending);
            scenario.run(() -> place.accept(() -> {
                scenario.triggerAndAwaitInterrupt();
                calls.incrementAndGet();
                Context.shielded().run(operation);
                Context.current().throwIfCancelled();
            }));
        }
        assertThat(calls).hasValueGreaterThanOrEqualTo(places.size());
        return calls.get();
    }
}
