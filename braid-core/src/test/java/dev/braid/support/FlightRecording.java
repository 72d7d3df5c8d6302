package dev.braid.support;

import dev.braid.TaskRunnable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

/** Braid's events in a JFR recording, sorted by end time. */
public record FlightRecording(List<RecordedEvent> events) {

    public static final String RUN = "dev.braid.Run";
    public static final String TASK = "dev.braid.Task";
    public static final String STUCK = "dev.braid.Stuck";

    /** Records every task, however short. */
    public static final Map<String, String> ALL = Map.of(TASK + "#threshold", "0 ns");

    public static final Map<String, String> ONLY_RUNS = Map.of(TASK + "#enabled", "false");
    public static final Map<String, String> ONLY_TASKS = Map.of(TASK + "#threshold", "0 ns", RUN + "#enabled", "false");

    /** Uses the default settings for all events. */
    public static final Map<String, String> DEFAULT = Map.of();

    /** Starts a recording. */
    public static Recording start(Map<String, String> settings) {
        Recording recording = new Recording();
        recording.setSettings(new HashMap<>(settings));
        recording.start();
        return recording;
    }

    /** Records while {@code block} runs. */
    public static <X extends Exception> FlightRecording during(Map<String, String> settings, TaskRunnable<X> block)
            throws X, IOException, InterruptedException {
        try (Recording recording = start(settings)) {
            block.run();
            return stop(recording);
        }
    }

    /** Stops {@code recording} and reads its events. */
    public static FlightRecording stop(Recording recording) throws IOException {
        recording.stop();
        Path file = Files.createTempFile("braid", ".jfr");
        try {
            recording.dump(file);
            return new FlightRecording(RecordingFile.readAllEvents(file).stream()
                    .filter(event -> event.getEventType().getName().startsWith("dev.braid."))
                    .toList());
        } finally {
            Files.delete(file);
        }
    }

    public List<RecordedEvent> ofType(String type) {
        return events.stream().filter(event -> event.getEventType().getName().equals(type)).toList();
    }

    public List<RecordedEvent> runs() {
        return ofType(RUN);
    }

    public List<RecordedEvent> tasks() {
        return ofType(TASK);
    }

    public RecordedEvent run(String name) {
        return only(runs(), name);
    }

    public RecordedEvent task(String name) {
        return only(tasks(), name);
    }

    private static RecordedEvent only(List<RecordedEvent> events, String name) {
        List<RecordedEvent> found = events.stream().filter(event -> name.equals(event.getString("name"))).toList();
        if (found.size() != 1) {
            throw new AssertionError(found.size() + " events of " + name + " in " + events);
        }
        return found.getFirst();
    }

    /** Returns how many tasks of {@code run} succeeded, failed, were cancelled and did not start. */
    public static List<Long> counts(RecordedEvent run) {
        return List.of(run.getLong("succeeded"), run.getLong("failed"), run.getLong("cancelled"), run.getLong("notStarted"));
    }
}
