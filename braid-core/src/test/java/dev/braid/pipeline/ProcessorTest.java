package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests using a pipeline as a {@link Flow.Processor}. */
class ProcessorTest {

    @Test
    void a_processor_applies_its_stages_to_each_element_in_order() {
        Flow.Processor<Integer, String> processor =
                Pipeline.processor(in -> in.parallel(FanOut.limit(4), i -> i * i).map(String::valueOf));

        Pipeline.from(IntStream.range(0, 1000).boxed().toList()).publisher().subscribe(processor);
        RecordingSubscriber<String> subscriber = RecordingSubscriber.subscribeTo(processor, Long.MAX_VALUE);

        assertThat(subscriber.end.join()).isEqualTo("complete");
        assertThat(subscriber.elements()).isEqualTo(IntStream.range(0, 1000).mapToObj(i -> String.valueOf(i * i)).toList());
    }

    @Test
    void a_failure_of_the_pipeline_is_signaled_and_cancels_upstream() throws InterruptedException {
        var cancelled = new CountDownLatch(1);
        Flow.Processor<Integer, Integer> processor = Pipeline.processor(in -> in.map(_ -> {
            throw new IOException("disk on fire");
        }));
        processor.onSubscribe(new Flow.Subscription() {

            @Override
            public void request(long n) {
                processor.onNext(1);
            }

            @Override
            public void cancel() {
                cancelled.countDown();
            }
        });

        assertThat(RecordingSubscriber.subscribeTo(processor, 1).failure()).isInstanceOf(IOException.class);
        cancelled.await();
    }

    @Test
    void a_second_subscriber_is_rejected() {
        Flow.Processor<Integer, Integer> processor = Pipeline.processor(in -> in);
        RecordingSubscriber<Integer> first = RecordingSubscriber.subscribeTo(processor, 1);
        RecordingSubscriber<Integer> second = RecordingSubscriber.subscribeTo(processor, 1);

        assertThat(second.failure())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("Pipeline.processor: its input can be read only once");
        first.subscription().cancel();
    }

    @Test
    void a_processor_connects_a_publisher_with_a_pipeline() throws InterruptedException {
        var publisher = new SubmissionPublisher<Integer>();
        Flow.Processor<Integer, Integer> processor = Pipeline.processor(in -> in.map(i -> i + 1));
        publisher.subscribe(processor);
        Thread thread = Thread.ofVirtual().start(() -> {
            try (publisher) {
                IntStream.range(0, 5000).forEach(publisher::submit);
            }
        });

        assertThat(Pipeline.from(processor).count()).isEqualTo(5000);
        thread.join();
    }
}
