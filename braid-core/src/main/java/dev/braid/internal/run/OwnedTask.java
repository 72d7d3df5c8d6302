package dev.braid.internal.run;

import org.jspecify.annotations.Nullable;

/** A task whose element is a result of an earlier pipeline stage. The pipeline discards that result unless user code receives it. */
public interface OwnedTask extends Wrapper {

    /** Returns whether {@code result} is the task's own element, meaning that the function returned its input. */
    boolean isPassedOnAs(@Nullable Object result);

    /** Undoes the loan of the element to the task's function. Called if that function was remote, and no member has started it. */
    void takeBack();

    /** Called when the element is passed to the policy's handler for unstarted tasks. */
    void onHandedOver();
}
