package dev.braid.examples.race;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.braid.CancelledException;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.TaskTimeoutException;
import dev.braid.examples.StoppedClock;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests races against a server that holds each request until the test responds, so that the test decides which racer wins. */
class RacesTest {

    private final RacerOutcomes outcomes = new RacerOutcomes();
    private RaceServer server;
    private HttpClient client;
    private Races races;

    @BeforeEach
    void start() throws Exception {
        server = RaceServer.start();
        client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        races = new Races(client, FanOut.unlimited().withName("race").withObserver(outcomes));
    }

    @AfterEach
    void no_calls_or_connections_are_left_open() throws Exception {
        client.close(); // waits for running calls
        server.close();
    }

    private URI uri(String target) {
        return server.uri(target);
    }

    @Test
    void the_first_response_wins_and_the_losing_connection_is_closed() throws Exception {
        var race = BackgroundRace.start(() -> races.twoCalls(uri("/a"), uri("/b")));
        HeldRequest a = server.next("/a");
        HeldRequest b = server.next("/b");

        b.respond("b is first");

        assertThat(race.result()).isEqualTo("b is first");
        a.awaitAbandoned();
    }

    @Test
    void a_racer_loses_if_its_connection_is_refused() throws Exception {
        try (var refusing = new RefusingPort()) {
            var race = BackgroundRace.start(() -> races.mirrors(Map.of("refusing", refusing.uri(), "well", uri("/"))));

            HeldRequest well = server.next("/");
            assertThat(outcomes.next()).isInstanceOf(Outcome.Failure.class);

            well.respond("hello");

            assertThat(race.result()).isEqualTo(entry("well", "hello"));
        }
    }

    @Test
    void P2_if_all_mirrors_fail_the_exception_identifies_each_mirror() throws Exception {
        try (var refusing = new RefusingPort()) {
            var race = BackgroundRace.start(() -> races.mirrors(Map.of("refusing", refusing.uri(), "ill", uri("/"))));

            server.next("/").respond(503, "come back later");

            assertThat(race.failures())
                    .anySatisfy(refused -> assertThat(refused)
                            .isInstanceOf(ConnectException.class)
                            .hasMessage(refusing.uri() + " cannot be connected to"))
                    .anySatisfy(ill -> assertThat(ill).isInstanceOf(StatusException.class).hasMessage(uri("/") + " answered 503"));
        }
    }

    @Test
    void a_racer_that_times_out_loses_while_the_other_racer_continues() throws Exception {
        var clock = new StoppedClock();
        var race = BackgroundRace.start(clock, () -> races.withOwnTimeout(uri("/patient"), uri("/hasty")));
        HeldRequest patient = server.next("/patient");
        HeldRequest hasty = server.next("/hasty");

        clock.advance(ofSeconds(1));

        hasty.awaitAbandoned();
        assertThat(patient.isHeld()).isTrue();
        patient.respond("at last");
        assertThat(race.result()).isEqualTo("at last");
    }

    @Test
    void both_failures_are_reported_if_one_racer_times_out_and_the_other_fails() throws Exception {
        var clock = new StoppedClock();
        var race = BackgroundRace.start(clock, () -> races.withOwnTimeout(uri("/patient"), uri("/hasty")));
        HeldRequest patient = server.next("/patient");
        HeldRequest hasty = server.next("/hasty");

        clock.advance(ofSeconds(1));
        hasty.awaitAbandoned();
        patient.respond(500, "");

        assertThat(race.failures())
                .anySatisfy(late -> assertThat(late).isInstanceOf(TaskTimeoutException.class))
                .anySatisfy(ill -> assertThat(ill).hasMessage(uri("/patient") + " answered 500"));
    }

    @Test
    void a_response_rejected_as_empty_does_not_win() throws Exception {
        var race = BackgroundRace.start(() -> races.nonEmpty(uri("/empty"), uri("/full")));
        HeldRequest empty = server.next("/empty");
        HeldRequest full = server.next("/full");

        empty.respond("");
        assertThat(outcomes.next()).isInstanceOf(Outcome.Failure.class);
        full.respond("here it is");

        assertThat(race.result()).isEqualTo("here it is");
    }

    @Test
    void every_rejected_response_is_reported_if_no_racer_wins() throws Exception {
        var race = BackgroundRace.start(() -> races.nonEmpty(uri("/empty"), uri("/ill")));

        server.next("/empty").respond("");
        server.next("/ill").respond(404, "there would be something here");

        assertThat(race.failures())
                .extracting(Throwable::getMessage)
                .contains(uri("/empty") + " has no content", uri("/ill") + " answered 404");
    }

    @Test
    void a_hedge_starts_after_three_seconds_and_the_losing_connection_is_closed() throws Exception {
        var clock = new StoppedClock();
        var race = BackgroundRace.start(clock, () -> races.hedged(uri("/slow")));
        HeldRequest first = server.next("/slow");

        clock.advance(ofSeconds(3).minusNanos(1));
        assertThat(clock.waiting()).containsExactly(ofNanos(1));
        clock.advance(ofNanos(1));
        HeldRequest second = server.next("/slow");
        assertThat(first.isHeld()).isTrue();
        second.respond("the second");

        assertThat(race.result()).isEqualTo("the second");
        first.awaitAbandoned();
    }

