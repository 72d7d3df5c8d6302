package dev.braid.cli.task;

import dev.braid.Context;
import dev.braid.TaskTimeoutException;
import dev.braid.cli.input.Job;
import dev.braid.cli.os.Folder;
import dev.braid.cli.os.ResourceShortageException;
import dev.braid.cli.process.ProcessSpec;
import dev.braid.cli.process.SpawnException;
import dev.braid.cli.process.TerminationStatus;
import dev.braid.cli.task.ProcessRunner.ProcessEnd;
import dev.braid.cli.template.CommandForm;
import dev.braid.cli.template.JobCommand;
import dev.braid.cli.template.Template;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.DurationText;
import dev.braid.cli.text.ShellQuoter;
import dev.braid.cli.trace.Trace;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Runs the command of a line as a process. Safe for use by many threads. */
public final class JobRunner {

    /** Receives the events of a running task. */
    public interface Listener {

        /** Called before the process starts. */
        void onStart(CommandForm form, int slot);

        /** Called once, by any thread, as soon as the line has failed. Processes of the task may still be running. */
        void onFailure();
    }

    private final JobCommand command;
    private final ProcessRunner processes;
    private final Trace trace;
    private final BiFunction<Job, Integer, TaskOutput> outputs;
    private final SlotAllocator slots = new SlotAllocator();

    /** The numbers of poison jobs. That verdict stands even if they have left no member for a retry. */
    private final Set<Long> poisonJobs = ConcurrentHashMap.newKeySet();

    /**
     * Creates a runner.
     *
     * @param trace receives the process of each task
     * @param outputs creates the destination of a task's output from its line and slot
     */
    public JobRunner(JobCommand command, ProcessRunner processes, Trace trace, BiFunction<Job, Integer, TaskOutput> outputs) {
        this.command = command;
        this.processes = processes;
        this.trace = trace;
        this.outputs = outputs;
    }

    /**
     * Runs the command until its process group has ended, by itself or because the current context was cancelled. Blocking; ignores
     * interrupts.
     *
     * @param attempt from 1
     */
    public TaskResult run(Job job, int attempt, Listener listener) {
        int slot = slots.acquire();
        TaskOutput output = outputs.apply(job, slot);
        try {
            return new Attempt(job, attempt, slot, output, listener).run();
        } catch (RuntimeException e) {
            output.close();
            throw e;
        } finally {
            slots.release(slot);
        }
    }

    /** One attempt at a line, with one process. */
    private final class Attempt implements ProcessRunner.Listener {

        private final Job job;
        private final int number;
        private final int slot;
        private final TaskOutput output;
        private final Listener listener;
        private final TaskTrace taskTrace;
        private final JobCommand.Launch launch;

        // Used by the task's thread only.
        private Instant start = Instant.now();
        private String member = "";
        private boolean hasTimedOutAtMember;
        private boolean hasVerdict = true;
        private CommandForm form;

        /** Set by the thread that reports the failure first. */
        private final AtomicBoolean isFailureReported = new AtomicBoolean();

        /** The length of the standard output so far. Used by the task's thread only. */
        private long outputBytes;

        Attempt(Job job, int number, int slot, TaskOutput output, Listener listener) {
            this.job = job;
            this.number = number;
            this.slot = slot;
            this.output = output;
            this.listener = listener;
            this.taskTrace = new TaskTrace(trace, output);
            this.form = command.formFor(job, slot);
            this.launch = command.launch(form, job, slot);
        }

        TaskResult run() {
            // The form is checked again, because files that have changed since the line was read may have selected another one.
            String problem = job.withProblem(form.problem(job)).withProblem(output.problem()).problem();
            if (!problem.isEmpty()) {
                return resultWithoutRun(JobOutcome.FAILED, null, problem);
            }
            try {
                output.requireStorage();
                listener.onStart(form, slot);
                return runProcess();
            } catch (SpawnException e) {
                hasVerdict = !e.isShortage();
                return resultWithoutRun(JobOutcome.FAILED, new TerminationStatus(e.exitStatus(), 0), String.valueOf(e.getMessage()));
            } catch (InterruptedException e) {
                hasVerdict = false;
                return resultWithoutRun(outcomeOfStop(Context.current()), null, ""); // interrupted while waiting for room
            } catch (PoisonJobException e) {
                poisonJobs.add(job.number());
                return resultWithoutRun(JobOutcome.FAILED, null, String.valueOf(e.getMessage()));
            } catch (IOException e) {
                hasVerdict = false;
                return resultWithoutRun(JobOutcome.FAILED, null, String.valueOf(e.getMessage()));
            } catch (RuntimeException e) {
                // Stops the run, such as output that cannot be printed, and is no failure of this line.
                result(JobOutcome.CANCELLED, null, "");
                throw e;
            }
        }

