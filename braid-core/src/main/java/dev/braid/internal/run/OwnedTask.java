package dev.braid.internal.run;

/** A task whose element is a result of an earlier pipeline stage. The pipeline discards that result unless user code receives it. */
public interface OwnedTask extends Wrapper {

    /** Called when the element goes to the policy's action for unstarted tasks. */
    void onHandedOver();
}
