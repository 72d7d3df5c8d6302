package dev.braid.pipeline.internal.graph;

/** The branches of one {@link SplitterStage}, opened for one run: distributes the elements of the splitter's input to them. */
public interface Branches extends StageCounters, UnreadBranches.Closer {

    /**
     * Opens a branch for the stage that reads it. Called once for each branch, before {@link #openInput} or during the run.
     *
     * @param capacity of the branch's buffer, if it has one
     */
    Pull branch(int number, OpeningContext opening, int capacity);

    /** Returns whether several branches receive the same element. */
    default boolean sharesElements() {
        return false;
    }

    /** Called before any branch is opened, if functions may do that during the run. */
    void setLaterReaders(UnreadBranches unread);

    /**
     * Opens the input of the splitter. Called after the branches were opened, because only then it is known which handle failed elements.
     * A branch that is opened later on counts as one that does not.
     */
    void openInput(OpeningContext opening, Stage input);

    /** Starts the distribution, unless it was started before. Called by the thread that pulls from the joined branches. */
    void startOnce();

    /** Takes no more elements from the input. Called before the branches are closed. Does not block. */
    void stop();

    /** Cancels and joins the distribution, and closes the input. Called when no branch is read any more. */
    void close(PipelineCloser closing);

    /** Throws the failure of the input, if a branch has been read up to it. Called after {@link #close}. */
    void throwPending() throws Exception;
}
