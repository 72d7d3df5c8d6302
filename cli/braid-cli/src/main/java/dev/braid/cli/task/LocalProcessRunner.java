package dev.braid.cli.task;

import dev.braid.Context;
import dev.braid.TaskTimeoutException;
import dev.braid.cli.process.ChildProcess;
import dev.braid.cli.process.ProcessSpec;
import dev.braid.cli.process.Processes;
import dev.braid.cli.process.Sink;
import dev.braid.cli.process.SpawnException;
import dev.braid.cli.process.TerminationStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** Runs processes on this machine, with {@code variables} added to the environment of each. */
public record LocalProcessRunner(Processes processes, Duration grace, Map<String, String> variables) implements ProcessRunner {

    public LocalProcessRunner(Processes processes, Duration grace) {
        this(processes, grace, Map.of());
    }

    /**
     * Runs the process in a shield: the thread that cancels the context ends the process, because this thread may be blocked by the reader
     * of the output.
     */
    @Override
    public ProcessEnd run(ProcessSpec process, Sink out, Sink err, Listener listener) throws SpawnException, InterruptedException, IOException {
        try (ChildProcess child = processes.start(process.withVariables(variables), grace, out, err);
                Context.Registration _ = Context.current().onCancel(cause -> {
                    if (child.stop() && cause instanceof TaskTimeoutException) {
                        listener.onFailure();
                    }
                })) {
            listener.onStart(child.file(), child.pid());
            TerminationStatus termination = Context.shielded().call(() -> child.await(end -> {
                if (!end.isSuccess()) {
                    listener.onFailure();
                }
            }));
            return new ProcessEnd(termination, child.wasStopped(), child.leftBackgroundProcesses());
        }
    }

    @Override
    public int runningCount() {
        return processes.runningCount();
    }
}
