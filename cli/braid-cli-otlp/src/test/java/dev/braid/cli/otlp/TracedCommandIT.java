package dev.braid.cli.otlp;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import dev.braid.fixtures.members.FreeAddresses;
import dev.braid.fixtures.otlp.OtlpReceiver;
import dev.braid.fixtures.otlp.Values;
import dev.braid.fixtures.shell.Shell;
import dev.braid.fixtures.shell.Shell.Result;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.opentelemetry.proto.trace.v1.Status.StatusCode;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the command with tracing enabled, and checks the exported OTLP data and the environment of the jobs. */
@Tag("slow")
class TracedCommandIT {

    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
    private static final String CALLER = "b7ad6b7169203331";
    private static final Map<String, String> CONTEXT =
            Map.of("TRACEPARENT", "00-" + TRACE + "-" + CALLER + "-01", "TRACESTATE", "vendor=opaque", "BAGGAGE", "tenant=acme");
    private static final Shell SHELL = new Shell(Path.of("."));

    @Test
    void P11_each_of_2000_jobs_receives_its_own_span_ID_in_TRACEPARENT() throws Exception {
        try (OtlpReceiver receiver = new OtlpReceiver()) {
            Result result = SHELL.run(
                    environment(receiver), "seq 2000 | braid run -j 8 -- sh -c 'echo \"$TRACEPARENT $TRACESTATE $BAGGAGE\"'");

            assertThat(result.err()).isEmpty();
            assertThat(result.status()).isZero();
            assertThat(receiver.spans()).hasSize(2_001);
            Span run = run(receiver);
            assertThat(hex(run.getTraceId())).isEqualTo(TRACE);
            assertThat(hex(run.getParentSpanId())).isEqualTo(CALLER);
            assertThat(run.getTraceState()).isEqualTo("vendor=opaque");
            assertThat(run.getKind()).isEqualTo(SpanKind.SPAN_KIND_INTERNAL);
            assertThat(attributes(run))
                    .containsEntry("braid.run.tasks.succeeded", 2_000L)
                    .containsEntry("braid.run.tasks.failed", 0L)
                    .containsEntry("braid.run.tasks.traced", 2_000L)
                    .containsEntry("process.executable.name", "braid")
                    .containsEntry("process.exit.code", 0L)
                    .doesNotContainKeys("code.function.name", "error.type");
            JobSpans jobs = JobSpans.of(receiver);
            assertThat(jobs.all().keySet())
                    .containsExactlyInAnyOrderElementsOf(IntStream.rangeClosed(1, 2_000).mapToObj(Long::valueOf).toList());
            assertThat(jobs.all().values())
                    .allMatch(job -> job.getParentSpanId().equals(run.getSpanId()) && job.getTraceId().equals(run.getTraceId()))
                    .allMatch(job -> job.getKind() == SpanKind.SPAN_KIND_CLIENT);
            List<String> seen = result.out().lines().toList();
            assertThat(seen).hasSize(2_000);
            assertThat(IntStream.range(0, 2_000)).allMatch(i ->
                    seen.get(i).equals("00-" + TRACE + "-" + hex(jobs.of(i + 1L).getSpanId()) + "-01 vendor=opaque tenant=acme"));
            assertThat(attributes(jobs.of(7L)))
                    .containsEntry("process.executable.name", "sh")
                    .containsEntry("process.exit.code", 0L)
                    .containsKeys("process.pid", "process.executable.path")
                    .doesNotContainKey("error.type");
        }
    }

