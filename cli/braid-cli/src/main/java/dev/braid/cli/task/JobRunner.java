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
import dev.braid.cli.text.Bytes;
import dev.braid.cli.trace.Trace;
import java.io.IOException;
import java.time.Duration;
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

/** Runs a job's command as a process. Thread-safe. */
public final class JobRunner {

    /** Receives the events of a running job. */
    public interface Listener {

        /** Called before the process starts. */
        void onStart(CommandForm form, int slot);

        /** Called once, on any thread, as soon as the attempt has failed. The job's processes may still be running. */
        void onFailure();
    }

    static final String BACKGROUND_TERMINATED = "its background processes outlived the --grace period and were terminated; let them"
            + " finish with wait or a longer --grace, or start them with setsid to keep them running";

    private final JobCommand command;
    private final ProcessRunner processes;
    private final Trace trace;
    private final BiFunction<Job, Integer, JobOutput> outputs;
    private final SlotAllocator slots = new SlotAllocator();

    /**
     * The numbers of the jobs that appear to crash cluster members. Such a job is still considered at fault if its retry fails only because
     * no members are left.
     */
    private final Set<Long> poisonJobs = ConcurrentHashMap.newKeySet();

    /**
     * Creates a runner.
     *
     * @param trace records the process of each job
     * @param outputs creates the output destination for a given job and slot
     */
    public JobRunner(JobCommand command, ProcessRunner processes, Trace trace, BiFunction<Job, Integer, JobOutput> outputs) {
        this.command = command;
        this.processes = processes;
        this.trace = trace;
        this.outputs = outputs;
    }

    /**
     * Runs a job's command, and blocks until its whole process group has exited. Cancelling the current context stops the processes, but an
     * interrupt does not.
     *
     * @param attempt the 1-based attempt number
     */
    public JobResult run(Job job, int attempt, Listener listener) {
        int slot = slots.acquire();
        JobOutput output = outputs.apply(job, slot);
        try {
            return new Attempt(job, attempt, slot, output, listener).run();
        } catch (RuntimeException e) {
            output.close();
            throw e;
        } finally {
            slots.release(slot);
        }
    }

    /** One attempt of a job, which runs one process. */
    private final class Attempt implements ProcessRunner.Listener {

        private final Job job;
        private final int number;
        private final int slot;
        private final JobOutput output;
        private final Listener listener;
        private final JobTrace jobTrace;
        private final JobCommand.Launch launch;

        // Accessed only by the task's thread.
        private Instant start = Instant.now();
        private Duration signalWait = Duration.ZERO;
        private String member = "";
        private boolean hasTimedOutAtMember;
        private boolean hasVerdict = true;
        private CommandForm form;

        /** Set by the thread that reports the failure first. */
        private final AtomicBoolean isFailureReported = new AtomicBoolean();

        /** The length of the standard output so far. Accessed only by the task's thread. */
        private long outputBytes;

        Attempt(Job job, int number, int slot, JobOutput output, Listener listener) {
            this.job = job;
            this.number = number;
            this.slot = slot;
            this.output = output;
            this.listener = listener;
            this.jobTrace = new JobTrace(trace, output);
            this.form = command.formFor(job, slot);
            this.launch = command.launch(form, job, slot);
        }

        JobResult run() {
            // Validate the form again. Whether the command is a program or a script depends on files that may have changed since the job
            // was read.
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
                return resultWithoutRun(outcomeOfStop(Context.current()), null, ""); // interrupted while waiting to start
            } catch (PoisonJobException e) {
                poisonJobs.add(job.number());
                return resultWithoutRun(JobOutcome.FAILED, null, String.valueOf(e.getMessage()));
            } catch (IOException e) {
                hasVerdict = false;
                return resultWithoutRun(JobOutcome.FAILED, null, String.valueOf(e.getMessage()));
            } catch (RuntimeException e) {
                // This exception (for example, a failure to print output) stops the whole run, and is not the job's fault.
                result(JobOutcome.CANCELLED, null, "");
                throw e;
            }
        }

        private JobResult runProcess() throws SpawnException, InterruptedException, IOException {
            Optional<Bytes> directory = command.directory(job, slot);
            Map<String, String> variables = variables();
            if (directory.isPresent()) {
                try {
                    Folder.createAll(directory.get());
                } catch (IOException e) {
                    // Errors other than a resource shortage count against the job, because the directory name may come from its input.
                    hasVerdict = !(e instanceof ResourceShortageException);
                    return resultWithoutRun(JobOutcome.FAILED, null, String.valueOf(e.getMessage()));
                }
                // If the real path is unavailable, an empty PWD is better than an incorrect one.
                variables.put("PWD", Folder.realName(directory.get()).filter(Bytes::isText).map(Bytes::text).orElse(""));
            }
            List<Bytes> fallback = launch.fallback().map(other -> other.fill(job, slot)).orElse(List.of());
            var process = new ProcessSpec(launch.preferred().fill(job, slot), fallback, variables, directory, job.standardInput());
            ProcessEnd end = processes.run(process, this::takeOutput, jobTrace.err(), this);
            signalWait = end.signalWait();
            output.finish();
            if (!end.leftBackgroundProcesses()) {
                return result(outcome(end), end.termination(), "");
            }
            // A status of 0 is withheld, because whatever reads the job log or the JSON lines would take it for a success.
            return result(outcome(end), end.termination().isSuccess() ? null : end.termination(), BACKGROUND_TERMINATED);
        }

        @Override
        public void onStart(Bytes file, int pid) {
            form = launch.formOf(file, job, slot);
            jobTrace.onStart(file, pid);
        }

        /** Reports the failure as soon as it is certain, even if the job's processes are still running. */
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
            return end.isSuccess() ? JobOutcome.OK : JobOutcome.FAILED;
        }

        private void takeOutput(byte[] bytes, int length) throws IOException {
            outputBytes += length;
            jobTrace.out().accept(bytes, length);
        }

        /**
         * Returns the job's additional environment variables: the trace context, the job number and the slot number. Both numbers are also
         * set under GNU parallel's variable names.
         */
        private Map<String, String> variables() {
            Map<String, String> variables = new HashMap<>(jobTrace.variables());
            variables.put("BRAID_SEQ", String.valueOf(job.number()));
            variables.put("PARALLEL_SEQ", String.valueOf(job.number()));
            variables.put("BRAID_SLOT", String.valueOf(slot));
            variables.put("PARALLEL_JOBSLOT", String.valueOf(slot));
            return variables;
        }

        private static JobOutcome outcomeOfStop(Context context) {
            return context.cause().filter(TaskTimeoutException.class::isInstance).isPresent() ? JobOutcome.TIMEOUT : JobOutcome.CANCELLED;
        }

        /** Returns the result of a process that was not started or whose output could not be stored. */
        private JobResult resultWithoutRun(JobOutcome outcome, @Nullable TerminationStatus termination, String problem) {
            output.finish();
            return result(outcome, termination, problem);
        }

        private JobResult result(JobOutcome outcome, @Nullable TerminationStatus termination, String problem) {
            JobResult result = new JobResult(
                    job.withoutInput(), form, number, slot, member, start, Instant.now().minus(signalWait),
                    outcome, hasVerdict || poisonJobs.contains(job.number()), termination, problem, outputBytes, output);
            jobTrace.onEnd(result, () -> command.forShell(job, form, slot));
            if (outcome.isFailure()) {
                onFailure();
            }
            return result;
        }
    }
}
