package dev.braid.pipeline;

/** Receives the elements that {@link Pipeline#dropFailed(FailureListener, FailureListener...) dropFailed} drops. */
@FunctionalInterface
public interface FailureListener {

    /**
     * Called for each dropped element. If this method throws, the run ends with that exception.
     *
     * @param element the input of the stage that failed. The input's type may differ from the pipeline's element type at {@code dropFailed}
     * @param failure the exception that the stage's function threw
     */
    void accept(Object element, Throwable failure) throws Exception;
}
