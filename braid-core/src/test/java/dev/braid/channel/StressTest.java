package dev.braid.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.test.internal.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Random sends, receives and selects over two channels, with interrupts and timeouts, neither lose nor duplicate elements. */
@Tag("slow")
class StressTest {

    private static final int THREADS = 8;
    private static final int ROUNDS = 20;
    private static final int ELEMENTS = 100;

    static Stream<Arguments> all() {
        List<ThreadKind> virtual = List.of(ThreadKind.VIRTUAL);
        List<ThreadKind> platform = List.of(ThreadKind.PLATFORM);
        List<ThreadKind> both = List.of(ThreadKind.VIRTUAL, ThreadKind.PLATFORM);
        return Stream.of(ChannelKind.RENDEZVOUS, ChannelKind.BUFFERED_1, ChannelKind.BUFFERED_16, ChannelKind.UNLIMITED)
                .flatMap(kind -> Stream.of(virtual, platform, both).map(threads -> Arguments.of(kind, threads)));
    }

    @ParameterizedTest
    @MethodSource("all")
    void every_element_is_received_exactly_once_despite_interrupts_and_timeouts(ChannelKind kind, List<ThreadKind> threads) {
        for (int round = 0; round < ROUNDS; round++) {
            var received = new AtomicIntegerArray(THREADS * ELEMENTS);
            long seed = Seeds.derive(kind + " " + threads + " " + round);
            var cutShort = run(kind, threads, received, new Random(seed));
            for (int element = 0; element < received.length(); element++) {
                assertThat(received.get(element)).as("times that %s was received with seed %s", element, seed).isEqualTo(1);
            }
            assertThat(cutShort).as("waits that were cut short").isPositive();
        }
    }

    /** Runs one round. Returns the number of send and receive attempts that did not succeed, for example due to an interrupt or timeout. */
    private static int run(ChannelKind kind, List<ThreadKind> threads, AtomicIntegerArray received, Random random) {
        Channel<Integer> one = kind.open();
        Channel<Integer> two = kind.open();
        List<TestThread<Integer>> workers = new ArrayList<>();
        List<RandomSender> senders = new ArrayList<>();
        for (int s = 0; s < THREADS; s++) {
            senders.add(new RandomSender(one, two, received, s * ELEMENTS, (s + 1) * ELEMENTS, random.nextLong()));
        }
        for (int t = 0; t < THREADS; t++) {
            RandomSender sender = senders.get(t);
            ThreadKind thread = threads.get(t % threads.size());
            workers.add(TestThread.call(thread, sender::sendAll));
            workers.add(TestThread.call(thread, new RandomReceiver(one, two, received, random.nextLong())::receiveAll));
        }

        var stop = new AtomicBoolean();
        TestThread<Boolean> interrupter = TestThread.run(ThreadKind.PLATFORM, () -> {
            while (!stop.get()) {
                workers.get(random.nextInt(workers.size())).interrupt();
                Thread.yield();
            }
        });
        try {
            TestThread.joinAll(workers);
        } finally {
            stop.set(true);
            interrupter.join();
        }
        return workers.stream().mapToInt(TestThread::result).sum();
    }
}
