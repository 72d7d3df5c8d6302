package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.engine.Engine;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.RemoteFanOut;
import dev.braid.engine.TaskServer;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.InVirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Rate limits apply to the actual start times of tasks on members. Enforcing the limits wastes no tokens. */
@ExtendWith(Journal.class)
class ClusterRateTest {

    private static final List<String> MEMBERS = List.of("m0", "m1", "m2");

    enum Needs {
        SLOT, RESOURCE, SHARED_LIMIT, OWNER, PERMITS, HEDGE;

        RemoteFanOut of(FanOut policy, TestCluster cluster) {
            return switch (this) {
                case SLOT -> policy.on(cluster);
                case RESOURCE -> policy.on(cluster).withResource("gpu", 1);
                case SHARED_LIMIT -> policy.on(cluster).withSharedLimit("partner", 48);
                case OWNER -> policy.on(cluster).withAffinity(number -> number);
                case PERMITS -> policy.withPermits(Permits.of(1_000)).on(cluster);
                case HEDGE -> policy.withHedge(ofSeconds(5)).on(cluster);
            };
        }
    }

    /** Different rate limits, each of which allows 10 attempts per second. */
    enum Pace {
        WINDOW, BUCKET, WEIGHTED, WITH_QUOTA;

        FanOut policy() {
            return switch (this) {
                case WINDOW -> CALLS.withRate(Rate.slidingWindow(10, ofSeconds(1)));
                case BUCKET -> CALLS.withRate(Rate.of(10, ofSeconds(1)));
                case WEIGHTED -> CALLS.withRate(Rate.slidingWindow(10_000, ofSeconds(1)).weighing(_ -> 1_000));
                case WITH_QUOTA -> CALLS.withRate(Rate.of(10, ofSeconds(1)), Rate.slidingWindow(5_000, ofHours(1)));
            };
        }
    }

    static Stream<Arguments> policies() {
        return Stream.of(Needs.values()).flatMap(needs -> Stream.of(Pace.values()).map(pace -> Arguments.of(needs, pace)));
    }

    private static TestCluster cluster() {
        return Members.numbered(3, MemberProfile.ofSlots(16).withResource("gpu", 16));
    }

    private static TestCluster clusterThatHangs() {
        TestCluster cluster = cluster();
        BackgroundThread.startAfter(ofMillis(1_550), () -> MEMBERS.forEach(cluster::hang));
        BackgroundThread.startAfter(ofSeconds(6), () -> MEMBERS.forEach(cluster::resume));
        return cluster;
    }

    private static long maxStartsIn(Duration period) {
        List<Duration> starts = Journal.entries().stream().map(Journal.Entry::start).toList();
        int maxStarts = 0;
        for (int first = 0, last = 0; last < starts.size(); last++) {
            while (starts.get(last).minus(starts.get(first)).compareTo(period) >= 0) {
                first++;
            }
            maxStarts = Math.max(maxStarts, last - first + 1);
        }
        return maxStarts;
    }

    /** Returns the peak number of starts in any 980 ms, which is one second minus the 20 ms allowed for network jitter. */
    private static long maxStartsPerSecond() {
        return maxStartsIn(ofMillis(980));
    }

    /** Simulates a call to a service that stalls from 2 s to 15 s. */
    private static void callStallingService(Integer number) throws Exception {
        long now = VirtualTime.elapsed().toMillis();
        Journal.work(ofMillis(now >= 2_000 && now < 15_000 ? 15_000 - now : 20));
    }

    private static void occupyAll(Needs needs, TestCluster cluster, Duration time) throws InterruptedException {
        BackgroundThread.start(() -> needs.of(CALLS, cluster.newCaller()).forEach(numbers(48), _ -> Context.sleep(time)));
        Context.sleep(ofMillis(100));
    }

