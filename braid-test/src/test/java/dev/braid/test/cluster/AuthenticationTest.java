package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.EngineException;
import dev.braid.engine.ClusterSecret;
import dev.braid.engine.Engine;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.TaskServer;
import dev.braid.test.LogLines;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests clusters that require a secret, including mismatched secrets, restarts, and replayed or altered messages. */
@ExtendWith(Journal.class)
class AuthenticationTest {

    private static final ClusterSecret SECRET = ClusterSecret.of("a".repeat(32).getBytes(UTF_8), "right.key");
    private static final ClusterSecret OTHER = ClusterSecret.of("b".repeat(32).getBytes(UTF_8), "wrong.key");
    private static final MemberProfile PROFILE = MemberProfile.ofSlots(2);
    private static final ClassLoader LOADER = AuthenticationTest.class.getClassLoader();

    /** An engine that records all messages and lets a test intercept requests. */
    private static final class RecordingEngine extends Engine {

        final Map<String, TaskServer> servers = new TreeMap<>();
        final List<byte[]> requests = new ArrayList<>();
        final List<byte[]> replies = new ArrayList<>();
        BiFunction<String, byte[], CompletionStage<byte[]>> interceptor;
        int interceptions;

        RecordingEngine(String... members) {
            super(SECRET);
            List.of(members).forEach(member -> start(member, SECRET));
        }

        void start(String member, ClusterSecret secret) {
            TaskServer old = servers.put(member, new TaskServer(PROFILE, LOADER, null, secret));
            if (old != null) {
                old.close();
            }
        }

        void intercept(int count, BiFunction<String, byte[], CompletionStage<byte[]>> responder) {
            interceptions = count;
            interceptor = responder;
        }

        void replayEverywhere() {
            List.copyOf(requests).forEach(request -> servers.values().forEach(server -> server.answer(request)));
        }

        @Override
        protected List<String> members() {
            return List.copyOf(servers.keySet());
        }

        @Override
        protected CompletionStage<byte[]> send(String member, byte[] request) {
            requests.add(request);
            return interceptions-- > 0
                    ? interceptor.apply(member, request)
                    : servers.get(member).answer(request).whenComplete((reply, _) -> replies.add(reply));
        }
    }

    private static void run(Engine engine, int tasks) throws Exception {
        CALLS.on(engine).forEach(numbers(tasks), _ -> Journal.work(ofSeconds(3)));
    }

    private static void assertEachRunsOnce(Engine engine, int tasks, BackgroundThread.Action meanwhile) throws Exception {
        BackgroundThread.startAfter(ofSeconds(1), meanwhile);
        run(engine, tasks);
        assertThat(Journal.entries()).hasSize(tasks);
    }

