package dev.braid.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Interrupted threads that contend for one channel all finish, even if they far outnumber the CPUs. */
class ContentionTest {

    private static final int THREADS = 50;

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThread")
    void non_blocking_methods_return_when_many_interrupted_threads_contend(ChannelKind kind, ThreadKind thread) {
        Channel<Integer> channel = kind.open();
        List<TestThread<Boolean>> crowd = new ArrayList<>();
        for (int t = 0; t < THREADS; t++) {
            crowd.add(TestThread.run(thread, () -> {
                Thread.currentThread().interrupt();
                for (int i = 0; i < 5_000; i++) {
                    channel.trySend(i);
                    channel.size();
                    channel.tryReceive();
                }
            }));
        }

        TestThread.joinAll(crowd);

        assertThat(crowd).allMatch(TestThread::returned).allMatch(TestThread::wasInterrupted);
    }
}
