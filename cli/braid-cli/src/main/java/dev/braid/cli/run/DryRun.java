package dev.braid.cli.run;

import dev.braid.cli.console.ExitStatus;
import dev.braid.cli.input.Input;
import dev.braid.cli.input.InputException;
import dev.braid.cli.input.Job;
import dev.braid.cli.output.OutputException;
import dev.braid.cli.output.Screen;
import dev.braid.cli.template.JobCommand;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Prints the commands, quoted for a shell, without running them. */
final class DryRun {

    private final JobCommand command;
    private final int jobs;
    private final Screen screen;

    DryRun(JobCommand command, int jobs, Screen screen) {
        this.command = command;
        this.jobs = jobs;
        this.screen = screen;
    }

    int run(Input input) {
        int status = ExitStatus.OK;
        try (input) {
            while (input.hasNext()) {
                Job job = input.next();
                job.standardInput().release();
                if (job.problem().isEmpty()) {
                    screen.write((out, err) -> print(job, out));
                } else {
                    screen.printError("braid run: " + job + ": " + job.problem());
                    status = ExitStatus.FAILED;
                }
            }
            return status;
        } catch (InputException e) {
            screen.printError("braid run: " + e.getMessage());
            return RunResult.of(e).exitStatus();
        } catch (OutputException e) {
            RunResult result = RunResult.of(e);
            if (!result.isQuiet()) {
                screen.printError("braid run: " + result.reason());
            }
            return result.exitStatus();
        }
    }

    /** Prints a job's command. Slots are assigned round-robin, as if all jobs took the same time. */
    private void print(Job job, OutputStream out) throws IOException {
        int slot = (int) ((job.position() - 1) % jobs) + 1;
        out.write((command.formFor(job, slot).commandLine(job, slot) + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
