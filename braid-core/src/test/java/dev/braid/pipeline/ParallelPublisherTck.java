package dev.braid.pipeline;

import dev.braid.FanOut;
import java.util.concurrent.Flow;
import org.reactivestreams.tck.flow.FlowPublisherVerification;
import org.testng.annotations.Test;

/** Verifies the Reactive Streams publisher rules for a pipeline whose upstream stages run on their own threads. */
@Test
public class ParallelPublisherTck extends FlowPublisherVerification<Long> {

    public ParallelPublisherTck() {
        super(new TckEnvironment(), 2_000);
    }

    @Override
    public Flow.Publisher<Long> createFlowPublisher(long elements) {
        return Pipeline.range(0, elements).parallel(FanOut.limit(2), i -> i).buffer(4).publisher();
    }

    @Override
    public Flow.Publisher<Long> createFailedFlowPublisher() {
        return TckFixtures.failedPublisher();
    }

    @Override
    public void required_spec313_cancelMustMakeThePublisherEventuallyDropAllReferencesToTheSubscriber() throws Throwable {
        TckFixtures.checkDroppedReference(super::required_spec313_cancelMustMakeThePublisherEventuallyDropAllReferencesToTheSubscriber);
    }
}