    /**
     * Checks the ways in which a secret could leak: as an argument, in either output stream, as a program name, as the input of a job whose
     * failure cancels another job, and as the input of a failed job that halts the run only after its output has been printed.
     */
    @ParameterizedTest
    @ValueSource(strings = {
        "braid run -k sh -c 'exit 3' ::: s3cret",
        "braid run --retries 2 cat ::: s3cret",
        "braid run -k 'echo {}; exit 3' ::: s3cret",
        "braid run --grace 0 'echo {}; sleep 86400 &' ::: s3cret",
        "braid run -k {} ::: 'curl -u me:s3cret' ./s3cret",
        "export FIFO=$(mktemp -u); mkfifo $FIFO; braid run -j 2 -- sh -c 'exec 3<>$FIFO; [ $1 = s3cret ] && read a <&3 && exit 5; echo >&3;"
                + " exec sleep 86400' _ {} ::: s3cret b; status=$?; rm $FIFO; exit $status",
        "OUT=$(mktemp); { echo s3cret; until [ -s $OUT ]; do sleep 0.05; done; echo b; } |"
                + " braid run -j 1 --halt now,fail=50% -- sh -c 'echo; [ $1 = b ] && sleep 0.3' _ {} >$OUT; status=$?; rm $OUT; exit $status",
    })
    void commands_are_recorded_only_on_request(String script) throws Exception {
        for (String isAsked : List.of("", "true")) {
            try (OtlpReceiver receiver = new OtlpReceiver()) {
                var variables = environment(receiver);
                variables.put("BRAID_TRACE_COMMAND_ARGS", isAsked);

                assertThat(SHELL.run(variables, script).status()).isEqualTo(1);

                assertThat(run(receiver).getStatus().getCode()).isEqualTo(StatusCode.STATUS_CODE_ERROR);
                if (isAsked.isEmpty()) {
                    assertThat(receiver.spans()).hasSizeGreaterThan(1).noneMatch(span -> span.toString().contains("s3cret"));
                    assertThat(receiver.logs()).isNotEmpty().noneMatch(log -> log.toString().contains("s3cret"));
                } else {
                    assertThat(receiver.spans())
                            .allSatisfy(span -> assertThat(attributes(span).get("process.command_args")).asString().containsAnyOf("s3cret", "b"));
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "printf 'a\\n\"s3cret\\n' | braid run --split-words true",
        "printf 'a\\n\\ns3cret\\n' | braid run -N 2 true {1} {2}",
        "echo 'my s3cret' | braid run -n 2 true",
        "braid run sort -o s3cret ::: a b",
        "OTEL_SDK_DISABLED=true braid run --joblog log -N 2 true ::: a b; braid run --joblog log --resume -N 2 true ::: s3cret b",
    })
    void input_errors_quote_the_input_in_traces_only_on_request(String script, @TempDir Path directory) throws Exception {
        for (String isAsked : List.of("", "true")) {
            try (OtlpReceiver receiver = new OtlpReceiver()) {
                var variables = environment(receiver);
                variables.put("BRAID_TRACE_COMMAND_ARGS", isAsked);

                Result result = new Shell(directory).run(variables, script);

                assertThat(result.status()).isEqualTo(1);
                assertThat(result.err()).contains("s3cret");
                assertThat(run(receiver).getStatus().getCode()).isEqualTo(StatusCode.STATUS_CODE_ERROR);
                if (isAsked.isEmpty()) {
                    assertThat(run(receiver).getStatus().getMessage()).isEqualTo("the input is invalid or could not be read");
                    assertThat(receiver.spans()).noneMatch(span -> span.toString().contains("s3cret"));
                    assertThat(receiver.logs()).noneMatch(log -> log.toString().contains("s3cret"));
                } else {
                    assertThat(run(receiver).getStatus().getMessage()).contains("s3cret");
                }
            }
        }
    }

    @Test
    void the_span_of_a_failed_job_records_its_exit_status_and_on_request_its_last_output_even_if_the_run_continues() throws Exception {
        try (OtlpReceiver receiver = new OtlpReceiver()) {
            Result result = SHELL.run(environment(receiver), "seq 20 | BRAID_TRACE_COMMAND_ARGS=true braid run -k -j 2 -- sh -c '"
                    + "case $1 in 7) echo no such host >&2; exit 3;; 9) echo printed; kill -KILL $$;; esac' _ {}");

            assertThat(result.status()).isEqualTo(1);
            JobSpans jobs = JobSpans.of(receiver);
            assertThat(jobs.all()).hasSize(20);
            assertThat(jobs.all().values().stream().filter(job -> job.getStatus().getCode() == StatusCode.STATUS_CODE_ERROR))
                    .containsExactlyInAnyOrder(jobs.of(7L), jobs.of(9L));
            assertThat(attributes(jobs.of(7L)))
                    .containsEntry("error.type", "3")
                    .containsEntry("process.exit.code", 3L)
                    .containsEntry("braid.task.outcome", "failure");
            assertThat(attributes(jobs.of(9L)))
                    .containsEntry("error.type", "SIGKILL")
                    .containsEntry("braid.process.signal", "SIGKILL")
                    .doesNotContainKey("process.exit.code");
            assertThat(receiver.logs(jobs.of(7L))).singleElement().satisfies(log -> {
                assertThat(log.getEventName()).isEqualTo("braid.task.exception");
                assertThat(Values.of(log.getAttributesList())).containsEntry("exception.message", "line 7: exit status 3\nno such host");
            });
            assertThat(receiver.logs(jobs.of(9L))).singleElement().satisfies(log -> assertThat(Values.of(log.getAttributesList()))
                    .containsEntry("exception.message", "line 9: killed by SIGKILL\nprinted"));
            Span run = run(receiver);
            assertThat(run.getStatus().getCode()).isEqualTo(StatusCode.STATUS_CODE_ERROR);
            assertThat(attributes(run))
                    .containsEntry("braid.run.tasks.succeeded", 18L)
                    .containsEntry("braid.run.tasks.failed", 2L)
                    .containsEntry("process.exit.code", 1L)
                    .containsEntry("error.type", "1");
        }
    }

    @Test
    void all_attempts_of_a_job_share_one_span() throws Exception {
        try (OtlpReceiver receiver = new OtlpReceiver()) {
            Result result = SHELL.run(environment(receiver), "braid run -k --retries 3 sh -c 'echo $TRACEPARENT; exit 4' ::: a");

            assertThat(receiver.spans()).hasSize(2);
            Span job = JobSpans.of(receiver).of(1L);
            assertThat(result.out()).isEqualTo("00-" + TRACE + "-" + hex(job.getSpanId()) + "-01\n");
            assertThat(attributes(job)).containsEntry("braid.task.attempts", 3L).containsEntry("error.type", "4");
        }
    }

    @Test
    void P6_jobs_cancelled_by_the_first_failure_are_not_marked_as_errors() throws Exception {
        try (OtlpReceiver receiver = new OtlpReceiver()) {
            Result result = SHELL.run(environment(receiver), "export FIFO=$(mktemp -u); mkfifo $FIFO; seq 4 | braid run -j 3 -- sh -c '"
                    + "exec 3<>$FIFO; if [ $1 = 3 ]; then read a <&3; read b <&3; exit 5; else echo >&3; exec sleep 86400; fi' _ {};"
                    + " status=$?; rm $FIFO; exit $status");

            assertThat(result.status()).isEqualTo(1);
            JobSpans jobs = JobSpans.of(receiver);
            assertThat(jobs.all().keySet()).containsExactlyInAnyOrder(1L, 2L, 3L);
            assertThat(jobs.of(3L).getStatus().getCode()).isEqualTo(StatusCode.STATUS_CODE_ERROR);
            assertThat(attributes(jobs.of(3L))).containsEntry("error.type", "5");
            for (long cancelled : new long[] {1, 2}) {
                assertThat(jobs.of(cancelled).getStatus().getCode()).isEqualTo(StatusCode.STATUS_CODE_UNSET);
                assertThat(attributes(jobs.of(cancelled)))
                        .containsEntry("braid.task.outcome", "cancelled")
                        .containsEntry("braid.process.signal", "SIGTERM")
                        .doesNotContainKey("error.type");
            }
            Span run = run(receiver);
            assertThat(run.getStatus().getCode()).isEqualTo(StatusCode.STATUS_CODE_ERROR);
            assertThat(attributes(run))
                    .containsEntry("braid.run.tasks.failed", 1L)
                    .containsEntry("braid.run.tasks.cancelled", 2L)
                    .containsEntry("braid.run.end", "failed")
                    .containsEntry("error.type", "5");
            assertThat(run.getStatus().getMessage()).isEqualTo("line 3: exit status 5");
            assertThat(receiver.logs(run)).isEmpty(); // the exception is logged on the span of job 3 instead
        }
    }

    @Test
    void an_interrupted_run_is_exported_and_is_not_marked_as_an_error() throws Exception {
        try (OtlpReceiver receiver = new OtlpReceiver()) {
            Result result = SHELL.run(environment(receiver), "set -m;"
                    + " coproc braid run --line-buffer sh -c 'echo ready; exec sleep 86400' ::: a;"
                    + " p=$!; read line <&${COPROC[0]}; kill -INT $p; wait $p; echo $?");

            assertThat(result.out()).isEqualTo("130\n");
            assertThat(receiver.spans()).hasSize(2).allMatch(span -> span.getStatus().getCode() == StatusCode.STATUS_CODE_UNSET);
            assertThat(attributes(run(receiver))).containsEntry("braid.run.end", "cancelled");
        }
    }

    @Test
    void a_non_ASCII_program_path_is_traced_in_the_C_locale() throws Exception {
        try (OtlpReceiver receiver = new OtlpReceiver()) {
            Result result = SHELL.run(environment(receiver), "cd $(mktemp -d); d=$'d\\xc3\\xa9'; mkdir $d;"
                    + " printf '#!/bin/sh\\nexit 1\\n' >$d/false;"
                    + " chmod +x $d/false; LC_ALL=C braid run -k ./$d/false ::: 1 2; status=$?; rm -r \"$PWD\"; exit $status");

            assertThat(result.status()).isEqualTo(1);
            assertThat(result.err()).doesNotContain("trace", "tracing");
            assertThat(JobSpans.of(receiver).all().values()).hasSize(2).allSatisfy(job -> {
                assertThat(job.getStatus().getCode()).isEqualTo(StatusCode.STATUS_CODE_ERROR);
                assertThat(attributes(job)).containsEntry("error.type", "1");
                assertThat((String) attributes(job).get("process.executable.path")).startsWith("/").endsWith("/d\u00e9/false")
                        .doesNotContain("/./");
            });
        }
    }

    @Test
    void P9_a_timeout_marks_the_run_as_an_error_but_not_the_cancelled_jobs() throws Exception {
        // The timeout uses the real clock and may expire before the first job starts, so double it until the job does start.
        for (int seconds = 1; !checkTimedOutRun(seconds); seconds *= 2) {
            assertThat(seconds).isLessThan(32);
        }
    }

    /** Checks the trace of a run with the given timeout. Returns false if the run timed out before its first job started. */
    private static boolean checkTimedOutRun(int seconds) throws Exception {
        try (OtlpReceiver receiver = new OtlpReceiver()) {
            Result result = SHELL.run(environment(receiver), "braid run -j 1 --timeout " + seconds + "s sleep ::: 86400 2 3");

            assertThat(result.status()).isEqualTo(124);
            if (!result.err().contains("1 cancelled")) {
                return false;
            }
            String why = "the run timed out after " + seconds + " s (for a per-job timeout, use --task-timeout)";
            Span run = run(receiver);
            assertThat(run.getStatus().getCode()).isEqualTo(StatusCode.STATUS_CODE_ERROR);
            assertThat(run.getStatus().getMessage()).isEqualTo(why);
            assertThat(attributes(run))
                    .containsEntry("braid.run.end", "deadline_exceeded")
                    .containsEntry("error.type", "timeout")
                    .containsEntry("process.exit.code", 124L)
                    .containsEntry("braid.run.tasks.cancelled", 1L)
                    .containsEntry("braid.run.tasks.not_started", 2L);
            Span job = JobSpans.of(receiver).of(1L);
            assertThat(job.getStatus().getCode()).isEqualTo(StatusCode.STATUS_CODE_UNSET);
            assertThat(receiver.logs(job)).singleElement().satisfies(log ->
                    assertThat(Values.of(log.getAttributesList())).containsEntry("braid.cause.message", why));
            return true;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--unordered", "--line-buffer"})
    void a_broken_output_pipe_does_not_mark_the_run_as_an_error(String options) throws Exception {
        try (OtlpReceiver receiver = new OtlpReceiver()) {
            Result result = SHELL.run(environment(receiver), "yes | braid run " + options + " echo | head -n 1; exit ${PIPESTATUS[1]}");

            assertThat(result.status()).isEqualTo(141);
            assertThat(receiver.spans()).allMatch(span -> span.getStatus().getCode() == StatusCode.STATUS_CODE_UNSET);
            assertThat(attributes(run(receiver)))
                    .containsEntry("braid.run.end", "cancelled")
                    .containsEntry("braid.run.tasks.failed", 0L)
                    .doesNotContainKey("error.type");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--unordered", "--line-buffer"})
    void a_write_failure_marks_the_run_as_an_error_but_not_its_jobs(String options) throws Exception {
        try (OtlpReceiver receiver = new OtlpReceiver()) {
            Result result = SHELL.run(environment(receiver), "braid run " + options + " echo ::: a >/dev/full");

            assertThat(result.status()).isEqualTo(1);
            assertThat(JobSpans.of(receiver).of(1L).getStatus().getCode()).isEqualTo(StatusCode.STATUS_CODE_UNSET);
            Span run = run(receiver);
            assertThat(run.getStatus().getCode()).isEqualTo(StatusCode.STATUS_CODE_ERROR);
            assertThat(run.getStatus().getMessage()).startsWith("the output could not be written: ");
            assertThat(attributes(run))
                    .containsEntry("braid.run.end", "failed")
                    .containsEntry("error.type", "1")
                    .containsEntry("braid.run.tasks.failed", 0L);
        }
    }

    @Test
    void a_gracefully_halted_run_is_marked_as_an_error_and_counts_its_unstarted_jobs() throws Exception {
        try (OtlpReceiver receiver = new OtlpReceiver()) {
            assertThat(SHELL.run(environment(receiver), "braid run -j 1 --halt soon false ::: 1 2 3 4 5").status()).isEqualTo(1);

            assertThat(run(receiver).getStatus().getMessage()).isEqualTo("exit status 1");
            assertThat(attributes(run(receiver)))
                    .containsEntry("braid.run.end", "completed")
                    .containsEntry("error.type", "1")
                    .containsEntry("braid.run.tasks.failed", 1L)
                    .containsEntry("braid.run.tasks.not_started", 4L);
        }
    }

    @ParameterizedTest
    @CsvSource({"INT, 130", "TERM, 143"})
    void a_signal_interrupts_the_wait_for_an_unresponsive_receiver(String signal, int status) throws Exception {
        try (SilentReceiver receiver = new SilentReceiver()) {
            Result result = SHELL.run(
                    receiver.variables(),
                    "set -m; coproc braid run true ::: a; p=$!; " + receiver.untilCalled() + "; kill -" + signal + " $p; wait $p; echo $?");

            assertThat(result.out()).isEqualTo(status + "\n");
            assertThat(result.err())
                    .startsWith("braid run: 2 of 2 spans were not delivered to " + receiver.endpoint() + "/v1/traces: interrupted\n");
        }
    }

    @Test
    void the_flush_timeout_limits_the_wait_for_an_unresponsive_receiver() throws Exception {
        try (SilentReceiver receiver = new SilentReceiver()) {
            assertThat(SHELL.run(receiver.variables(), "BRAID_TRACE_FLUSH_TIMEOUT=1 braid run true ::: a")).isEqualTo(new Result(0, "",
                    "braid run: 2 of 2 spans were not delivered to " + receiver.endpoint() + "/v1/traces: timed out after 1 s\n"));
        }
    }

    @Test
    void a_non_numeric_flush_timeout_is_reported_and_replaced_by_the_default() throws Exception {
        try (SilentReceiver receiver = new SilentReceiver()) {
            assertThat(SHELL.run(receiver.variables(), "BRAID_TRACE_FLUSH_TIMEOUT=soon braid run true ::: a").err())
                    .startsWith("braid run: BRAID_TRACE_FLUSH_TIMEOUT=soon: not a whole number of seconds from 1 to 999999; 5 is used instead\n")
                    .endsWith("timed out after 5 s\n");
        }
    }

    @Test
    void a_second_signal_interrupts_the_flush_of_a_cancelled_run() throws Exception {
        try (SilentReceiver receiver = new SilentReceiver()) {
            Result result = SHELL.run(
                    receiver.variables(),
                    "set -m; coproc braid run --line-buffer sh -c 'echo ready; exec sleep 86400' ::: a; p=$!; read line <&${COPROC[0]};"
                            + " kill -INT $p; " + receiver.untilCalled() + "; sleep 0.3; kill -INT $p; wait $p; echo $?");

            assertThat(result.out()).isEqualTo("130\n");
            assertThat(result.err()).contains(" spans were not delivered to ").doesNotContain("killed");
        }
    }

    @Test
    void a_large_baggage_value_reaches_the_job_unchanged() throws Exception {
        String baggage = IntStream.range(0, 100).mapToObj(i -> "k" + i + "=" + "v".repeat(90) + " ; p").collect(joining(" ,"));
        try (OtlpReceiver receiver = new OtlpReceiver()) {
            var variables = environment(receiver);
            variables.put("BAGGAGE", baggage);

            assertThat(SHELL.run(variables, "braid run sh -c 'echo \"$BAGGAGE\"' ::: a")).isEqualTo(new Result(0, baggage + "\n", ""));
            assertThat(receiver.spans()).hasSize(2);
        }
    }

    @Test
    void blank_variables_are_treated_as_unset() throws Exception {
        try (OtlpReceiver receiver = new OtlpReceiver()) {
            var variables = new HashMap<>(Map.of("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", receiver.endpoint() + "/v1/traces"));
            for (String name : List.of(
                    "OTEL_EXPORTER_OTLP_ENDPOINT", "OTEL_EXPORTER_OTLP_LOGS_ENDPOINT", "OTEL_EXPORTER_OTLP_PROTOCOL", "OTEL_LOGS_EXPORTER",
                    "OTEL_METRICS_EXPORTER", "OTEL_TRACES_EXPORTER", "OTEL_SERVICE_NAME", "OTEL_BSP_MAX_QUEUE_SIZE", "OTEL_TRACES_SAMPLER",
                    "OTEL_EXPORTER_OTLP_HEADERS", "OTEL_EXPORTER_OTLP_TIMEOUT", "OTEL_PROPAGATORS", "OTEL_SEMCONV_EXCEPTION_SIGNAL_OPT_IN")) {
                variables.put(name, name.length() % 2 == 0 ? "" : " ");
            }

            assertThat(SHELL.run(variables, "braid run -k --progress none false ::: a").err())
                    .doesNotContain("trace", "tracing", "delivered");

            assertThat(receiver.spans()).hasSize(2);
            assertThat(receiver.logs()).isEmpty();
            assertThat(JobSpans.of(receiver).of(1L).getEventsList()).hasSize(1);
        }
    }

    @Test
    void settings_meant_for_a_Java_agent_do_not_disable_tracing() throws Exception {
        try (OtlpReceiver receiver = new OtlpReceiver()) {
            var variables = new HashMap<>(Map.of(
                    "OTEL_EXPORTER_OTLP_ENDPOINT", receiver.endpoint(),
                    "OTEL_CONFIG_FILE", "/etc/otel.yaml",
                    "OTEL_EXPORTER_OTLP_PROTOCOL", "http/json",
                    "OTEL_LOGS_EXPORTER", "console",
                    "OTEL_METRICS_EXPORTER", "prometheus",
                    "OTEL_PROPAGATORS", "b3",
                    "OTEL_TRACES_EXPORTER", "otlp,console",
                    "OTEL_TRACES_SAMPLER", "parentbased_jaeger_remote",
                    "B3", TRACE + "-" + CALLER + "-1"));

            Result result = SHELL.run(variables, "braid run -k sh -c 'echo $B3; exit 3' ::: a");

            Span job = JobSpans.of(receiver).of(1L);
            assertThat(result.out()).isEqualTo(TRACE + "-" + hex(job.getSpanId()) + "-1\n");
            assertThat(result.err()).startsWith("""
                    braid run: OTEL_CONFIG_FILE is ignored, because configuration files are not supported; set the other OTEL_ variables instead
                    braid run: OTEL_TRACES_SAMPLER=parentbased_jaeger_remote: not supported; parentbased_always_on is used instead
                    """).doesNotContain("tracing is disabled", "delivered");
            assertThat(hex(run(receiver).getParentSpanId())).isEqualTo(CALLER);
            assertThat(job.getEventsList()).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"'', 2, ''", "true, 1, '2 of 2 spans were not delivered'"})
    void a_failed_export_is_retried_unless_retries_are_disabled(String isDisabled, int requests, String message) throws Exception {
        AtomicInteger received = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v1/traces", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(received.incrementAndGet() == 1 ? 503 : 200, -1);
            exchange.close();
        });
        server.start();
        try {
            Result result = SHELL.run(Map.of(
                    "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", "http://127.0.0.1:" + server.getAddress().getPort() + "/v1/traces",
                    "OTEL_BSP_SCHEDULE_DELAY", "3600000",
                    "OTEL_JAVA_EXPORTER_OTLP_RETRY_DISABLED", isDisabled), "braid run true ::: a");

            assertThat(result.status()).isZero();
            assertThat(result.err()).contains(message).hasLineCount(message.isEmpty() ? 0 : 1);
            assertThat(received).hasValue(requests);
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"OTEL_EXPORTER_OTLP_PROTOCOL", "OTEL_EXPORTER_OTLP_TRACES_PROTOCOL"})
    void selecting_gRPC_disables_tracing_and_reports_which_variable_to_change(String variable) throws Exception {
        Result result = SHELL.run(
                Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", "http://127.0.0.1:4317", variable, "grpc"), "braid run echo ::: a");

        assertThat(result).isEqualTo(new Result(0, "a\n", "braid run: tracing is disabled: " + variable
                + "=grpc: only the http/protobuf protocol is supported; set " + variable + "=http/protobuf, "
                + "and use the HTTP port in the endpoint, usually 4318\n"));
    }

    @Test
    void an_unreachable_receiver_causes_one_warning_and_does_not_affect_the_run() throws Exception {
        String endpoint = "http://" + FreeAddresses.find(1).getFirst();

        Result result = SHELL.run(Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", endpoint), "seq 10 | braid run echo");

        assertThat(result.status()).isZero();
        assertThat(result.out()).isEqualTo("1\n2\n3\n4\n5\n6\n7\n8\n9\n10\n");
        assertThat(result.err())
                .isEqualTo("braid run: 11 of 11 spans were not delivered to " + endpoint + "/v1/traces: could not connect\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OTEL_EXPORTER_OTLP_HEADERS        | /v1/traces | Bearer%20ab+cd/e==  | Bearer ab+cd/e==
            OTEL_EXPORTER_OTLP_TRACES_HEADERS | /v1/traces | +a%2Bb++            | +a+b++
            OTEL_EXPORTER_OTLP_LOGS_HEADERS   | /v1/logs   | Basic ab+cd         | Basic ab+cd
            OTEL_EXPORTER_OTLP_HEADERS        | /v1/logs   | Bearer+ab+cd        | Bearer ab+cd
            """)
    void a_plus_sign_in_a_token_arrives_unchanged(String variable, String path, String given, String expected) throws Exception {
        Map<String, String> received = new ConcurrentHashMap<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            Headers headers = exchange.getRequestHeaders();
            received.put(exchange.getRequestURI().getPath(), headers.getFirst("Authorization") + "," + headers.getFirst("a+b"));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        try {
            String endpoint = "http://127.0.0.1:" + server.getAddress().getPort();

            SHELL.run(Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", endpoint, variable, "a+b=c, Authorization=" + given), "braid run false ::: a");

            assertThat(received).containsEntry(path, expected + ",c");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void an_HTTP_error_from_the_receiver_is_reported() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start(); // the server has no handlers, so every request gets status 404
        try {
            String endpoint = "http://127.0.0.1:" + server.getAddress().getPort();

            Result result = SHELL.run(Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", endpoint), "braid run true ::: a");

            assertThat(result.status()).isZero();
            assertThat(result.err())
                    .startsWith("braid run: 2 of 2 spans were not delivered to " + endpoint + "/v1/traces: Server responded with HTTP status code 404.")
                    .hasLineCount(1);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void an_invalid_configuration_is_reported_and_the_run_is_not_traced() throws Exception {
        Result result = SHELL.run(Map.of("OTEL_TRACES_EXPORTER", "carrier-pigeon"), "braid run echo ::: a");

        assertThat(result.status()).isZero();
        assertThat(result.out()).isEqualTo("a\n");
        assertThat(result.err()).startsWith("braid run: tracing is disabled: ").contains("carrier-pigeon").hasLineCount(1);
    }

    @Test
    void nothing_is_traced_by_default_and_children_inherit_the_context() throws Exception {
        String show = "braid run -- sh -c 'echo \"$TRACEPARENT $TRACESTATE $BAGGAGE\"' ::: a";
        String inherited = CONTEXT.get("TRACEPARENT") + " vendor=opaque tenant=acme\n";

        assertThat(SHELL.run(CONTEXT, show)).isEqualTo(new Result(0, inherited, ""));
        try (OtlpReceiver receiver = new OtlpReceiver()) {
            assertThat(SHELL.run(environment(receiver), "OTEL_TRACES_EXPORTER=none " + show)).isEqualTo(new Result(0, inherited, ""));
            assertThat(SHELL.run(environment(receiver), "OTEL_SDK_DISABLED=true " + show)).isEqualTo(new Result(0, inherited, ""));
            assertThat(receiver.spans()).isEmpty();
        }
    }

    @Test
    void variables_unrelated_to_tracing_reach_the_job_unchanged() throws Exception {
        try (OtlpReceiver receiver = new OtlpReceiver()) {
            String od = "braid run sh -c 'printf %s \"$ODD\" | od -An -tx1; env | grep -c ^TRACE' ::: a";

            assertThat(SHELL.run(Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", receiver.endpoint(), "TRACESTATE", "x=y"), "export ODD=$'\\xff\\nb'; " + od))
                    .isEqualTo(new Result(0, " ff 0a 62\n1\n", "")); // TRACESTATE is dropped because the caller set no TRACEPARENT
        }
    }

    private static Map<String, String> environment(OtlpReceiver receiver) {
        var variables = new HashMap<>(CONTEXT);
        variables.put("OTEL_EXPORTER_OTLP_ENDPOINT", receiver.endpoint());
        return variables;
    }

    private static Span run(OtlpReceiver receiver) {
        List<Span> runs = receiver.spans("braid run");
        assertThat(runs).hasSize(1);
        return runs.getFirst();
    }

    /** The job spans, keyed by job number. */
    private record JobSpans(Map<Long, Span> all) {

        static JobSpans of(OtlpReceiver receiver) {
            return new JobSpans(receiver.spans("braid run task").stream()
                    .collect(toMap(span -> (Long) Objects.requireNonNull(attributes(span).get("braid.line.number")), span -> span)));
        }

        Span of(long number) {
            return Objects.requireNonNull(all.get(number), () -> "job " + number);
        }
    }

    private static Map<String, Object> attributes(Span span) {
        return Values.of(span.getAttributesList());
    }

    private static String hex(ByteString bytes) {
        return HexFormat.of().formatHex(bytes.toByteArray());
    }
}
