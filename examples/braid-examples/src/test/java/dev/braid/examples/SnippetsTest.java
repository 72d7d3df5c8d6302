package dev.braid.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.braid.FanOut;
import dev.braid.test.VirtualTime;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringWriter;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Compiles and runs the programs in the manual, and compares each program's output with the text block that follows it. */
class SnippetsTest {

    private static final Path README = Manual.ROOT.resolve("README.md");
    private static final Path GUIDE = Manual.ROOT.resolve("docs/guide.md");
    private static final Pattern CALL_IN_TABLE = Pattern.compile("\\| `(policy\\.[^`]+)`");

    /** Matches programs that use a Braid timeout or hedge. They run in virtual time so that a slow machine cannot change their output. */
    private static final Pattern TIMED = Pattern.compile("import dev\\.braid.*\\.with(Timeout|TaskTimeout|Hedge)\\(", Pattern.DOTALL);

    @TempDir
    Path directory;

    static List<Snippet> snippets() throws IOException {
        return Stream.concat(Snippet.of(README).stream(), Manual.snippets().stream()).filter(Snippet::isComplete).toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("snippets")
    void a_snippet_compiles_and_behaves_as_documented(Snippet snippet) throws Throwable {
        assumeTrue(!snippet.isPreview() || Runtime.version().feature() == 25, "a preview API changes with each JDK");
        compile(snippet, directory);
        try (URLClassLoader classes = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
            if (snippet.isProgram()) {
                Class<?> main = classes.loadClass("Main");
                String printed = TIMED.matcher(snippet.code()).find() ? VirtualTime.call(() -> printedBy(main)) : printedBy(main);
                assertThat(printed).isEqualToNormalizingNewlines(snippet.printed());
            } else {
                for (String name : classNames()) {
                    runTests(classes.loadClass(name));
                }
            }
        }
    }

    @ParameterizedTest(name = "in a method that throws {1}")
    @CsvSource({"0, 'IOException, InterruptedException'", "1, IOException"})
    void the_first_readme_snippets_return_the_fetched_pages_in_order(int index, String exceptions) throws Throwable {
        Snippet call = Snippet.of(README).get(index);
        String program = """
                import dev.braid.Context;
                import dev.braid.FanOut;

                void main() throws %s {
                    List<String> urls = List.of("/a", "/b");
                    %s
                    IO.print(pages);
                }

                String fetch(String url) throws IOException {
                    return "page " + url;
                }
                """.formatted(exceptions, call.code());

        a_snippet_compiles_and_behaves_as_documented(new Snippet(call.name(), program, "[page /a, page /b]"));
    }

    @Test
    void each_call_in_the_guides_table_compiles_and_behaves_as_documented() throws Throwable {
        Object[] calls = CALL_IN_TABLE.matcher(Files.readString(GUIDE)).results().map(row -> row.group(1)).toArray();
        assertThat(calls).hasSize(7);
        String program = """
                import dev.braid.Context;
                import dev.braid.FanOut;

                final FanOut policy = FanOut.limit(2);
                final Set<Integer> stored = new ConcurrentSkipListSet<>();

                void main() throws Exception {
                    Integer[] array = {1, 2};
                    int n = 2;
                    Iterable<Integer> iterable = List.of(3, 4)::iterator;
                    List<Integer> ids = List.of(1, 2);
                    IO.println(%s);
                    IO.println(%s);
                    IO.println(%s);
                    %s;
                    IO.println(stored);
                    IO.println(%s);
                    IO.println(%s);
                    printFailure(List.of(1));
                    printFailure(List.of(2));
                }

                void printFailure(List<Integer> ids) throws Exception {
                    try {
                        %s;
                    } catch (IOException | TimeoutException e) {
                        IO.println(e.getClass().getSimpleName());
                    }
                }

                String load(int id) { return "row " + id; }
                CompletableFuture<String> loadAsync(int id) { return CompletableFuture.supplyAsync(() -> load(id)); }
                void store(int id) { stored.add(id); }
                String findOrNull(int id) { return id == 1 ? null : load(id); }
                int read(int id) throws IOException { if (id == 1) throw new IOException(); return id; }
                String query(int id) throws TimeoutException { throw new TimeoutException(); }
                """.formatted(calls);

        a_snippet_compiles_and_behaves_as_documented(new Snippet("the guide's table", program, """
                [row 1, row 2]
                [row 0, row 1]
                [row 3, row 4]
                [1, 2]
                [null, row 2]
                [row 1, row 2]
                IOException
                TimeoutException
                """));
    }

    @Test
    void every_example_in_the_guide_except_the_provider_is_a_program_that_needs_only_the_core() throws Exception {
        Path core = Path.of(FanOut.class.getProtectionDomain().getCodeSource().getLocation().toURI());

        assertThat(Snippet.of(GUIDE))
                .filteredOn(snippet -> !snippet.code().contains("implements Propagator.Provider"))
                .isNotEmpty()
                .allMatch(Snippet::isProgram)
                .allSatisfy(snippet -> compile(snippet, directory, "--class-path", core.toString()));
    }

    @Test
    void a_stage_that_is_chained_to_generate_needs_the_element_type() throws IOException {
        String program = """
                import dev.braid.pipeline.Pipeline;

                record Doc() {}

                void main() throws Exception {
                    Pipeline.<Doc>generate(out -> out.emit(new Doc())).batch(100)
                            .forEach((List<Doc> docs) -> IO.println(docs));
                }
                """;

        compile(new Snippet("typed", program, ""), directory);
        assertThatThrownBy(() -> compile(new Snippet("inferred", program.replace(".<Doc>", "."), ""), directory))
                .hasMessageContaining("Main.java:7");
    }

    /** Compiles the snippet exactly as a reader would copy it, without adding imports. */
    static void compile(Snippet snippet, Path directory, String... extraOptions) throws IOException {
        Path source = Files.writeString(directory.resolve("Main.java"), snippet.code());
        List<String> options = new ArrayList<>(List.of("-proc:none", "-d", directory.toString()));
        options.addAll(List.of(extraOptions));
        if (snippet.isPreview()) {
            options.addAll(List.of("--enable-preview", "--release", "25"));
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter messages = new StringWriter();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            boolean compiled = compiler.getTask(messages, files, null, options, null, files.getJavaFileObjects(source)).call();
            assertThat(compiled).as(messages.toString()).isTrue();
        }
    }

    /** Calls {@code main} the way the {@code java} launcher does, and returns the program's output. */
    static String printedBy(Class<?> program) throws ReflectiveOperationException {
        Constructor<?> constructor = program.getDeclaredConstructor();
        constructor.setAccessible(true);
        Method main = program.getDeclaredMethod("main");
        main.setAccessible(true);
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream before = System.out;
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            main.invoke(constructor.newInstance());
        } finally {
            System.setOut(before);
        }
        return printed.toString(StandardCharsets.UTF_8);
    }

    private List<String> classNames() throws IOException {
        try (var files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith("Test.class"))
                    .map(name -> name.substring(0, name.length() - ".class".length()))
                    .toList();
        }
    }

    private static void runTests(Class<?> type) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request().selectors(selectClass(type)).build(), listener);

        TestExecutionSummary summary = listener.getSummary();
        assertThat(summary.getFailures()).extracting(TestExecutionSummary.Failure::getException).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isPositive();
    }
}
