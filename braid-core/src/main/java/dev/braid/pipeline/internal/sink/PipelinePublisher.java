package dev.braid.pipeline.internal.sink;

import dev.braid.pipeline.internal.graph.OpenedPipeline;
import dev.braid.pipeline.internal.graph.PipelineDescription;
import java.util.Objects;
import java.util.concurrent.Flow;

/**
 * Adapts a pipeline to {@link Flow.Publisher}. Each subscription runs the pipeline separately.
 *
 * @param pipeline the pipeline to run
 * @param start when a subscription asks for the first element
 * @param <T> the type of the elements
 */
public record PipelinePublisher<T>(PipelineDescription pipeline, PipelineSubscription.Start start) implements Flow.Publisher<T> {

    @Override
    public void subscribe(Flow.Subscriber<? super T> subscriber) {
        Objects.requireNonNull(subscriber, "subscriber");
        OpenedPipeline opened = null;
        PipelineSubscription subscription;
        try {
            opened = OpenedPipeline.of(pipeline);
            subscription = PipelineSubscription.of(opened, start, subscriber);
        } catch (Throwable thrown) {
            if (opened != null) {
                opened.close().attachTo(thrown);
            }
            new TerminalSignalSender(subscriber).send(thrown);
            return;
        }
        subscription.start();
    }
}