    private static void assertMismatch(Engine caller, String error, String logged) {
        List<String> log = LogLines.record(
                () -> assertThatThrownBy(() -> run(caller, 3)).isInstanceOf(EngineException.class).hasMessageContaining(error));

        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(1));
        assertThat(Journal.entries()).isEmpty();
        assertThat(log).filteredOn(line -> line.startsWith("rejected a request")).singleElement().asString().contains(logged);
    }

    @VirtualTimeTest
    void callers_with_the_secret_run_tasks_of_any_size() throws Exception {
        List<String> texts = List.of("", "x".repeat(1_000_000));

        assertThat(CALLS.on(TestCluster.ofSecret(SECRET, "a", "b").newCaller()).map(texts, String::strip)).isEqualTo(texts);
    }

    @VirtualTimeTest
    void a_caller_with_a_different_secret_is_rejected() {
        assertMismatch(
                TestCluster.ofSecret(SECRET, "a").newCaller(OTHER),
                "a rejected the cluster secret in wrong.key",
                "a different secret, and this member requires the cluster secret in right.key");
    }

    @VirtualTimeTest
    void a_caller_without_a_secret_is_rejected() {
        assertMismatch(TestCluster.ofSecret(SECRET, "a").newCaller(null), "a requires a cluster secret", "the caller has no secret");
    }

    @VirtualTimeTest
    void a_caller_with_a_secret_refuses_to_use_a_member_that_has_no_secret() {
        assertMismatch(TestCluster.of("a").newCaller(SECRET), "restart it with the cluster secret in right.key", "this member has none");
    }

    @VirtualTimeTest
    @SuppressWarnings("NullAway") // a secret that the application failed to find
    void a_null_secret_does_not_create_an_open_server() {
        assertThatThrownBy(() -> new TaskServer(PROFILE, LOADER, null, null)).hasMessageContaining("TaskServer.withoutSecret");
    }

    @VirtualTimeTest
    void a_restarted_server_keeps_its_secret() throws Exception {
        var engine = new RecordingEngine("a");
        engine.servers.replaceAll((_, server) -> server.restart(PROFILE, LOADER, null));

        run(engine, 1);

        assertThat(Journal.entries()).hasSize(1);
    }

    @VirtualTimeTest
    void a_call_succeeds_as_long_as_one_member_has_the_matching_secret() throws Exception {
        var engine = new RecordingEngine("c");
        engine.servers.put("a", TaskServer.withoutSecret(PROFILE, LOADER, null));
        engine.start("b", OTHER);

        assertEachRunsOnce(engine, 6, () -> {});
    }

    @VirtualTimeTest
    void calls_fail_after_a_member_restarts_with_a_different_secret_until_the_secret_is_restored() throws Exception {
        var engine = new RecordingEngine("a");
        run(engine, 1);

        engine.start("a", OTHER);
        assertThatThrownBy(() -> run(engine, 1)).hasMessageContaining("a rejected the cluster secret in right.key");

        engine.start("a", SECRET);
        Context.sleep(ofSeconds(1));
        run(engine, 1);
    }

    @VirtualTimeTest
    void a_member_logs_rejections_once_a_minute() throws Exception {
        TaskServer server = new RecordingEngine("a").servers.get("a");

        List<String> log = LogLines.record(() -> {
            for (int i = 0; i < 100; i++) {
                server.answer(new byte[i]);
                Context.sleep(ofSeconds(1));
            }
        });

        assertThat(log).hasSize(2).last().asString().contains("59 more");
    }

    @VirtualTimeTest
    void calls_survive_a_restart_of_the_only_member() throws Exception {
        var engine = new RecordingEngine("a");
        BackgroundThread.startAfter(ofSeconds(1), () -> engine.start("a", SECRET));

        run(engine, 2);
        engine.start("a", SECRET);
        run(engine, 2);

        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(9));
    }

    @VirtualTimeTest
    void replaying_requests_to_all_members_does_not_restart_running_tasks() throws Exception {
        var engine = new RecordingEngine("a", "b", "c");

        assertEachRunsOnce(engine, 12, engine::replayEverywhere);
    }

    @VirtualTimeTest
    void replaying_a_finished_call_starts_no_tasks_even_after_session_expiry_or_a_restart() throws Exception {
        var engine = new RecordingEngine("a", "b");
        run(engine, 4);
        Journal.clear();

        engine.replayEverywhere();
        Context.sleep(ofMinutes(11));
        engine.replayEverywhere();
        engine.start("a", SECRET);
        engine.replayEverywhere();

        assertEachRunsOnce(engine, 4, engine::replayEverywhere);
    }

    @VirtualTimeTest
    void a_forged_rejection_does_not_fail_any_task() throws Exception {
        var engine = new RecordingEngine("a");

        assertEachRunsOnce(engine, 8, () -> engine.intercept(1, (member, _) -> engine.servers.get(member).answer(new byte[0])));
    }

    @VirtualTimeTest
    void repeated_forged_rejections_do_not_restart_any_task() throws Exception {
        var engine = new RecordingEngine("a", "b");

        assertEachRunsOnce(engine, 4, () -> engine.intercept(30, (member, _) -> engine.servers.get(member).answer(new byte[0])));
    }

    @VirtualTimeTest
    void replayed_challenges_and_responses_do_not_restart_any_task() throws Exception {
        var engine = new RecordingEngine("a", "b");

        assertEachRunsOnce(engine, 4, () -> {
            var old = new ArrayList<>(engine.replies);
            engine.intercept(old.size(), (_, _) -> completedFuture(old.removeFirst()));
        });
    }

    @VirtualTimeTest
    void requests_delivered_to_the_wrong_member_do_not_restart_any_task() throws Exception {
        var engine = new RecordingEngine("a", "b");

        assertEachRunsOnce(engine, 4, () -> engine.intercept(20, (_, request) -> engine.servers.get("a").answer(request)));
    }

    @VirtualTimeTest
    void a_member_may_change_its_name() throws Exception {
        var engine = new RecordingEngine("a");
        run(engine, 1);
        Context.sleep(ofMillis(200));

        engine.servers.put("b", engine.servers.remove("a"));
        run(engine, 1);

        assertThat(Journal.entries()).hasSize(2);
    }
}
