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
import dev.braid.test.LogLines;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests engines that violate their contract or behave in unusual ways. */
class BrokenEngineTest {

    private static final List<Integer> NUMBERS = numbers(9);

    /** The ways in which the engine violates its contract. */
    enum Fault {
        MEMBERS_THROWS,
        MEMBERS_IS_NULL,
        SEND_THROWS,
        SEND_IS_NULL
    }

    /** An engine with an injectable fault. Its only member responds on the calling thread. */
    private static final class BreakingEngine extends Engine {

        private final TaskServer server = TaskServer.withoutSecret(MemberProfile.ofSlots(4), BrokenEngineTest.class.getClassLoader(), null);
        private volatile Fault fault;

        private BreakingEngine(Fault fault) {
            this.fault = fault;
        }

        @Override
        protected List<String> members() {
            if (fault == Fault.MEMBERS_THROWS) {
                throw new NoClassDefFoundError("gone");
            }
            return fault == Fault.MEMBERS_IS_NULL ? null : List.of("a");
        }

        @Override
        protected CompletionStage<byte[]> send(String member, byte[] request) {
            if (fault == Fault.SEND_THROWS) {
                throw new NoClassDefFoundError("gone");
            }
            return fault == Fault.SEND_IS_NULL ? null : server.answer(request);
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_broken_engine_fails_the_call_and_the_exception_includes_the_engine_error(Fault fault) throws Exception {
        VirtualTime.run(() -> {
            assertThatThrownBy(() -> CALLS.on(new BreakingEngine(fault)).map(NUMBERS, number -> number))
                    .isInstanceOf(EngineException.class)
                    .hasMessageContaining("the last error was java.lang.N");
            assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(12));
        });
    }

    private static Integer work(Integer number) throws InterruptedException {
        Context.sleep(ofMillis(400));
        return number;
    }

    @ParameterizedTest
    @EnumSource
    void tasks_complete_after_a_temporary_engine_fault(Fault fault) throws Exception {
        VirtualTime.run(() -> {
            var engine = new BreakingEngine(null);
            BackgroundThread.start(() -> {
                Context.sleep(ofMillis(250));
                engine.fault = fault;
                Context.sleep(ofSeconds(1));
                engine.fault = null;
            });

            assertThat(CALLS.on(engine).map(NUMBERS, BrokenEngineTest::work)).isEqualTo(NUMBERS);
        });
    }

    @VirtualTimeTest
    void a_member_is_contacted_again_after_a_lost_request_even_if_all_calls_are_short() throws Exception {
        Map<String, TaskServer> servers = Map.of("a", RepeatingEngine.server(), "b", RepeatingEngine.server());
        Engine engine = new ScriptedEngine(List.of("a", "b"), (member, request) -> {
            boolean isLost = member.equals("b") && VirtualTime.elapsed().isZero();
            return isLost ? CompletableFuture.failedFuture(new IllegalStateException("reset")) : servers.get(member).answer(request);
        });
        List<Duration> times = new ArrayList<>();

        for (int i = 0; i < 50; i++) {
            Duration start = VirtualTime.elapsed();
            CALLS.on(engine).forEach(numbers(8), _ -> Context.sleep(ofMillis(20)));
            times.add(VirtualTime.elapsed().minus(start));
        }

        assertThat(times.getFirst()).isGreaterThanOrEqualTo(ofMillis(40));
        assertThat(times.getLast()).as("the duration of the last call, which must use both members").isLessThan(ofMillis(40));
    }

    /** An engine with one normal member and one member that uses a different protocol version. */
    private static final class MixedEngine extends Engine {

        private final TaskServer server = TaskServer.withoutSecret(MemberProfile.ofSlots(4), BrokenEngineTest.class.getClassLoader(), null);
        private int requestsToOther;

        @Override
        protected List<String> members() {
            return List.of("a", "other");
        }

        @Override
        protected CompletionStage<byte[]> send(String member, byte[] request) {
            if (member.equals("a")) {
                return server.answer(request);
            }
            requestsToOther++;
            return CompletableFuture.completedFuture(new byte[] {99});
        }
    }

    @VirtualTimeTest
    void a_member_with_a_different_protocol_version_is_logged_once_and_rarely_contacted() throws Exception {
        var engine = new MixedEngine();

        List<String> lines = LogLines.record(() -> CALLS.on(engine).map(numbers(40), BrokenEngineTest::work));

        assertThat(lines).singleElement().asString().startsWith("skipping the member other: it speaks version 99");
        assertThat(VirtualTime.elapsed()).isGreaterThanOrEqualTo(ofSeconds(4));
        assertThat(engine.requestsToOther).isLessThanOrEqualTo(10);
    }

    @VirtualTimeTest
    void the_call_fails_immediately_and_explains_why_if_the_engine_reports_every_member_as_unusable() throws Exception {
        var server = TaskServer.withoutSecret(MemberProfile.ofSlots(4), BrokenEngineTest.class.getClassLoader(), null);
        Engine engine = new ScriptedEngine(List.of("a", "b"), (member, request) -> {
            boolean isRepaired = member.equals("a") && !VirtualTime.elapsed().isZero();
            return isRepaired ? server.answer(request) : CompletableFuture.failedFuture(new EngineException("does not have Braid"));
        });

        assertThatThrownBy(() -> CALLS.on(engine).map(numbers(1), number -> number))
                .isInstanceOf(EngineException.class)
                .hasMessage("calls/0 was not run: no member can run it: a does not have Braid; b does not have Braid");
        assertThat(VirtualTime.elapsed()).isZero();
        Context.sleep(ofSeconds(1));
        assertThat(CALLS.on(engine).map(numbers(1), number -> number)).as("results after the member becomes usable").containsExactly(0);
    }

    /**
     * An engine with two members. Once {@link #repeatNext} is set, the engine handles the next response from "a" by resending the request
     * on another thread and waiting for that thread.
     */
    private static final class RepeatingEngine extends Engine {

        private final Map<String, TaskServer> servers = Map.of("a", server(), "b", server());
        private volatile boolean repeatNext;

        private static TaskServer server() {
            return TaskServer.withoutSecret(MemberProfile.ofSlots(4), BrokenEngineTest.class.getClassLoader(), null);
        }

        @Override
        protected List<String> members() {
            return List.of("a", "b");
        }

        @Override
        protected CompletionStage<byte[]> send(String member, byte[] request) {
            TaskServer server = servers.get(member);
            return server.answer(request).thenApply(response -> {
                if (repeatNext && member.equals("a")) {
                    repeatNext = false;
                    join(BackgroundThread.start(() -> server.answer(request)));
                }
                return response;
            });
        }

        private static void join(Thread thread) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }

    @VirtualTimeTest
    void a_member_holds_no_lock_while_it_passes_a_response_to_the_engine() throws Exception {
        var engine = new RepeatingEngine();
        Thread draining = BackgroundThread.startAfter(ofMillis(40), () -> {
            engine.repeatNext = true;
            engine.servers.get("a").drain(ofSeconds(5)); // a draining member hands back newly arriving tasks
        });
        Stream<Integer> slowly = NUMBERS.stream().peek(_ -> RepeatingEngine.join(BackgroundThread.startAfter(ofMillis(15), () -> {})));

        assertThat(CALLS.on(engine).map(slowly, BrokenEngineTest::work)).isEqualTo(NUMBERS);
        draining.join();
    }
}
