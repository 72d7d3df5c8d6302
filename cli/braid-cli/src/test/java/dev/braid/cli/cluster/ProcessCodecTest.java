package dev.braid.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.cluster.ProcessReply.StreamStart;
import dev.braid.cli.cluster.ProcessRequest.Failures;
import dev.braid.cli.process.TerminationStatus;
import dev.braid.cli.task.ProcessRunner.ProcessEnd;
import dev.braid.cli.text.Bytes;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ProcessCodecTest {

    private static final Bytes EMPTY = Bytes.of("");
    private static final Bytes NO_TEXT = new Bytes("\0\u00ff\u0080");

    static List<ProcessRequest> requests() {
        return List.of(
                ProcessRequest.toReserve(7, Duration.ofMillis(10)),
                new ProcessRequest(List.of(), Map.of(), Duration.ZERO, Optional.empty(), Failures.RETURNED, Duration.ZERO),
                new ProcessRequest(List.of(Bytes.of("cp"), EMPTY, NO_TEXT), Map.of("NAME", "jörg €", "REMOVED", ""),
                        Duration.ofMillis(1_500), Optional.of(Duration.ofNanos(1)), Failures.THROWN, Duration.ofMillis(10)),
                new ProcessRequest(List.of(Bytes.of("x".repeat(100_000))), Map.of(), ChronoUnit.FOREVER.getDuration(),
                        Optional.empty(), Failures.THROWN, Duration.ZERO));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("requests")
    void a_request_survives_a_round_trip(ProcessRequest request) {
        assertThat(ProcessCodec.readRequest(ProcessCodec.write(request))).isEqualTo(request);
    }

    @Test void the_request_format_only_appends_fields_to_the_older_format() {
        byte[] older = HexFormat.of().parseHex("00000001" + "000000026c73" + "00000001" + "0000000141" + "0000000162"
                + "0000000000000005" + "00000000");

        ProcessRequest request = ProcessCodec.readRequest(older);

        assertThat(request).isEqualTo(
                new ProcessRequest(List.of(Bytes.of("ls")), Map.of("A", "b"), Duration.ofSeconds(5),
                        Optional.empty(), Failures.RETURNED, Duration.ofMillis(500)));
        assertThat(ProcessCodec.write(request)).startsWith(older);
    }

    @Test void a_start_failure_from_an_older_member_is_not_read_as_a_resource_shortage() {
        byte[] older = {0, 0, 0, 2, 0, 0, 0, 126, 0, 0, 0, 1, 'x'};

        assertThat(ProcessCodec.readReply(older)).isEqualTo(new ProcessReply.NotStarted(126, "x", false));
        assertThat(ProcessCodec.write(new ProcessReply.NotStarted(126, "x", true))).startsWith(older);
    }

    @Test void the_reply_for_a_finished_process_only_appends_fields_to_the_older_format() {
        byte[] older = HexFormat.of().parseHex("00000000" + "000000016d" + "00000000" + "00000002" + "00000003" + "00000000".repeat(3)
                + "0000000000000004" + "00000000".repeat(6));
        var none = new StreamStart(EMPTY, 0);
        var end = new ProcessEnd(new TerminationStatus(3, 0), false, false, Duration.ZERO);
        var reply = new ProcessReply.Ended("m", EMPTY, 2, end, 4, none, none);

        assertThat(ProcessCodec.readReply(older)).isEqualTo(reply);
        assertThat(ProcessCodec.write(reply)).startsWith(older);
    }

    @Test void older_callers_read_an_interrupted_job_as_a_busy_member() {
        assertThat(ProcessCodec.write(new ProcessReply.Interrupted())).startsWith(ProcessCodec.write(new ProcessReply.Busy()));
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
