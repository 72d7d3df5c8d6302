package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The event log in an HTML report. */
record ReportData(String text) {

    private static final Pattern END = Pattern.compile(
            "\"outcome\":\"(\\w+)\"(?:,\"cause\":\"(.*)\")?,\"succeeded\":(\\d+),\"failed\":(\\d+),\"cancelled\":(\\d+)");

    private static final Pattern TASK = Pattern.compile("[\\[,]\\[(\\d+),\\d+,-?\\d+,\\d+,([012]),");

    static ReportData read(Path page) throws IOException {
        String html = Files.readString(page);
        return new ReportData(html.substring(html.indexOf("{\"braid\"")));
    }

    /** Runs {@code braid report} on JSON lines. */
    static ReportData of(String lines, Path directory) throws IOException, UsageException {
        Path file = Files.writeString(directory.resolve("stored.jsonl"), lines);
        Path page = directory.resolve("stored.html");
        assertThat(new Command().report(List.of(Bytes.of(file.toString()), Bytes.of(page.toString()))).err()).isEmpty();
        return read(page);
    }

    /** Returns each run's outcome and its numbers of succeeded, failed and cancelled jobs, as in {@code completed 2 1 0}. */
    List<String> ends() {
        return END.matcher(text).results().map(end -> String.join(" ", end.group(1), end.group(3), end.group(4), end.group(5))).toList();
    }

    /** Returns why the only run ended, or an empty string if no reason is given. */
    String reason() {
        assertThat(ends()).hasSize(1);
        return END.matcher(text).results().filter(end -> end.group(2) != null).map(end -> end.group(2)).findAny().orElse("");
    }

    /** Returns the number and outcome of each listed job, as in {@code 2 failed}. */
    List<String> jobs() {
        List<String> outcomes = List.of("ok", "failed", "cancelled");
        return TASK.matcher(text).results().map(task -> task.group(1) + " " + outcomes.get(Integer.parseInt(task.group(2)))).toList();
    }
}