    @ParameterizedTest
    @MethodSource("policies")
    @InVirtualTime
    void the_rate_limit_prevents_a_burst_after_a_stall(Needs needs, Pace pace) throws Exception {
        needs.of(pace.policy(), cluster()).forEach(numbers(150), ClusterRateTest::callStallingService);

        assertThat(maxStartsPerSecond()).isEqualTo(10);
        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(27));
    }

    @ParameterizedTest
    @EnumSource
    @InVirtualTime
    void starts_on_members_follow_a_rate_limit_that_is_raised_and_then_lowered(Needs needs) throws Exception {
        Rate rate = Rate.slidingWindow(10, ofSeconds(1));
        BackgroundThread.startAfter(ofMillis(1_500), () -> rate.resize(30));
        BackgroundThread.startAfter(ofMillis(3_700), () -> rate.resize(5));

        needs.of(CALLS.withRate(rate), cluster()).forEach(numbers(120), _ -> Journal.work(ofMillis(20)));

        assertThat(maxStartsPerSecond()).isEqualTo(30);
        assertThat(Journal.entries()).filteredOn(entry -> entry.start().toSeconds() == 5).hasSize(5);
    }

    @ParameterizedTest
    @MethodSource("policies")
    @InVirtualTime
    void the_rate_limit_applies_to_reruns_after_a_member_crashes(Needs needs, Pace pace) throws Exception {
        TestCluster cluster = cluster();
        BackgroundThread.startAfter(ofMillis(3_550), () -> cluster.kill("m0"));

        needs.of(pace.policy(), cluster).forEach(numbers(60), _ -> Journal.work(ofSeconds(3)));

        assertThat(Journal.entries()).hasSizeGreaterThan(60);
        assertThat(maxStartsPerSecond()).isEqualTo(10);
    }

    @ParameterizedTest
    @EnumSource
    @InVirtualTime
    void the_rate_limit_of_a_local_task_applies_to_reruns_of_its_nested_remote_task(Pace pace) throws Exception {
        TestCluster cluster = cluster();
        BackgroundThread.startAfter(ofMillis(3_550), () -> cluster.kill("m0"));

        pace.policy().withTaskTimeout(ofMinutes(1))
                .forEach(numbers(60), number -> CALLS.on(cluster).forEach(List.of(number), _ -> Journal.work(ofSeconds(3))));

        assertThat(Journal.entries()).hasSizeGreaterThan(60);
        assertThat(maxStartsPerSecond()).isEqualTo(10);
    }

    @ParameterizedTest
    @CsvSource({"RESOURCE, WINDOW", "RESOURCE, BUCKET", "SHARED_LIMIT, WINDOW", "SHARED_LIMIT, BUCKET"})
    @InVirtualTime
    void the_rate_limit_prevents_a_burst_after_waiting_for_another_caller(Needs needs, Pace pace) throws Exception {
        TestCluster cluster = cluster();
        occupyAll(needs, cluster, ofSeconds(10));

        needs.of(pace.policy(), cluster).forEach(numbers(100), _ -> Journal.work(ofMillis(20)));

        assertThat(maxStartsPerSecond()).isEqualTo(10);
        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(21));
    }

    @ParameterizedTest
    @MethodSource("policies")
    @InVirtualTime
    void the_rate_limit_prevents_a_burst_when_hung_members_resume(Needs needs, Pace pace) throws Exception {
        needs.of(pace.policy(), clusterThatHangs()).forEach(numbers(100), _ -> Journal.work(ofMillis(20)));

        assertThat(Journal.entries()).hasSize(100);
        assertThat(maxStartsPerSecond()).isEqualTo(10);
        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(15));
    }

    @ParameterizedTest
    @EnumSource
    @InVirtualTime
    void the_rate_limit_of_local_tasks_prevents_a_burst_of_nested_remote_tasks_when_hung_members_resume(Pace pace) throws Exception {
        TestCluster cluster = clusterThatHangs();

        pace.policy().forEach(numbers(100), number -> CALLS.on(cluster).forEach(List.of(number), _ -> Journal.work(ofMillis(20))));

        assertThat(maxStartsPerSecond()).isEqualTo(10);
    }

    @VirtualTimeTest(schedules = 5)
    void tasks_still_start_if_the_network_stays_slow() throws Exception {
        var server = TaskServer.withoutSecret(MemberProfile.ofSlots(64), getClass().getClassLoader(), null);
        Engine congested = new Engine() {
            @Override
            protected List<String> members() {
                return List.of("a");
            }

            @Override
            protected CompletionStage<byte[]> send(String member, byte[] request) {
                var arrival = new CompletableFuture<byte[]>();
                BackgroundThread.startAfter(ofMillis(VirtualTime.elapsed().toSeconds() < 1 ? 0 : 700), () -> arrival.complete(request));
                return arrival.thenCompose(server::answer);
            }
        };

        Pace.BUCKET.policy().withTimeout(ofMinutes(1)).on(congested).forEach(numbers(200), _ -> {});

        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(25));
        Context.sleep(ofSeconds(5));
    }

    @ParameterizedTest
    @EnumSource(names = {"RESOURCE", "SHARED_LIMIT"})
    @InVirtualTime
    void a_queued_task_is_charged_to_a_quota_only_once_and_at_its_actual_start_time(Needs needs) throws Exception {
        TestCluster cluster = cluster();
        occupyAll(needs, cluster, ofSeconds(10));

        needs.of(CALLS.withRate(Rate.slidingWindow(100, ofMinutes(1))), cluster).forEach(numbers(200), _ -> Journal.work(ofMillis(20)));

        assertThat(maxStartsIn(ofMinutes(1))).isEqualTo(100);
        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(71));
    }

    @VirtualTimeTest(schedules = 5)
    void a_queued_task_obeys_a_paused_rate_limit_and_frees_its_resources_meanwhile() throws Exception {
        TestCluster cluster = cluster();
        Rate rate = Rate.slidingWindow(100, ofHours(1));
        occupyAll(Needs.RESOURCE, cluster, ofSeconds(5));
        Thread paused = BackgroundThread.start(
                () -> Needs.RESOURCE.of(CALLS.withRate(rate), cluster).forEach(numbers(48), _ -> Journal.work(ofMillis(20))));
        Context.sleep(ofSeconds(1));
        rate.pause(ofMinutes(1));
        Context.sleep(ofSeconds(4));

        CALLS.on(cluster).withResource("gpu", 16).forEach(numbers(3), _ -> {});

        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(7));
        paused.join();
        assertThat(Journal.entries().getFirst().start()).isGreaterThan(ofSeconds(61));
    }

    @VirtualTimeTest(schedules = 5)
    void tasks_make_progress_while_other_runs_saturate_both_the_rate_limit_and_the_resource() throws Exception {
        TestCluster cluster = Members.numbered(1, MemberProfile.ofSlots(4).withResource("gpu", 1));
        FanOut paced = Pace.BUCKET.policy();
        Thread local = BackgroundThread.start(() -> paced.withLimitPer(_ -> 0, 4).forEach(numbers(300), _ -> {}));
        Thread other = BackgroundThread.start(
                () -> Needs.RESOURCE.of(CALLS, cluster.newCaller()).forEach(numbers(40), _ -> Context.sleep(ofMillis(730))));

        Needs.RESOURCE.of(paced, cluster).forEach(numbers(10), _ -> {});

        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(10));
        local.join();
        other.join();
    }

    @ParameterizedTest
    @EnumSource(names = {"RESOURCE", "SHARED_LIMIT"})
    @InVirtualTime
    void P9_the_deadline_aborts_a_wait_for_new_tokens_and_releases_the_reservations(Needs needs) throws Exception {
        TestCluster cluster = cluster();
        occupyAll(needs, cluster, ofSeconds(10));
        RemoteFanOut policy = needs.of(Pace.WINDOW.policy().withTimeout(ofMillis(10_400)), cluster);

        assertThatThrownBy(() -> policy.forEach(numbers(100), _ -> {})).isInstanceOf(DeadlineExceededException.class);
        needs.of(CALLS, cluster).forEach(numbers(48), _ -> Context.sleep(ofSeconds(1)));

        assertThat(VirtualTime.elapsed()).isBetween(ofMillis(11_500), ofMillis(11_600));
    }

    @VirtualTimeTest
    void short_rate_limited_tasks_are_still_sent_ahead_to_hide_network_latency() throws Exception {
        CALLS.withRate(Rate.of(1_000, ofSeconds(1))).on(new LossyEngine(1, 0)).forEach(numbers(1_000), _ -> {});

        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(4)); // sending one task per slot per round trip would take 10 s
        Context.sleep(ofSeconds(1));
    }

    @VirtualTimeTest
    void tasks_are_sent_ahead_once_their_rate_limit_is_raised_too_high_to_need_tracking() throws Exception {
        Rate rate = Rate.slidingWindow(1, ofSeconds(1));
        BackgroundThread.startAfter(ofMillis(2_500), () -> rate.resize(1_000_000));

        CALLS.withRate(rate).on(new LossyEngine(1, 0)).forEach(numbers(1_000), _ -> {});

        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(6)); // sending one task per slot per round trip would take 10 s
        Context.sleep(ofSeconds(1));
    }

    @VirtualTimeTest(schedules = 5)
    void each_task_consumes_only_one_token_of_a_daily_bucket_even_if_tasks_start_out_of_order() throws Exception {
        TestCluster cluster = Members.numbered(3, MemberProfile.ofSlots(8).withResource("gpu", 1));
        RemoteFanOut policy = Needs.RESOURCE.of(CALLS.withRate(Rate.of(100, ofHours(24)).burst(100)), cluster);

        CALLS.forEach(numbers(20), _ -> policy.forEach(numbers(5), _ -> Journal.work(ofMillis(100))));

        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(5));
    }

    /** The local task may have taken its token for other work, so a rerun of its remote task must not wait for the quota to refill. */
    @ParameterizedTest
    @CsvSource({"PT1M, PT1S", "PT1H, PT0S"})
    @InVirtualTime
    void a_rerun_ignores_the_enclosing_rate_limit_if_the_limit_is_hourly_or_the_local_task_did_other_work_first(
            Duration period, Duration before) throws Exception {
        TestCluster cluster = cluster();
        BackgroundThread.startAfter(ofSeconds(2), () -> cluster.kill("m0"));

        CALLS.withRate(Rate.slidingWindow(10, period)).forEach(numbers(10), number -> {
            Context.sleep(before);
            CALLS.on(cluster).forEach(List.of(number), _ -> Journal.work(ofSeconds(3)));
        });

        assertThat(VirtualTime.elapsed()).isBetween(ofSeconds(5), ofSeconds(6));
    }

    @ParameterizedTest
    @EnumSource(names = {"SLOT", "RESOURCE", "SHARED_LIMIT"})
    @InVirtualTime
    void the_rate_limit_of_local_tasks_prevents_a_burst_of_nested_remote_tasks_when_a_member_joins(Needs needs) throws Exception {
        TestCluster cluster = TestCluster.of();
        BackgroundThread.startAfter(ofSeconds(5), () -> Members.start(cluster, "a", MemberProfile.ofSlots(16).withResource("gpu", 16)));

        Pace.BUCKET.policy()
                .forEach(numbers(40), number -> needs.of(CALLS, cluster).forEach(List.of(number), _ -> Journal.work(ofMillis(5))));

        assertThat(maxStartsPerSecond()).isEqualTo(10);
    }

    @VirtualTimeTest
    void reruns_obey_the_lower_of_two_rate_limits_even_if_the_other_is_very_high() throws Exception {
        TestCluster cluster = cluster();
        BackgroundThread.startAfter(ofMillis(3_550), () -> cluster.kill("m0"));

        CALLS.withRate(Rate.of(1_000_000, ofSeconds(1)), Rate.of(1_000_000, ofSeconds(1)).burst(100_000).weighing(_ -> 100_000))
                .on(cluster).forEach(numbers(60), _ -> Journal.work(ofSeconds(3)));

        assertThat(maxStartsPerSecond()).isEqualTo(10);
    }
}
