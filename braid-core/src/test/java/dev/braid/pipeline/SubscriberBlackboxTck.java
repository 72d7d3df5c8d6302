package dev.braid.pipeline;

import java.util.concurrent.Flow;
import org.reactivestreams.tck.flow.FlowSubscriberBlackboxVerification;
import org.testng.annotations.Test;

/** Runs the black-box verification of the Reactive Streams subscriber rules. */
@Test
public class SubscriberBlackboxTck extends FlowSubscriberBlackboxVerification<Integer> {

    public SubscriberBlackboxTck() {
        super(new TckEnvironment());
    }

    @Override
    public Integer createElement(int element) {
        return element;
    }

    @Override
    public Flow.Subscriber<Integer> createFlowSubscriber() {
        return TckFixtures.<Integer>subscribePipeline().subscriber();
    }
}
