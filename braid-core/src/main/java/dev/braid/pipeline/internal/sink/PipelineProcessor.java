package dev.braid.pipeline.internal.sink;

import dev.braid.pipeline.internal.graph.PipelineDescription;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.source.PublisherPull;
import dev.braid.pipeline.internal.source.SubscriberInbox;
import java.util.concurrent.Flow;
import java.util.function.Function;

/** Adapts a pipeline to {@link Flow.Processor}. Incoming elements pass through the pipeline's stages and then go to the subscriber. */
public final class PipelineProcessor<T, R> implements Flow.Processor<T, R> {

    private final SubscriberInbox inbox = new SubscriberInbox();
    private final Flow.Publisher<R> publisher;

    /** Creates a processor. {@code stages} receives the processor's input and builds the pipeline. */
    public PipelineProcessor(Function<Stage, PipelineDescription> stages) {
        PipelineDescription pipeline = stages.apply(PublisherPull.ofProcessor(inbox));
        publisher = new PipelinePublisher<>(pipeline, PipelineSubscription.Start.WHEN_SUBSCRIBED);
    }

    @Override
    public void subscribe(Flow.Subscriber<? super R> subscriber) {
        publisher.subscribe(subscriber);
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        inbox.onSubscribe(subscription);
    }

    @Override
    public void onNext(T element) {
        inbox.onNext(element);
    }

    @Override
    public void onError(Throwable thrown) {
        inbox.onError(thrown);
    }

    @Override
    public void onComplete() {
        inbox.onComplete();
    }
}
