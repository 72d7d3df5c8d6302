package dev.braid.view.internal.log;

/** Receives the lines of a log. Called by one thread at a time. */
public interface LineSink {

    /**
     * Adds a line.
     *
     * @param run the ID of the run that the line belongs to, or 0 for the log header
     * @param line the text, without a line terminator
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

    /** Makes the lines added so far available to readers. */
    void flush();

    /** Signals that the run's last line has been added. */
    default void end(long run) {
        flush();
    }
}
