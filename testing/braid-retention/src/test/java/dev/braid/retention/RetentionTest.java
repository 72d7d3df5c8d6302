package dev.braid.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.TaskForms;
import dev.braid.engine.RemoteFanOut;
import dev.braid.pipeline.Pipeline;
import dev.braid.pipeline.Sinks;
import dev.braid.pipeline.Stages;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that a program's retained memory does not grow with the length of its input, except by design. {@link Feed} explains the
 * measurement.
 *
 * <p>This test runs every source, stage, sink, form and observer on an endless input, as well as long-lived objects such as executors,
 * channels and permits. It counts the JVM's reachable objects after 1,000 and 10,000 elements, and fails if a program that should use
 * constant memory keeps growing. Stages also run with failed elements, with discard handlers, and inside evicted groups. The test also
 * fails if a source, stage, sink or form has no program here.
 */
class RetentionTest {

    @TempDir
    private static Path directory;

    static List<Program> observers() {
        return ObserverPrograms.all(directory);
    }

    @ParameterizedTest
    @MethodSource({
        "dev.braid.retention.SourcePrograms#all",
        "dev.braid.retention.StagePrograms#all",
        "dev.braid.retention.SinkPrograms#all",
        "dev.braid.retention.FormPrograms#all",
        "dev.braid.retention.LongLivedPrograms#all",
        "observers"
    })
    void P8_memory_grows_with_the_input_only_by_design(Program program) throws Exception {
        var feed = new Feed(program.growsByDesign());

        program.body().accept(feed);

        assertThat(feed.isExhausted()).as("%s must read all its input", program).isTrue();
        assertThat(feed.isFlat()).as("whether the memory use of %s stays constant; %s", program, feed).isEqualTo(!program.growsByDesign());
    }

    @Test
    void every_source_stage_sink_and_form_has_a_program() throws IOException {
        Predicate<Method> takesIterator = method -> Arrays.asList(method.getParameterTypes()).contains(Iterator.class);

        assertCalls(SourcePrograms.class, Pipeline.class, method -> Modifier.isStatic(method.getModifiers()));
        assertCalls(StagePrograms.class, Stages.class, _ -> true);
        assertCalls(SinkPrograms.class, Sinks.class, _ -> true);
        assertCalls(FormPrograms.class, TaskForms.class, takesIterator);
        assertCalls(FormPrograms.class, RemoteFanOut.class, takesIterator);
    }

    /** Asserts that {@code programs} refers to each public method of {@code api} that matches {@code isWanted}, including each overload. */
    private static void assertCalls(Class<?> programs, Class<?> api, Predicate<Method> isWanted) throws IOException {
        List<String> methods = Arrays.stream(api.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()) && isWanted.test(method))
                .map(method -> method.getName()
                        + MethodType.methodType(method.getReturnType(), method.getParameterTypes()).descriptorString())
                .toList();

        assertThat(methods).as("the methods of %s", api).isNotEmpty().isSubsetOf(calledBy(programs));
    }

    private static Set<String> calledBy(Class<?> type) throws IOException {
        Set<String> called = new HashSet<>();
        try (InputStream in = Objects.requireNonNull(type.getResourceAsStream(type.getSimpleName() + ".class"))) {
            for (PoolEntry entry : ClassFile.of().parse(in.readAllBytes()).constantPool()) {
                if (entry instanceof MemberRefEntry member && member.owner().asInternalName().startsWith("dev/braid/")) {
                    called.add(member.name().stringValue() + member.type().stringValue());
                }
            }
        }
        return called;
    }
}
