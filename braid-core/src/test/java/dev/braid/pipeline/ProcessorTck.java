package dev.braid.pipeline;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Flow;
import org.reactivestreams.tck.flow.IdentityFlowProcessorVerification;
import org.testng.annotations.AfterClass;
import org.testng.annotations.Test;

/** Verifies the Reactive Streams processor rules. */
@Test
public class ProcessorTck extends IdentityFlowProcessorVerification<Integer> {

    private final ExecutorService publishers = Executors.newVirtualThreadPerTaskExecutor();

    public ProcessorTck() {
        super(new TckEnvironment(), 2_000);
    }

    @AfterClass
    public void closePublishers() {
        publishers.close();
    }

    @Override
    protected Flow.Processor<Integer, Integer> createIdentityFlowProcessor(int bufferSize) {
        return Pipeline.processor(elements -> elements.map(element -> element));
    }

    @Override
    protected Flow.Publisher<Integer> createFailedFlowPublisher() {
        return TckFixtures.failedPublisher();
    }

    @Override
    public long maxSupportedSubscribers() {
        return 1; // elements are not replayed for a second subscriber
    }

    @Override
    public ExecutorService publisherExecutorService() {
        return publishers;
    }

    @Override
    public Integer createElement(int element) {
        return element;
    }

    @Override
    public void required_spec313_cancelMustMakeThePublisherEventuallyDropAllReferencesToTheSubscriber() throws Throwable {
        TckFixtures.checkDroppedReference(super::required_spec313_cancelMustMakeThePublisherEventuallyDropAllReferencesToTheSubscriber);
    }
}
