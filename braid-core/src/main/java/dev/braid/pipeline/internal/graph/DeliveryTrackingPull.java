package dev.braid.pipeline.internal.graph;

import dev.braid.internal.run.UndeliveredResults;
import dev.braid.pipeline.internal.graph.FusedStage.Withheld;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tracks elements through a fused stage, to deliver or discard those that the stage takes and does not pass on. */
final class DeliveryTrackingPull extends Pull {

    private final UndeliveredResults results;
    private final Withheld withheld;
    private final Pull stage;

    /** The element that the stage took last, or null once it has been accounted for. */
    private @Nullable Object taken;

    DeliveryTrackingPull(Pull upstream, UndeliveredResults results, FusedStage description, boolean handled) {
        this.results = results;
        this.withheld = description.withheld();
        this.stage = description.factory().create(new Intake(upstream), handled);
    }

    private final class Intake extends FusedPull {

        Intake(Pull upstream) {
            super(upstream);
        }

        @Override
        public Object next() throws Exception {
            deliverOrDiscardTaken();
            Object next = upstream.next();
            taken = next;
            return next;
        }

        @Override
        public long emitted() {
            return upstream.emitted();
        }
    }

    /** Accounts for the last element that the stage took, if the stage did not pass it on. */
    private void deliverOrDiscardTaken() {
        if (taken != null) {
            switch (withheld) {
                case RECEIVED -> results.deliver(taken);
                case LISTED -> {} // it is delivered with its list
                case LEFT_OUT -> results.discard(taken);
            }
            taken = null;
        }
    }

    @Override
    public Object next() throws Exception {
        Object next;
        try {
            next = stage.next();
        } catch (Throwable thrown) {
            deliverOrDiscardTaken();
            throw thrown;
        }
        if (next == taken) {
            taken = null;
        }
        deliverOrDiscardTaken();
        if (withheld == Withheld.LISTED && next instanceof List<?> list) {
            results.addList(list);
        }
        return next;
    }

    @Override
    public void close(PipelineCloser closing) {
        stage.close(closing);
    }

    @Override
    public long emitted() {
        return stage.emitted();
    }

    @Override
    public long dropped() {
        return stage.dropped();
    }

    @Override
    public int waiting() {
        return stage.waiting();
    }
}
