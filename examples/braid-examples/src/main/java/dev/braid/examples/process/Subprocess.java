package dev.braid.examples.process;

import dev.braid.Context;
import dev.braid.TaskConsumer;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs a child process in a task, and kills it and its descendants if the task fails or is cancelled.
 *
 * <p>An interrupt does not abort a read from a process, so an {@code onCancel} action kills the process to unblock the task. A shell's
 * children must be killed too, because they keep the pipe open. The {@code finally} block covers failures.
 *
 * <p>Java cannot kill a process tree atomically. A descendant survives if it starts during the kill, or if its parent has already exited.
 * The task may then wait until that descendant closes the pipe.
 */
public final class Subprocess {

    private Subprocess() {}

    /** Runs {@code command}, and returns the lines of its output if it succeeds. A retry never sees the lines of a failed attempt. */
    public static List<String> output(ProcessBuilder command) throws IOException, InterruptedException {
        List<String> lines = new ArrayList<>();
        run(command, lines::add);
        return lines;
    }

    /**
     * Runs {@code command} with empty input, and passes each line of its output to {@code onLine}. A retry would repeat those lines, so use
     * {@link #output} in a task.
     *
     * @throws IOException if the command cannot be started, or exits with a nonzero status
     */
    public static void run(ProcessBuilder command, TaskConsumer<String, IOException> onLine) throws IOException, InterruptedException {
        Context context = Context.current();
        context.throwIfCancelled();
        if (command.redirectError().equals(Redirect.PIPE)) {
            command.redirectError(Redirect.INHERIT); // an unread pipe could block the process
        }
        Process process = command.start();
        try (var _ = context.onCancel(_ -> kill(process))) {
            process.getOutputStream().close();
            for (String line; (line = process.inputReader().readLine()) != null && !context.isCancelled(); ) {
                onLine.accept(line);
            }
            int status = process.waitFor();
            context.throwIfCancelled(); // a killed process must not count as a success
            if (status != 0) {
                throw new IOException("exit status " + status);
            }
        } finally {
            kill(process);
        }
    }

    private static void kill(Process process) {
        synchronized (process) { // makes the finally block wait for a kill in progress
            if (process.isAlive()) {
                Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList().forEach(ProcessHandle::destroyForcibly);
            }
        }
    }
}
