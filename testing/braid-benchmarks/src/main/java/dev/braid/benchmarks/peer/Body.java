package dev.braid.benchmarks.peer;

/** The function that peers apply to each task. */
@FunctionalInterface
public interface Body {

    /** Returns the task's result. */
    Integer apply(Integer task) throws Exception;

    /** Like {@link #apply}, but for peers that do not allow checked exceptions. */
    default Integer applyUnchecked(Integer task) {
        try {
            return apply(task);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
