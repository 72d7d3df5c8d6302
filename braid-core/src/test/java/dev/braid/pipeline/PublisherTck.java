package dev.braid.pipeline;

import java.util.concurrent.Flow;
import org.reactivestreams.tck.flow.FlowPublisherVerification;
import org.testng.annotations.Test;

/** Verifies the Reactive Streams publisher rules. */
@Test
public class PublisherTck extends FlowPublisherVerification<Long> {

    public PublisherTck() {
        super(new TckEnvironment(), 2_000);
    }

    @Override
    public Flow.Publisher<Long> createFlowPublisher(long elements) {
        return Pipeline.range(0, elements).map(i -> i).publisher();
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
