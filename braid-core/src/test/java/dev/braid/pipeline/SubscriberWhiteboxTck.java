package dev.braid.pipeline;

import java.util.concurrent.Flow;
import org.reactivestreams.tck.SubscriberWhiteboxVerification.SubscriberPuppet;
import org.reactivestreams.tck.SubscriberWhiteboxVerification.WhiteboxSubscriberProbe;
import org.reactivestreams.tck.flow.FlowSubscriberWhiteboxVerification;
import org.testng.annotations.Test;

/** Runs the white-box verification of the Reactive Streams subscriber rules. */
@Test
public class SubscriberWhiteboxTck extends FlowSubscriberWhiteboxVerification<Integer> {

    public SubscriberWhiteboxTck() {
        super(new TckEnvironment());
    }

    @Override
    public Integer createElement(int element) {
        return element;
    }

    @Override
    protected Flow.Subscriber<Integer> createFlowSubscriber(WhiteboxSubscriberProbe<Integer> probe) {
        TckFixtures.SubscribedPipeline<Integer> pipeline = TckFixtures.subscribePipeline();
        return new ProbedSubscriber(pipeline.subscriber(), pipeline.thread(), probe);
    }

    /** Forwards each signal to the subscriber and reports it to the probe. */
    private record ProbedSubscriber(
            Flow.Subscriber<Integer> subscriber, Thread thread, WhiteboxSubscriberProbe<Integer> probe)
            implements Flow.Subscriber<Integer> {

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscriber.onSubscribe(subscription);
            probe.registerOnSubscribe(new SubscriberPuppet() {

                @Override
                public void triggerRequest(long elements) {
                    // Nothing to do, because the pipeline has already requested more elements than the TCK asks for.
                }

                @Override
                public void signalCancel() {
                    thread.interrupt();
                }
            });
        }

        @Override
        public void onNext(Integer element) {
            subscriber.onNext(element);
            probe.registerOnNext(element);
        }

        @Override
        public void onError(Throwable thrown) {
            subscriber.onError(thrown);
            probe.registerOnError(thrown);
        }

        @Override
        public void onComplete() {
            subscriber.onComplete();
            probe.registerOnComplete();
        }
    }
}
