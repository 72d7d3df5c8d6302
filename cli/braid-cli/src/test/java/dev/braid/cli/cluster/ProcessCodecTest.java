package dev.braid.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.cluster.ProcessReply.StreamStart;
import dev.braid.cli.process.TerminationStatus;
import dev.braid.cli.task.ProcessRunner.ProcessEnd;
import dev.braid.cli.text.Bytes;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ProcessCodecTest {

    private static final Bytes EMPTY = Bytes.of("");
    private static final Bytes NO_TEXT = new Bytes("\0\u00ff\u0080");

    static List<ProcessRequest> requests() {
        return List.of(
                ProcessRequest.toReserve(7, Duration.ofMillis(10)),
                ProcessRequest.ACCESS_CHECK,
                new ProcessRequest(List.of(Bytes.of("cp"), EMPTY, NO_TEXT), Map.of("NAME", "jörg €", "REMOVED", ""),
                        Duration.ofMillis(1_500), Optional.of(Duration.ofNanos(1)), Duration.ofMillis(10), List.of(Bytes.of("sh")), 7),
                new ProcessRequest(List.of(Bytes.of("x".repeat(100_000))), Map.of(), ChronoUnit.FOREVER.getDuration(),
                        Optional.empty(), Duration.ZERO, List.of(), ProcessRequest.NO_RESERVATION));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("requests")
    void a_request_survives_a_round_trip(ProcessRequest request) {
        assertThat(ProcessCodec.readRequest(ProcessCodec.write(request))).isEqualTo(request);
    }

    static List<ProcessReply> replies() {
        StreamStart none = new StreamStart(EMPTY, 0);
        StreamStart large = new StreamStart(new Bytes("\u00ff".repeat(ProcessHost.PIECE_BYTES)), 7_000_000_000L);
        return List.of(
                new ProcessReply.Ended("[::1]:5701", NO_TEXT, 4_000_000,
                        new ProcessEnd(new TerminationStatus(255, 0), false, true, Duration.ZERO), 1, large, none),
                new ProcessReply.Ended("host:1", EMPTY, 2,
                        new ProcessEnd(new TerminationStatus(0, 15), true, false, Duration.ofMillis(500)), Long.MAX_VALUE, none, large),
                new ProcessReply.Busy(),
                new ProcessReply.Interrupted(),
                new ProcessReply.NotStarted(127, "größe: there is no such program", false),
                new ProcessReply.NotStarted(126, "too many open files", true),
                new ProcessReply.NotStored("the disk is full"));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("replies")
    void a_reply_survives_a_round_trip(ProcessReply reply) {
        assertThat(ProcessCodec.readReply(ProcessCodec.write(reply))).isEqualTo(reply);
    }
}
