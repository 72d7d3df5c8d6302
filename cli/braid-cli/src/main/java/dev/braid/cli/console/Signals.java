package dev.braid.cli.console;

import java.util.function.IntConsumer;

/** Signals to this process: Ctrl-C, {@code kill}, a closed terminal. */
public interface Signals {

    /** Calls {@code action} with the number of each signal from now on, possibly from several threads at once. */
    void onSignal(IntConsumer action);

    /** Calls {@code before} when this process is about to be suspended, as by Ctrl-Z, and {@code after} when it continues. */
    void onSuspend(Runnable before, Runnable after);

    /** Returns the current time in nanoseconds, as {@link System#nanoTime} does, to tell a second signal from a duplicate. */
    long nanoTime();

    /** Ends this process at once by the default action of the signal. */
    void die(int signal);
}
