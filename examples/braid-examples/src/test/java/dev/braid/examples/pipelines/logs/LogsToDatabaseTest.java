package dev.braid.examples.pipelines.logs;

import static dev.braid.test.BraidAssertions.assertNothingLeaks;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.examples.StoppedClock;
import dev.braid.examples.Tenant;
import dev.braid.fixtures.jvm.ChildJvm;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class LogsToDatabaseTest {

    private static final String URL = "jdbc:h2:mem:logs;LOCK_TIMEOUT=20";

    @TempDir
    private Path directory = Path.of("");

    /** A second connection, which keeps the in-memory database alive until the test finishes. */
    private final Connection witness = open();

    private final List<String> leftOut = Collections.synchronizedList(new ArrayList<>());

    private static Connection open() {
        try {
            return DriverManager.getConnection(URL);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    @AfterEach
    void all_connections_and_files_are_closed() throws Exception {
        try (witness) {
            witness.rollback();
            assertThat(numbers("SELECT COUNT(*) FROM information_schema.sessions")).containsExactly(1L);
        }
        if (OS.LINUX.isCurrentOs()) {
            try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
                assertThat(open.map(LogsToDatabaseTest::target)).noneMatch(file -> file.startsWith(directory.toString()));
            }
        }
    }

    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException e) {
            return "closed meanwhile";
        }
    }

    private List<Long> numbers(String query) throws SQLException {
        List<Long> all = new ArrayList<>();
        try (Statement statement = witness.createStatement(); ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                all.add(rows.getLong(1));
            }
        }
        return all;
    }

    private void write(String file, List<String> lines) throws IOException {
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(directory.resolve(file)))) {
            out.write(String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
        }
    }

    private static List<String> hits(String host, int count) {
        return IntStream.range(0, count).mapToObj(i -> hit(host, i, 200)).toList();
    }

    private static String hit(String host, int second, int status) {
        return Instant.ofEpochSecond(second) + " " + host + " /page " + status;
    }

    private static List<String> with(List<String> lines, int index, String line) {
        List<String> changed = new ArrayList<>(lines);
        changed.set(index, line);
        return changed;
    }

    private long load() throws Exception {
        try (HitTable table = HitTable.open(URL)) {
            return load(table);
        }
    }

    private long load(HitStore table) throws Exception {
        return LogsToDatabase.load(directory, table, bad -> leftOut.add(bad.getMessage()));
    }

    @Test
    void hits_from_all_files_and_hosts_are_stored() throws Exception {
        for (int file = 0; file < 9; file++) {
            List<String> lines = new ArrayList<>(hits("common", 250));
            lines.addAll(hits("host" + file, 130));
            write(file + ".gz", lines);
        }
        Files.writeString(directory.resolve("readme.txt"), "no log");

        assertNothingLeaks(() -> assertThat(load()).isEqualTo(9 * 380));

        assertThat(numbers("SELECT COUNT(*) FROM hit WHERE host = 'common'")).containsExactly(9 * 250L);
        assertThat(numbers("SELECT COUNT(*) FROM hit GROUP BY host ORDER BY 1 DESC OFFSET 1 ROW")).hasSize(9).containsOnly(130L);
        assertThat(numbers("SELECT line FROM hit WHERE file = '3.gz' ORDER BY line"))
                .isEqualTo(IntStream.rangeClosed(1, 380).mapToObj(Long::valueOf).toList());
        assertThat(leftOut).isEmpty();
    }

    @Test
    void no_hits_are_lost_when_there_are_more_hosts_than_the_group_limit() throws Exception {
        write("hosts.gz", IntStream.range(0, 3000).mapToObj(i -> hit("host" + i % 300, i, 200)).toList());

        assertThat(load()).isEqualTo(3000);
        assertThat(numbers("SELECT COUNT(*) FROM hit GROUP BY host")).hasSize(300).containsOnly(10L);
    }

    @Test
    void a_malformed_line_is_reported_and_skipped() throws Exception {
        write("a.gz", with(hits("a", 500), 249, "no hit at all"));
        write("b.gz", with(hits("b", 500), 0, ""));

        assertNothingLeaks(() -> assertThat(load()).isEqualTo(998));

        assertThat(leftOut).containsExactlyInAnyOrder(
                "a.gz:250: not TIME HOST PATH STATUS: no hit at all", "b.gz:1: not TIME HOST PATH STATUS: ");
        assertThat(numbers("SELECT line FROM hit WHERE file = 'a.gz'")).hasSize(499).doesNotContain(250L);
    }

    @Test
    void an_insert_that_fails_temporarily_is_retried() throws Exception {
        write("a.gz", hits("a", 250));
        HitTable.open(URL).close();
        witness.setAutoCommit(false);
        // Lock the row for line 150 until an insert has failed once.
        try (Statement statement = witness.createStatement()) {
            statement.execute("INSERT INTO hit VALUES ('a.gz', 150, CURRENT_TIMESTAMP, 'a', '/page', 200, 0)");
        }
        List<SQLException> failed = new ArrayList<>();

        try (HitTable table = HitTable.open(URL)) {
            long stored = load(new InterceptedStore(table, hits -> {
                try {
                    return table.upsert(hits);
                } catch (SQLException e) {
                    failed.add(e);
                    witness.rollback();
                    throw e;
                }
            }));

            assertThat(stored).isEqualTo(250);
        }
        assertThat(failed).singleElement().isInstanceOf(SQLTransientException.class);
        assertThat(numbers("SELECT COUNT(*) FROM hit")).containsExactly(250L);
    }

    @Test
    void a_permanent_insert_failure_leaves_only_the_earlier_batches_in_the_table() throws Exception {
        write("a.gz", with(hits("a", 1000), 749, hit("a", 749, 999)));
        List<Integer> tried = new ArrayList<>();

        try (HitTable table = HitTable.open(URL)) {
            assertNothingLeaks(() -> assertThatThrownBy(() -> load(new InterceptedStore(table, hits -> {
                        tried.add(hits.size());
                        return table.upsert(hits);
                    })))
                    .hasCauseInstanceOf(SQLIntegrityConstraintViolationException.class));
        }

        assertThat(tried).hasSize(8).containsOnly(LogsToDatabase.BATCH); // the failed batch was not retried
        assertThat(numbers("SELECT line FROM hit ORDER BY line"))
                .isEqualTo(IntStream.rangeClosed(1, 700).mapToObj(Long::valueOf).toList());
    }

    @Test
    void a_failed_import_of_many_hosts_leaves_no_partial_batches() throws Exception {
        for (int file = 0; file < 9; file++) {
            List<String> lines = hits("host" + file, 1000);
            write(file + ".gz", file == 5 ? with(lines, 749, hit("host5", 749, 999)) : lines);
        }

        assertNothingLeaks(() -> assertThatThrownBy(this::load).hasCauseInstanceOf(SQLIntegrityConstraintViolationException.class));

        assertThat(numbers("SELECT COUNT(*) FROM hit GROUP BY host"))
                .allSatisfy(count -> assertThat(count % LogsToDatabase.BATCH).isZero());
        assertThat(numbers("SELECT COUNT(*) FROM hit WHERE host = 'host5'")).containsExactly(700L);
    }

    @Test
    void an_interrupt_leaves_a_file_based_database_usable_and_without_partial_batches() throws Exception {
        write("a.gz", hits("a", 5000));
        Thread caller = Thread.currentThread();
        var batches = new AtomicInteger();

        try (HitTable table = HitTable.open("jdbc:h2:file:" + directory.resolve("hits").toAbsolutePath())) {
            assertNothingLeaks(() -> assertThatThrownBy(() -> load(new InterceptedStore(table, hits -> {
                        if (batches.incrementAndGet() == 3) {
                            caller.interrupt();
                            awaitCancel();
                        }
                        return table.upsert(hits);
                    })))
                    .isInstanceOf(InterruptedException.class));

            assertThat(batches).hasValue(3);
            assertThat(table.count()).isEqualTo(300); // the third batch was stored completely
            assertThat(load(table)).isEqualTo(5000);
            assertThat(table.count()).isEqualTo(5000);
        }
    }

    private static void awaitCancel() {
        var cancelled = new CountDownLatch(1);
        Context.current().onCancel(_ -> cancelled.countDown());
        try {
            cancelled.await();
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted despite withoutInterrupts()", e);
        }
    }

    @Test
    void the_program_can_be_run_again_after_a_failure() throws Exception {
        write("a.gz", with(hits("a", 1000), 749, hit("a", 749, 999)));
        assertThatThrownBy(this::load).hasCauseInstanceOf(SQLException.class);
        write("a.gz", hits("a", 1000));

        assertThat(load()).isEqualTo(1000);
        assertThat(numbers("SELECT COUNT(*) FROM hit")).containsExactly(1000L);
    }

    @Test
    void a_truncated_file_fails_the_import_until_it_is_restored() throws Exception {
        write("a.gz", hits("a", 2000));
        byte[] whole = Files.readAllBytes(directory.resolve("a.gz"));
        Files.write(directory.resolve("a.gz"), Arrays.copyOf(whole, whole.length / 2));

        assertNothingLeaks(() -> assertThatThrownBy(this::load).hasMessageContainingAll("cannot read a.gz", "EOFException"));

        Files.write(directory.resolve("a.gz"), whole);
        assertRerunMatchesLoop(URL);
    }

    @Test
    void a_concatenated_file_that_is_cut_off_in_a_header_fails_the_import_and_keeps_its_rows() throws Exception {
        write("a.gz", List.of(hit("a", 0, 200) + "\n"));
        Path file = directory.resolve("a.gz");
        byte[] member = Files.readAllBytes(file);
        Files.write(file, member, StandardOpenOption.APPEND);
        load();
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), member.length + 6));

        assertThatThrownBy(this::load).hasMessageContaining("cannot read a.gz");

        assertThat(numbers("SELECT COUNT(*) FROM hit")).containsExactly(2L);
    }

    @Test
    void an_uncompressed_file_fails_the_import() throws Exception {
        Files.writeString(directory.resolve("plain.gz"), hit("a", 0, 200));
        write("a.gz", hits("a", 500));

        assertNothingLeaks(() -> assertThatThrownBy(this::load).hasMessageContainingAll("cannot read plain.gz", ".gz format"));
    }

    @Test
    void one_bad_line_too_many_fails_the_import_and_deleting_it_leaves_no_duplicates() throws Exception {
        List<String> lines = new ArrayList<>(Collections.nCopies(LogsToDatabase.MAX_BAD_LINES, "bad"));
        lines.addAll(hits("a", 500));
        lines.add("bad");
        write("a.gz", lines);

        assertThatThrownBy(this::load).hasMessageContaining("more than 3 malformed lines");
        assertThat(numbers("SELECT MAX(line) FROM hit")).containsExactly(503L);

        write("a.gz", lines.subList(1, lines.size())); // renumbers every line
        assertRerunMatchesLoop(URL);
    }

    @Test
    void an_import_keeps_the_rows_of_files_that_have_been_archived() throws Exception {
        write("a.gz", hits("a", 10));
        load();
        Files.delete(directory.resolve("a.gz"));
        write("b.gz", hits("b", 5));

        load();

        assertThat(numbers("SELECT COUNT(*) FROM hit")).containsExactly(15L);
    }

    @Test
    void a_deadline_fails_the_import_and_a_rerun_completes_it() throws Exception {
        write("a.gz", hits("a", 1000));
        var clock = new StoppedClock();

        try (HitTable table = HitTable.open(URL)) {
            var slow = new InterceptedStore(table, hits -> {
                clock.advance(ofSeconds(1));
                return table.upsert(hits);
            });
            assertThatThrownBy(() -> clock.run(() -> Context.current().withTimeout(ofSeconds(3)).run(() -> load(slow))))
                    .isInstanceOf(DeadlineExceededException.class);
        }

        assertRerunMatchesLoop(URL);
    }

    @Test
    @Tag("slow")
    void a_rerun_after_SIGKILL_stores_every_good_line_once() throws Exception {
        write("a.gz", with(hits("a", 1000), 7, "bad"));
        write("b.gz", hits("b", 1000));
        String url = "jdbc:h2:file:" + directory.resolve("hits").toAbsolutePath();
        Process program = ChildJvm.shortLived().command(StalledImport.class, directory.toString(), url).start();
        try {
            assertThat(program.inputReader().lines().anyMatch("stalled"::equals)).isTrue();
        } finally {
            program.destroyForcibly().waitFor();
        }
        try (HitTable table = HitTable.open(url)) {
            assertThat(table.count()).isEqualTo(300);
        }

        assertRerunMatchesLoop(url);
    }

    @Test
    void hits_are_stored_and_bad_lines_are_reported_as_the_callers_tenant() throws Exception {
        write("a.gz", with(hits("a", 10), 5, "bad"));
        List<String> tenants = new CopyOnWriteArrayList<>();

        try (HitTable table = HitTable.open(URL)) {
            var store = new InterceptedStore(table, hits -> {
                tenants.add(Tenant.current());
                return table.upsert(hits);
            });
            Tenant.callAs("acme", () -> LogsToDatabase.load(directory, store, _ -> tenants.add(Tenant.current())));
        }

        assertThat(tenants).containsExactly("acme", "acme");
    }

    @Test
    void the_program_prints_the_number_of_stored_hits() throws Exception {
        write("a.gz", with(hits("a", 500), 249, "no hit at all"));

        assertThat(run(directory.toString(), URL)).isEqualTo("""
                0
                left out: a.gz:250: not TIME HOST PATH STATUS: no hit at all
                stored 499
                """);
    }

    @Test
    void a_failed_import_prints_the_error_and_the_number_of_stored_hits() throws Exception {
        write("a.gz", with(hits("a", 1000), 749, hit("a", 749, 999)));

        assertThat(run(directory.toString(), URL))
                .startsWith("1\nlogs: org.h2.jdbc.JdbcSQLIntegrityConstraintViolationException: Check constraint violation")
                .endsWith("; hits in the table: 700\n");
        assertThat(run(directory.toString())).startsWith("2\nusage: ");
    }

    private static String run(String... args) throws Exception {
        var printed = new ByteArrayOutputStream();
        var to = new PrintStream(printed, true, StandardCharsets.UTF_8);
        int status = LogsToDatabase.run(args, to, to);
        return status + "\n" + printed.toString(StandardCharsets.UTF_8);
    }

    /** Runs the program, and compares the table with the good lines that a plain loop reads. */
    private void assertRerunMatchesLoop(String url) throws Exception {
        assertThat(run(directory.toString(), url)).startsWith("0\n");

        List<String> expected = new ArrayList<>();
        try (var files = Files.newDirectoryStream(directory, "*.gz")) {
            for (Path file : files) {
                try (var in = new GZIPInputStream(Files.newInputStream(file))) {
                    new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
                            .filter(line -> !line.equals("bad"))
                            .forEach(expected::add);
                }
            }
        }
        List<String> stored = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT host, EXTRACT(EPOCH FROM time), status FROM hit")) {
            while (rows.next()) {
                stored.add(hit(rows.getString(1), rows.getInt(2), rows.getInt(3)));
            }
        }
        assertThat(stored.stream().sorted().toList()).isEqualTo(expected.stream().sorted().toList());
    }

    /** Stores three batches, and then waits until it is killed or its parent exits. */
    static final class StalledImport {

        private StalledImport() {}

        public static void main(String[] args) throws Exception {
            try (HitTable table = HitTable.open(args[1])) {
                LogsToDatabase.load(Path.of(args[0]), new InterceptedStore(table, hits -> {
                    if (table.count() == 300) {
                        IO.println("stalled");
                        ProcessHandle.current().parent().orElseThrow().onExit().join();
                    }
                    return table.upsert(hits);
                }), _ -> {});
            }
        }
    }
}
