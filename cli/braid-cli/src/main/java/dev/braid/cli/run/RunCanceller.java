package dev.braid.cli.run;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.cli.console.Console;
import dev.braid.cli.console.ExitStatus;
import dev.braid.cli.console.SignalCounter;
import dev.braid.cli.os.Signal;
import dev.braid.cli.output.ScratchSpace;
import dev.braid.cli.output.Screen;
import dev.braid.cli.process.Processes;
import dev.braid.cli.task.ProcessRunner;

/**
 * Cancels a run on signals and when the reader of its output is gone. The first signal cancels the run: processes get their grace period
 * and their output is kept. The second kills all processes at once, whatever other threads are waiting for. After the run, the next signal
 * cancels the clean-up, and one more ends this process.
 */
final class RunCanceller {

    /** How long the message about killed processes may take. Only a stalled reader uses this up; a busy machine needs much of it. */
    private static final long KILLED_MESSAGE_MILLIS = 1_000;

    private final Console console;
    private final SignalCounter signalCounter;
    private final Screen screen;
    private final Processes processes;
    private final ProcessRunner runner;
    private final ScratchSpace scratch;
    private final CancellableContext context = Context.current().withCancel();

    private final CancellableContext cleanupContext = Context.current().withCancel();

    /** Written by the run's thread when the run is over. No process runs after that. */
    private volatile boolean isRunOver;

    RunCanceller(Console console, Screen screen, Processes processes, ProcessRunner runner, ScratchSpace scratch) {
        this.console = console;
        this.signalCounter = new SignalCounter(console.signals());
        this.screen = screen;
        this.processes = processes;
        this.runner = runner;
        this.scratch = scratch;
    }

    /** Returns the context of the run. It is cancelled by signals, and when output is to be written that has no reader. */
    Context context() {
        return context;
    }

    /** Starts to listen. A run without output continues when its reader is gone, because none may be needed. */
    void listen(FanOutRun run) {
        console.signals().onSignal(this::handleSignal);
        console.signals().onSuspend(() -> processes.signalAll(Signal.STOP), () -> processes.signalAll(Signal.CONT));
        console.outDescriptor().ifPresent(out -> processes.onReaderGone(out, () -> {
            screen.markReaderGone();
            if (run.hasUnprintedOutput() || screen.hasWritten()) {
                context.cancel(RunStoppedException.readerGone());
            }
        }));
    }

    /** Cancels the run for a user of its page; returns whether it was in progress. */
    boolean cancelFromPage() {
        return !isRunOver && context.cancel(RunStoppedException.onPage());
    }

    /** Marks the run as over. Returns a context for the clean-up, which the next signal cancels. */
    Context finishRun() {
        isRunOver = true;
        return cleanupContext;
    }

    /** Returns the exit status of the command: that of a signal during the clean-up, otherwise the run's. */
    int exitStatus(int exitStatus) {
        return exitStatus < ExitStatus.SIGNAL_BASE && cleanupContext.cause().orElse(null) instanceof RunStoppedException stop
                ? ExitStatus.SIGNAL_BASE + stop.signal()
                : exitStatus;
    }

    private void handleSignal(int signal) {
        int number = signalCounter.next();
        if (number == 0 || (isRunOver && cleanupContext.cancel(RunStoppedException.bySignal(signal)))) {
            return;
        }
        if (number == 1) {
            stop(signal);
        } else {
            kill(signal);
        }
    }

    private void stop(int signal) {
        int running = runner.runningCount();
        context.cancel(RunStoppedException.bySignal(signal));
        if (running > 0) {
            screen.printErrorNow("braid run: stopping: waiting for " + running + (running == 1 ? " job" : " jobs") + " to exit; "
                    + (signal == Signal.INT ? "press Ctrl-C again" : "send a second signal") + " to force quit");
        }
    }

    private void kill(int signal) {
        boolean endsRun = !isRunOver; // before the run ends by this
        processes.killAll();
        scratch.close();
        if (endsRun) {
            tryPrintError((console.canDraw() ? "\n" : "") + "braid run: killed");
        }
        console.signals().die(signal);
    }

    /** Prints a line without waiting for a reader that takes nothing. */
    private void tryPrintError(String line) {
        try {
            Thread.ofPlatform().daemon().start(() -> console.printError(line)).join(KILLED_MESSAGE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
