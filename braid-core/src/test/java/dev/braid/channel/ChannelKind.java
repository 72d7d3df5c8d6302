package dev.braid.channel;

import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;

/** The kinds of channels, with argument providers for tests that run once for each kind. */
enum ChannelKind {
    RENDEZVOUS(0),
    BUFFERED_1(1),
    BUFFERED_3(3),
    BUFFERED_16(16),
    UNLIMITED(Integer.MAX_VALUE);

    /** How many elements the channel accepts without a receiver. */
    final int capacity;

    ChannelKind(int capacity) {
        this.capacity = capacity;
    }

    <T> Channel<T> open() {
        return switch (this) {
            case RENDEZVOUS -> Channel.rendezvous();
            case UNLIMITED -> Channel.unlimited();
            default -> Channel.buffered(capacity);
        };
    }

    /** Returns a full channel with the elements "before 0", "before 1", … */
    Channel<String> full() {
        Channel<String> channel = open();
        for (int i = 0; i < capacity; i++) {
            channel.trySend("before " + i);
        }
        return channel;
    }

    /** The kinds that can be full. */
    static Stream<ChannelKind> bounded() {
        return Arrays.stream(values()).filter(kind -> kind != UNLIMITED);
    }

    /** The kinds that have a buffer. */
    static Stream<ChannelKind> withBuffer() {
        return Arrays.stream(values()).filter(kind -> kind != RENDEZVOUS);
    }

    static Stream<Arguments> byThread() {
        return Arrays.stream(values()).flatMap(ChannelKind::onEach);
    }

    static Stream<Arguments> boundedByThread() {
        return bounded().flatMap(ChannelKind::onEach);
    }

    static Stream<Arguments> byThreadAndSending() {
        return byThread().flatMap(ChannelKind::withEachSending);
    }

    static Stream<Arguments> boundedByThreadAndSending() {
        return boundedByThread().flatMap(ChannelKind::withEachSending);
    }

    static Stream<Arguments> byThreadAndReceiving() {
        return byThread().flatMap(ChannelKind::withEachReceiving);
    }

    private Stream<Arguments> onEach() {
        return Arrays.stream(ThreadKind.values()).map(thread -> Arguments.of(this, thread));
    }

    private static Stream<Arguments> withEachSending(Arguments kindAndThread) {
        return Arrays.stream(SendMethod.values()).map(method -> plus(kindAndThread, method));
    }

    private static Stream<Arguments> withEachReceiving(Arguments kindAndThread) {
        return Arrays.stream(ReceiveMethod.values()).map(method -> plus(kindAndThread, method));
    }

    private static Arguments plus(Arguments some, Object one) {
        return Arguments.of(Stream.concat(Arrays.stream(some.get()), Stream.of(one)).toArray());
    }
}
