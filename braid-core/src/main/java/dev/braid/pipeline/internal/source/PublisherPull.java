package dev.braid.pipeline.internal.source;

import dev.braid.internal.plan.DiscardHandler;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.SingleUseGuard;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.Stage.Trait;
import dev.braid.pipeline.internal.graph.StageDescription;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/** Emits the elements of a publisher. The pulling thread subscribes to the publisher, requests elements and waits for them. */
public final class PublisherPull extends SourcePull {

    private final SubscriberInbox inbox;
    private final SourceDrain drain;

    /**
     * The publisher, until the first call to {@link #next} subscribes to it. Null after that call, and always null for a processor's input.
     */
    private Flow.@Nullable Publisher<?> publisher;

    private PublisherPull(OpeningContext opening, SubscriberInbox inbox, Flow.@Nullable Publisher<?> publisher) {
        super(opening);
        this.inbox = inbox;
        this.drain = new SourceDrain(opening);
        drain.onDrain(inbox::wake);
        this.publisher = publisher;
    }

    /**
     * Describes a source that subscribes to the publisher once per run. The source's buffer is not filled by a separate task, and the
     * publisher may emit on the requesting thread.
     *
     * @param discards receives the elements that the source will never emit
     */
    public static Stage of(Flow.Publisher<?> publisher, DiscardHandler discards) {
        StageDescription.Opener opener = (opening, capacity) -> {
            // An inner pipeline captures its values on demand, so ask for them only if there is an action.
            DiscardHandler ofRun = discards == DiscardHandler.NONE ? discards : discards.with(opening.contextSnapshot().state());
            return new PublisherPull(opening, new SubscriberInbox(capacity, ofRun), publisher);
        };
        return StageDescription.source("publisher", opener, Trait.UNREPEATABLE);
    }

    /**
     * Describes the input of a processor. The user, rather than this source, subscribes {@code inbox} to a publisher. The source can be run
     * only once.
     */
    public static Stage ofProcessor(SubscriberInbox inbox) {
        var once = new SingleUseGuard();
        StageDescription.Opener opener = (opening, capacity) -> {
            once.useIn("Pipeline.processor", "subscribe to it once, and use the given pipeline only once in its function");
            inbox.setCapacity(capacity);
            return new PublisherPull(opening, inbox, null);
        };
        return StageDescription.source("processor", opener, Trait.UNREPEATABLE);
    }

    @Override
    public Object next() throws Exception {
        checkpoint();
        Flow.Publisher<?> unsubscribed = publisher;
        if (unsubscribed != null) {
            publisher = null;
            unsubscribed.subscribe(inbox);
        }
        Object next = inbox.take(opening());
        return next == Signal.END ? next : emit(next);
    }

    /** Leaves the exception to the inbox, which first emits the elements that it has received. */
    @Override
    void onDrain() {
        if (publisher != null) {
            super.onDrain();
        }
    }

    @Override
    public void close(PipelineCloser closing) {
        drain.close();
        closing.run(() -> {
            inbox.close();
            return true;
        });
    }

    @Override
    public int waiting() {
        return inbox.waiting();
    }
}
