package dev.braid.pipeline.internal.graph;

/** The branches of a {@link SplitterStage}, opened for one run. Distributes the splitter's input elements to those branches. */
public interface Branches extends StageCounters, UnreadBranches.Closer {

    /**
     * Opens a branch for the stage that reads it. Called once for each branch, before {@link #openInput} or during the run.
     *
     * @param capacity the capacity of the branch's buffer, if it has one
     */
    Pull branch(int number, OpeningContext opening, int capacity);

    /** Returns whether several branches receive the same element. */
    default boolean sharesElements() {
        return false;
    }

    /** Sets the tracker for branches that a user function may open later in the run. Called before any branch is opened. */
    void setLaterReaders(UnreadBranches unread);

    /**
     * Opens the splitter's input. Called after the branches have been opened, because only then is it known which branches handle failed
     * elements or may stop early. A branch that is opened later is assumed to do neither.
     */
    void openInput(OpeningContext opening, Stage input);

    /** Starts distributing elements, unless already started. Called by the thread that pulls from the joined branches. */
    void startOnce();

    /** Stops taking elements from the input. Called before the branches are closed. Does not block. */
    void stop();

    /** Stops distributing elements, waits for the distributing task, if any, and closes the input. Called once no branch is being read. */
    void close(PipelineCloser closing);

    /** Throws the input's failure, if any branch was read far enough to reach that failure. Called after {@link #close}. */
    void throwPending() throws Exception;
}
