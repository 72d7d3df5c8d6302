package dev.braid.view.internal.log;

/** Receives the lines of a log. Called by one thread at a time. */
public interface LineSink {

    /**
     * Adds a line.
     *
     * @param run the run that it belongs to; 0 for the beginning of the log
     * @param line without its end
     */
    void add(long run, String line);

    /** Adds a line about the tasks of a run. Returns true if the sink is full and needs a call to {@link #replaceTasks}. */
    default boolean addTasks(long run, String line) {
        add(run, line);
        return false;
    }

    /** Adds a line that summarizes all earlier lines about the tasks of a run, which the sink may then discard. */
    default void replaceTasks(long run, String summary) {
        add(run, summary);
    }

    /** No more lines follow for a moment: those so far should reach their reader. */
    void flush();

    /** No more lines follow for this run. */
    default void end(long run) {
        flush();
    }
}