        private TaskResult runProcess() throws SpawnException, InterruptedException, IOException {
            Optional<Bytes> processFolder = command.folder(job, slot);
            Map<String, String> variables = variables();
            if (processFolder.isPresent()) {
                try {
                    Folder.createAll(processFolder.get());
                } catch (IOException e) {
                    hasVerdict = !(e instanceof ResourceShortageException); // the name may come from the input
                    return resultWithoutRun(JobOutcome.FAILED, null, String.valueOf(e.getMessage()));
                }
                variables.put("PWD", Folder.realName(processFolder.get()).filter(Bytes::isText).map(Bytes::text).orElse("")); // none rather than a wrong one
            }
            List<Bytes> fallback = launch.fallback().map(other -> other.fill(job, slot)).orElse(List.of());
            var process = new ProcessSpec(launch.preferred().fill(job, slot), fallback, variables, processFolder, job.standardInput());
            ProcessEnd end = processes.run(process, this::takeOutput, taskTrace.err(), this);
            output.finish();
            return result(outcome(end), end.termination(), end.leftBackgroundProcesses() ? describeBackgroundProcesses() : "");
        }

        @Override
        public void onStart(Bytes file, int pid) {
            form = launch.formOf(file, job, slot);
            taskTrace.onStart(file, pid);
        }

        /** Reports the failure as soon as it is certain, while processes of the task may still be running. */
        @Override
        public void onFailure() {
            if (isFailureReported.compareAndSet(false, true)) {
                listener.onFailure();
            }
        }

        @Override
        public void onRequeue() {
            start = Instant.now();
        }

        @Override
        public void onTokenAcquired() {
            start = Instant.now();
        }

        @Override
        public void onMember(String address) {
            member = address;
        }

        @Override
        public void onTimeout() {
            hasTimedOutAtMember = true;
        }

        private JobOutcome outcome(ProcessEnd end) {
            if (end.wasStopped()) {
                return hasTimedOutAtMember ? JobOutcome.TIMEOUT : outcomeOfStop(Context.current());
            }
            return end.termination().isSuccess() ? JobOutcome.OK : JobOutcome.FAILED;
        }

        private void takeOutput(byte[] bytes, int length) throws IOException {
            outputBytes += length;
            taskTrace.out().accept(bytes, length);
        }

        /** Returns the variables of the trace, and the numbers of the line and the slot, also under their names in GNU parallel. */
        private Map<String, String> variables() {
            Map<String, String> variables = new HashMap<>(taskTrace.variables());
            variables.put("BRAID_SEQ", String.valueOf(job.number()));
            variables.put("PARALLEL_SEQ", String.valueOf(job.number()));
            variables.put("BRAID_SLOT", String.valueOf(slot));
            variables.put("PARALLEL_JOBSLOT", String.valueOf(slot));
            return variables;
        }

        private String describeBackgroundProcesses() {
            return "the job left background processes, which were terminated " + DurationText.format(processes.grace())
                    + " after it exited (see --grace)";
        }

        private static JobOutcome outcomeOfStop(Context context) {
            return context.cause().filter(TaskTimeoutException.class::isInstance).isPresent() ? JobOutcome.TIMEOUT : JobOutcome.CANCELLED;
        }

        /** Returns the result of a process that was not started or whose output could not be stored. */
        private TaskResult resultWithoutRun(JobOutcome outcome, @Nullable TerminationStatus termination, String problem) {
            output.finish();
            return result(outcome, termination, problem);
        }

        private TaskResult result(JobOutcome outcome, @Nullable TerminationStatus termination, String problem) {
            TaskResult result = new TaskResult(
                    job.withoutInput(), form, number, slot, member, start, Instant.now(),
                    outcome, hasVerdict || poisonJobs.contains(job.number()), termination, problem, outputBytes, output);
            taskTrace.onEnd(result, this::commandForShell);
            if (outcome.isFailure()) {
                onFailure();
            }
            return result;
        }

        /** Returns the command that runs the line again; empty if the line has none. */
        private String commandForShell() {
            if (!job.problem().isEmpty()) {
                return "";
            }
            String text = form.commandLine(job, slot);
            String separator = form instanceof Template ? " && " : " || exit; "; // && would guard only a script's first command
            return command.folder(job, slot).map(name -> "(cd -- " + ShellQuoter.quote(name) + separator + text + ")").orElse(text)
                    + (job.standardInput().size() == 0 ? "" : " # with block " + job.number() + " as standard input");
        }
    }
}