    @Test
    void P1_a_loser_releases_its_resource_before_the_race_returns() throws Exception {
        var clock = new StoppedClock();
        var race = BackgroundRace.start(clock, () -> races.leased(uri("/a/"), uri("/b/")));
        server.next("/a/open").respond("1");
        server.next("/b/open").respond("2");
        HeldRequest loser = server.next("/b/use?id=2");

        server.next("/a/use?id=1").respond("used");
        server.next("/a/release?id=1").respond("released");

        loser.awaitAbandoned();
        HeldRequest release = server.next("/b/release?id=2");
        clock.advance(ofSeconds(2)); // long enough for Braid to interrupt an unshielded task again
        completeAnotherCall();
        assertThat(release.isHeld()).isTrue();
        assertThat(race.isDone()).isFalse();
        release.respond("released");
        assertThat(race.result()).isEqualTo("used");
    }

    /** Completes an unrelated call, to give the server time to notice any connection that was closed by mistake. */
    private void completeAnotherCall() throws Exception {
        var other = BackgroundRace.start(() -> races.mirrors(Map.of("other", uri("/other"))));
        server.next("/other").respond("");
        other.result();
    }

    @Test
    void P1_a_racer_that_loses_while_opening_a_resource_still_releases_it() throws Exception {
        var race = BackgroundRace.start(() -> races.leased(uri("/a/"), uri("/b/")));
        HeldRequest opening = server.next("/b/open");

        server.next("/a/open").respond("1");
        server.next("/a/use?id=1").respond("used");
        server.next("/a/release?id=1").respond("released");

        opening.respond("2"); // the loser is still waiting for this response
        server.next("/b/release?id=2").respond("released");
        assertThat(race.result()).isEqualTo("used");
    }

    @Test
    void P7_a_quorum_returns_the_first_five_successful_responses_in_completion_order() throws Exception {
        List<URI> uris = IntStream.range(0, 10).mapToObj(i -> uri("/" + i)).toList();
        var race = BackgroundRace.start(() -> races.firstResponses(uris, 5));
        List<HeldRequest> held = new ArrayList<>();
        for (URI uri : uris) {
            held.add(server.next(uri.getPath()));
        }

        int[] good = {7, 0, 9, 4, 3};
        int[] bad = {8, 1, 5, 2};
        String letters = "braid";
        for (int i = 0; i < bad.length; i++) {
            held.get(good[i]).respond(letters.substring(i, i + 1));
            // Wait until the race has counted this response before sending the next one.
            assertThat(outcomes.next()).isInstanceOf(Outcome.Success.class);
            held.get(bad[i]).respond(500, "x");
            assertThat(outcomes.next()).isInstanceOf(Outcome.Failure.class);
        }
        held.get(good[4]).respond("d");

        assertThat(race.result()).isEqualTo("braid");
        held.get(6).awaitAbandoned();
    }

    @Test
    void P6_a_cpu_bound_loser_stops_when_its_context_is_cancelled() throws Exception {
        var begun = new CountDownLatch(1);
        var ended = new AtomicReference<CancelledException>();
        var race = BackgroundRace.start(() -> races.againstComputation(uri("/wait"),
                () -> {
                    begun.countDown();
                    try {
                        return Burner.burn();
                    } catch (CancelledException e) {
                        ended.set(e);
                        throw e;
                    }
                },
                uri("/load"),
                ofMillis(1)));
        HeldRequest wait = server.next("/wait");
        begun.await();
        List<Double> loads = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            loads.add(loadIn(server.next("/load"), 202));
        }
        assertThat(ended).hasNullValue();

        wait.respond("stop");
        loads.add(loadIn(server.next("/load"), 202));
        loads.add(loadIn(server.next("/load"), 200));

        assertThat(race.result()).isEqualTo("stop");
        assertThat(ended.get()).as("the exception that stopped the CPU-bound task").isNotNull();
        assertThat(loads).allSatisfy(load -> assertThat(load).isBetween(0.0, 1.0));
    }

    private static double loadIn(HeldRequest report, int status) {
        report.respond(status, "");
        return Double.parseDouble(report.body());
    }

    @Test
    void an_inner_race_loses_the_outer_race_if_all_its_racers_fail() throws Exception {
        var race = BackgroundRace.start(() -> races.nested(groups()));
        HeldRequest loser = server.next("/b1");

        server.next("/a1").respond(500, "");
        server.next("/a2").respond(500, "");
        server.next("/b2").respond("b2");

        assertThat(race.result()).isEqualTo("b2");
        loser.awaitAbandoned();
    }

    @Test
    void P2_every_failure_is_reported_if_all_inner_races_fail() throws Exception {
        var race = BackgroundRace.start(() -> races.nested(groups()));

        for (String target : List.of("/a1", "/a2", "/b1", "/b2")) {
            server.next(target).respond(500, "");
        }

        assertThat(race.failures())
                .filteredOn(StatusException.class::isInstance)
                .extracting(Throwable::getMessage)
                .containsExactlyInAnyOrder(
                        uri("/a1") + " answered 500",
                        uri("/a2") + " answered 500",
                        uri("/b1") + " answered 500",
                        uri("/b2") + " answered 500");
    }

    private List<List<URI>> groups() {
        return List.of(List.of(uri("/a1"), uri("/a2")), List.of(uri("/b1"), uri("/b2")));
    }

    /** Collects the racers' outcomes in completion order. */
    private static final class RacerOutcomes implements Observer {

        private final BlockingQueue<Outcome<?>> outcomes = new LinkedBlockingQueue<>();

        @Override
        public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
            outcomes.add(outcome);
        }

        Outcome<?> next() throws InterruptedException {
            return Objects.requireNonNull(outcomes.poll(RaceServer.TIMEOUT.toSeconds(), TimeUnit.SECONDS), "no racer finished in time");
        }
    }

    /** Binds a port without listening on it, so that connections to the port are refused. */
    private static final class RefusingPort implements AutoCloseable {

        private final Socket socket = new Socket();

        RefusingPort() throws IOException {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        }

        URI uri() {
            return RaceServer.at(socket.getLocalPort(), "/");
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
