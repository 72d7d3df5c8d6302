package dev.braid.internal.plan;

/**
 * The options for the threads of a run: what kind they are, what state is propagated to them, and how they are stopped.
 *
 * @param computing whether tasks may be CPU-bound for a long time
 */
public record ThreadOptions(boolean threadPerTask, boolean computing, Propagation propagation, Interruption interruption) {

    static final ThreadOptions DEFAULTS = new ThreadOptions(false, false, Propagation.NONE, Interruption.DEFAULTS);

    /** Returns the options for threads that only wait while other threads or machines run the tasks. */
    public ThreadOptions forWaiting() {
        return new ThreadOptions(false, false, Propagation.NONE, interruption);
    }

    public ThreadOptions with(Propagation other) {
        return new ThreadOptions(threadPerTask, computing, other, interruption);
    }

    public ThreadOptions withThreadPerTask() {
        return new ThreadOptions(true, computing, propagation, interruption);
    }

    ThreadOptions withComputing() {
        return new ThreadOptions(threadPerTask, true, propagation, interruption);
    }

    ThreadOptions withPropagation(Propagation propagation) {
        return new ThreadOptions(threadPerTask, computing, propagation, interruption);
    }

    ThreadOptions withInterruption(Interruption interruption) {
        return new ThreadOptions(threadPerTask, computing, propagation, interruption);
    }
}
