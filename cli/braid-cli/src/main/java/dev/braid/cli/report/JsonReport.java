package dev.braid.cli.report;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.braid.cli.input.Batch;
import dev.braid.cli.input.Job;
import dev.braid.cli.os.Signal;
import dev.braid.cli.output.ExcerptSink;
import dev.braid.cli.output.JsonEscapes;
import dev.braid.cli.output.ScratchSpace;
import dev.braid.cli.output.Screen;
import dev.braid.cli.output.Spool;
import dev.braid.cli.process.TerminationStatus;
import dev.braid.cli.task.JobOutcome;
import dev.braid.cli.task.JobOutput;
import dev.braid.cli.task.JobResult;
import dev.braid.cli.text.Bytes;
import dev.braid.view.internal.terminal.Style;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Prints one JSON object per job. Bytes that are not valid UTF-8 appear as U+FFFD; an additional field with the suffix
 * {@code _base64} then has the exact bytes.
 */
public final class JsonReport implements Report {

    private final JsonFactory factory = new JsonFactoryBuilder().characterEscapes(new JsonEscapes()).build();
    private final Screen screen;
    private final ScratchSpace scratch;
    private final FailureText failures;
    private final RunFields run;

    public JsonReport(Screen screen, ScratchSpace scratch, Style style, RunFields run) {
        this.screen = screen;
        this.scratch = scratch;
        this.failures = new FailureText(style);
        this.run = run;
    }

    @Override
    public JobOutput open(Job job, int slot) {
        return new JsonOutput();
    }

    @Override
    public void skipped(Job job) {
        screen.write((toOut, toErr) -> {
            try (JsonGenerator json = start(job, toOut)) {
                for (String field : List.of("argv", "command", "slot", "start", "end", "exit", "signal")) {
                    json.writeNullField(field);
                }
                json.writeStringField("outcome", JobOutcome.SKIPPED.toString());
                json.writeNullField("stdout");
                json.writeNullField("stderr");
                end(json, screen);
            }
        });
    }

    private JsonGenerator start(Job job, OutputStream out) throws IOException {
        JsonGenerator json = factory.createGenerator(out).disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
        json.writeStartObject();
        json.writeNumberField("seq", job.number());
        writeText(json, "input", job.content());
        if (job.arguments().size() > 1) {
            writeTexts(json, "columns", job.arguments());
        }
        if (job.batch().isPresent()) {
            Batch batch = job.batch().get();
            writeTexts(json, "inputs", batch.inputs());
            json.writeNumberField("first_line", batch.firstLine());
            json.writeNumberField("last_line", batch.lastLine());
        }
        writeInstant(json, "queued", job.readAt());
        return json;
    }

    private void end(JsonGenerator json, Screen target) throws IOException {
        if (target == screen) {
            run.writePrinted(json);
        } else {
            run.writeSaved(json);
        }
        json.writeEndObject();
        json.writeRaw('\n');
    }

    private static void writeInstant(JsonGenerator json, String name, Instant instant) throws IOException {
        json.writeStringField(name, instant.toString());
    }

    private static void writeText(JsonGenerator json, String name, Bytes value) throws IOException {
        json.writeStringField(name, value.text());
        if (!value.isText()) {
            json.writeBinaryField(name + "_base64", value.toArray());
        }
    }

    private final class JsonOutput extends SpooledOutput {

        JsonOutput() {
            super(screen, scratch);
        }

        @Override
        public boolean hasPendingOutput() {
            return true;
        }

        @Override
        public void printOutput(JobResult result, Screen target) {
            target.write((toOut, toErr) -> {
                try (JsonGenerator json = start(result.job(), toOut)) {
                    writeTexts(json, "argv", result.command());
                    json.writeStringField("command", result.commandLine());
                    json.writeNumberField("slot", result.slot());
                    if (!result.member().isEmpty()) {
                        json.writeStringField("member", result.member());
                    }
                    writeInstant(json, "start", result.start());
                    writeInstant(json, "end", result.end());
                    writeTermination(json, result.terminationIfAny());
                    json.writeStringField("outcome", result.outcome().toString());
                    if (result.attempt() > 1) {
                        json.writeNumberField("attempts", result.attempt());
                    }
                    if (!result.problem().isEmpty()) {
                        json.writeStringField("problem", result.problem());
                    }
                    writeText(json, "stdout", out);
                    writeText(json, "stderr", err);
                    end(json, target);
                }
            });
        }

        @Override
        public void printErrorOutput(JobResult result, Screen target) {
            if (FailureText.isWanted(result)) {
                target.write((toOut, toErr) -> target.printError(failures.format(result, ExcerptSink.lastLines(err))));
            }
        }
    }

    private static void writeTexts(JsonGenerator json, String name, List<Bytes> values) throws IOException {
        json.writeArrayFieldStart(name);
        for (Bytes value : values) {
            json.writeString(value.text());
        }
        json.writeEndArray();
        if (!values.stream().allMatch(Bytes::isText)) {
            json.writeArrayFieldStart(name + "_base64");
            for (Bytes value : values) {
                json.writeBinary(value.toArray());
            }
            json.writeEndArray();
        }
    }

    private static void writeTermination(JsonGenerator json, Optional<TerminationStatus> termination) throws IOException {
        if (termination.filter(TerminationStatus::isBySignal).isPresent()) {
            json.writeNullField("exit");
            json.writeStringField("signal", Signal.name(termination.get().signal()));
        } else if (termination.isPresent()) {
            json.writeNumberField("exit", termination.get().exitStatus());
            json.writeNullField("signal");
        } else {
            json.writeNullField("exit");
            json.writeNullField("signal");
        }
    }

    /** Streams the text, so that output of any size can be written without loading it into memory. */
    private static void writeText(JsonGenerator json, String name, Spool spool) throws IOException {
        json.writeFieldName(name);
        try (InputStreamReader reader = new InputStreamReader(spool.open(), StandardCharsets.UTF_8)) {
            json.writeString(reader, -1);
        }
        if (!isText(spool)) {
            json.writeFieldName(name + "_base64");
            try (InputStream in = spool.open()) {
                json.writeBinary(in, -1);
            }
        }
    }

    private static boolean isText(Spool spool) throws IOException {
        char[] chars = new char[8192];
        try (InputStreamReader strict = new InputStreamReader(spool.open(), StandardCharsets.UTF_8.newDecoder())) {
            while (strict.read(chars) >= 0) {
                // only checks whether the text can be decoded
            }
            return true;
        } catch (CharacterCodingException e) {
            return false;
        }
    }
}
