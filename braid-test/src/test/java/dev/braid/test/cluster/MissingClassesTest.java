package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.EngineException;
import dev.braid.engine.Engine;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.TaskServer;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.ObjectInputFilter;
import java.io.Serializable;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests members that cannot load the classes that a task needs. */
@ExtendWith(Journal.class)
class MissingClassesTest {

    private static final List<Integer> NUMBERS = numbers(20);

    private static Integer work(Integer number) throws Exception {
        return Journal.record(() -> {
            Context.sleep(ofMillis(100));
            return number;
        });
    }

    /** Starts a member that can load only JDK classes. */
    private static void startWithoutClasses(TestCluster cluster, String name) {
        Thread thread = Thread.currentThread();
        ClassLoader own = thread.getContextClassLoader();
        thread.setContextClassLoader(ClassLoader.getPlatformClassLoader());
        try {
            cluster.start(name);
        } finally {
            thread.setContextClassLoader(own);
        }
    }

    @VirtualTimeTest(schedules = 20)
    void tasks_run_on_other_members_if_one_member_lacks_their_classes() throws Exception {
        TestCluster cluster = Members.ofSlots(2, "a");
        startWithoutClasses(cluster, "b");

        assertThat(CALLS.on(cluster).map(NUMBERS, MissingClassesTest::work)).isEqualTo(NUMBERS);

        assertThat(Journal.entries()).hasSize(20).allMatch(entry -> entry.member().equals("a") && entry.attempt() == 1);
    }

    @VirtualTimeTest(schedules = 50)
    void if_every_member_lacks_a_class_the_call_fails_immediately_and_reports_the_class() {
        TestCluster cluster = TestCluster.of();
        startWithoutClasses(cluster, "a");
        startWithoutClasses(cluster, "b");

        assertThatThrownBy(() -> CALLS.on(cluster).map(NUMBERS, MissingClassesTest::work))
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("no member can run it")
                .hasMessageContaining(getClass().getName());
        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(1));
    }

    @VirtualTimeTest
    void the_error_identifies_a_class_rejected_by_the_deserialization_filter_of_a_member() {
        var server = TaskServer.withoutSecret(
                MemberProfile.ofSlots(1), getClass().getClassLoader(), ObjectInputFilter.Config.createFilter("!java.util.BitSet"));
        Engine engine = new ScriptedEngine(List.of("a"), (_, request) -> server.answer(request));

        assertThatThrownBy(() -> CALLS.on(engine).map(List.of(new BitSet()), BitSet::size))
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("a does not accept a class: the serialization filter rejects java.util.BitSet");
        server.close();
    }

    /** An element whose class cannot be loaded by member "b". */
    private record OnlyAtA(int number) implements Serializable {}

    private static void startWithoutOnlyAtA(TestCluster cluster) {
        Thread thread = Thread.currentThread();
        ClassLoader own = thread.getContextClassLoader();
        thread.setContextClassLoader(new ClassLoader("b", own) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.equals(OnlyAtA.class.getName())) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        });
        try {
            cluster.start("b");
        } finally {
            thread.setContextClassLoader(own);
        }
    }

    private static String workWithCleanUp(Object element) throws Exception {
        return Journal.record(() -> {
            try {
                Context.sleep(ofSeconds(1));
                return element.toString();
            } finally {
                Context.shielded().run(() -> Context.sleep(ofMillis(500)));
            }
        });
    }

    @VirtualTimeTest(schedules = 20)
    void a_task_never_runs_on_two_members_at_once_after_its_member_rejects_another_element() throws Exception {
        TestCluster cluster = Members.ofSlots(2, "a");
        startWithoutOnlyAtA(cluster);
        List<Object> elements = List.of(0, 1, 2, new OnlyAtA(3), new OnlyAtA(4), new OnlyAtA(5), new OnlyAtA(6));

        assertThat(CALLS.on(cluster).map(elements, MissingClassesTest::workWithCleanUp))
                .isEqualTo(elements.stream().map(Object::toString).toList());

        assertThat(Journal.maxAtOncePer(Journal.Entry::index)).allSatisfy((_, atOnce) -> assertThat(atOnce).isEqualTo(1));
        List<Journal.Entry> cancelled = Journal.entries().stream()
                .filter(entry -> entry.end().minus(entry.start()).compareTo(ofMillis(1_500)) < 0)
                .toList();
        assertThat(cancelled).allSatisfy(first -> assertThat(Journal.entries())
                .anyMatch(again -> again.index() == first.index() && again.attempt() == 2 && again.member().equals("a")));
    }

    @VirtualTimeTest
    void the_call_fails_within_12_seconds_if_one_member_hangs_and_the_other_lacks_the_classes() {
        TestCluster cluster = TestCluster.of("a");
        cluster.hang("a");
        startWithoutClasses(cluster, "b");

        assertThatThrownBy(() -> CALLS.on(cluster).map(NUMBERS, MissingClassesTest::work))
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("no member of the cluster has accepted tasks for 10 s; b does not have the class " + getClass().getName());
        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(12));
    }

    @VirtualTimeTest
    void a_member_receives_tasks_after_restarting_with_the_classes_that_it_lacked() throws Exception {
        TestCluster cluster = Members.ofSlots(1, "a");
        startWithoutClasses(cluster, "b");
        BackgroundThread.start(() -> {
            cluster.kill("b");
            Context.sleep(ofMillis(500));
            Members.start(cluster, "b");
        });

        CALLS.on(cluster).map(NUMBERS, MissingClassesTest::work);

        assertThat(Journal.entries()).anyMatch(entry -> entry.member().equals("b"));
        assertThat(VirtualTime.elapsed()).isLessThan(ofMillis(1_700));
    }
}
