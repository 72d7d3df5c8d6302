package dev.braid.test.cluster;

import static dev.braid.test.BraidAssertions.assertOutcomes;
import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.EngineException;
import dev.braid.Outcome;
import dev.braid.engine.MemberProfile;
import dev.braid.test.LogLines;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.InvalidClassException;
import java.io.Serializable;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests members on which the class of an element or result is missing or has a different version. Such a mismatch must not fail the whole
 * call if another member can run the task.
 */
@ExtendWith(Journal.class)
class EvolvedClassTest {

    /** A class that has a different {@code serialVersionUID} on members whose names start with "new". */
    public static final class Page implements Serializable {

        private static final long serialVersionUID = 1;
    }

    /** A class that no member can load. */
    private record Stranger() implements Serializable {}

    private static final class MemberLoader extends ClassLoader {

        MemberLoader(String name) {
            super(name, EvolvedClassTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.equals(Stranger.class.getName())) {
                throw new ClassNotFoundException(name);
            }
            if (!name.equals(Page.class.getName()) || !getName().startsWith("new")) {
                return super.loadClass(name, resolve);
            }
            Class<?> known = findLoadedClass(name);
            if (known != null) {
                return known;
            }
            byte[] file = ClassFile.of().build(ClassDesc.of(name), page -> page
                    .withFlags(ClassFile.ACC_PUBLIC)
                    .withInterfaceSymbols(ClassDesc.of(Serializable.class.getName()))
                    .withMethodBody(INIT_NAME, MTD_void, ClassFile.ACC_PUBLIC, code ->
                            code.aload(0).invokespecial(CD_Object, INIT_NAME, MTD_void).return_()));
            return defineClass(name, file, 0, file.length);
        }
    }

    private static TestCluster clusterOf(String... members) {
        TestCluster cluster = TestCluster.ofSlots(2);
        for (String member : members) {
            Members.withLoader(new MemberLoader(member), () -> cluster.start(member));
        }
        return cluster;
    }

    private static Object newPage(Integer number) throws Exception {
        Journal.work(ofMillis(200));
        return Thread.currentThread().getContextClassLoader().loadClass(Page.class.getName()).getConstructor().newInstance();
    }

    @VirtualTimeTest(schedules = 30)
    void a_task_with_an_unreadable_result_is_rerun_elsewhere_and_later_tasks_avoid_that_member() throws Exception {
        TestCluster cluster = clusterOf("old", "new");

        List<String> log = LogLines.record(
                () -> assertThat(CALLS.on(cluster).map(numbers(20), EvolvedClassTest::newPage)).hasSize(20).hasOnlyElementsOfType(Page.class));

        List<Journal.Entry> wasted = Journal.entries().stream().filter(entry -> entry.member().equals("new")).toList();
        assertThat(wasted).isNotEmpty().allMatch(entry -> entry.start().toMillis() <= 200);
        assertThat(Journal.entries()).filteredOn(entry -> entry.attempt() == 2).hasSameSizeAs(wasted);
        assertThat(log).singleElement().asString().contains("the member new returns results that cannot be read here", Page.class.getName());
    }

    @VirtualTimeTest(schedules = 10)
    void a_task_fails_after_three_members_have_returned_unreadable_results() {
        assertThatThrownBy(() -> CALLS.on(clusterOf("new-1", "new-2", "new-3", "new-4")).map(numbers(1), EvolvedClassTest::newPage))
                .isInstanceOf(EngineException.class)
                .hasMessageStartingWith("the result of calls/0 cannot be read here")
                .hasCauseInstanceOf(InvalidClassException.class);
        assertThat(Journal.entries()).hasSize(3);
        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(1));
    }

    @VirtualTimeTest
    void a_task_fails_immediately_if_the_only_tagged_member_cannot_deserialize_its_element() {
        TestCluster cluster = clusterOf("old");
        Members.withLoader(new MemberLoader("new"), () -> cluster.start("new", MemberProfile.ofSlots(1).withTag("gpu")));

        assertThatThrownBy(() -> CALLS.on(cluster).withTag("gpu").map(List.of(new Page()), _ -> 0))
                .hasMessageContaining("no member can run it: old does not have the tag gpu; new does not accept a class");
        assertThat(VirtualTime.elapsed()).isZero();
    }

    @VirtualTimeTest(schedules = 30)
    void a_member_that_cannot_deserialize_some_elements_still_runs_the_others() throws Exception {
        List<Object> elements = numbers(20).stream().map(number -> number % 2 == 0 ? new Page() : (Object) number).toList();

        List<String> members = CALLS.on(clusterOf("old", "new")).map(elements, _ -> Journal.work(ofMillis(200)));

        assertThat(numbers(10)).allSatisfy(number -> assertThat(members.get(2 * number)).isEqualTo("old"));
        assertThat(members).contains("new");
        assertThat(Journal.entries()).hasSize(20);
    }

    @VirtualTimeTest(schedules = 30)
    void an_element_that_no_member_can_deserialize_fails_only_its_own_task() throws Exception {
        List<Object> elements = new ArrayList<>(numbers(20));
        elements.set(5, new Stranger());

        List<Outcome<String>> outcomes = CALLS.on(clusterOf("a", "b")).outcomes(elements, _ -> Journal.work(ofMillis(200)));

        assertOutcomes(outcomes).succeeded(19).failedAt(5, EngineException.class);
        String lack = " does not have the class " + Stranger.class.getName();
        assertThat(((Outcome.Failure<?>) outcomes.get(5)).exception())
                .hasMessage("calls/5 was not run: no member can run it: a" + lack + "; b" + lack);
        assertThat(Journal.entries()).hasSize(19);
        assertThat(VirtualTime.elapsed()).isLessThan(ofMillis(1_500));
    }
}
