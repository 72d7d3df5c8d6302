package dev.braid.cli.console;

import java.util.function.IntConsumer;

/** Handles the signals that this process receives, for example from Ctrl-C, {@code kill} or a closed terminal. */
public interface Signals {

    /** Registers an action that receives the number of each termination signal. It may be called from several threads at once. */
    void onSignal(IntConsumer action);

    /** Calls {@code before} when this process is about to be suspended (Ctrl-Z), and {@code after} when it resumes. */
    void onSuspend(Runnable before, Runnable after);

    /** Returns the current time, like {@link System#nanoTime}. Used to detect duplicate signals. */
    long nanoTime();

    /** Terminates this process immediately, using the signal's default action. */
    void die(int signal);
}
