package dev.braid.channel;

import static dev.braid.channel.Case.receiveRun;
import static dev.braid.channel.Case.sendRun;
import static dev.braid.channel.Select.select;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A channel does not retain elements that have been received or could not be sent. */
class ElementReleaseTest {

    private static final int MANY = 40;

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThread")
    void elements_that_were_received_can_be_garbage_collected(ChannelKind kind, ThreadKind thread) throws InterruptedException {
        Channel<Object> channel = kind.open();
        List<WeakReference<Object>> sent = new ArrayList<>();
        TestThread<Boolean> sender = TestThread.run(thread, () -> {
            for (int i = 0; i < MANY; i++) {
                channel.send(element(sent));
            }
        });
        for (int i = 0; i < MANY; i++) {
            channel.receive();
        }
        sender.join();

        assertFreed(sent, MANY);

        assertThat(channel.isClosed()).isFalse();
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThread")
    void elements_that_went_through_selects_can_be_garbage_collected(ChannelKind kind, ThreadKind thread) throws InterruptedException {
        Channel<Object> channel = kind.open();
        Channel<Object> never = Channel.rendezvous();
        List<WeakReference<Object>> sent = new ArrayList<>();
        TestThread<Boolean> sender = TestThread.run(thread, () -> {
            for (int i = 0; i < MANY; i++) {
                select(sendRun(channel, element(sent), () -> {}), receiveRun(never, element -> {}));
            }
        });
        for (int i = 0; i < MANY; i++) {
            select(receiveRun(never, element -> {}), receiveRun(channel, element -> {}));
        }
        sender.join();

        assertFreed(sent, MANY);

        assertThat(channel.isClosed() || never.isClosed()).isFalse();
    }

    @ParameterizedTest
    @EnumSource(ChannelKind.class)
    void elements_of_a_drained_channel_can_be_garbage_collected(ChannelKind kind) throws InterruptedException {
        Channel<Object> channel = kind.open();
        List<WeakReference<Object>> sent = new ArrayList<>();
        int size = Math.min(kind.capacity, MANY);
        for (int i = 0; i < size; i++) {
            channel.send(element(sent));
        }
        channel.close();
        Iterator<Object> iterator = channel.iterator();
        while (iterator.hasNext()) {
            iterator.next();
        }

        assertFreed(sent, size);

        assertThat(iterator.hasNext()).isFalse();
        assertThat(channel.isClosed()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#boundedByThread")
    void elements_that_were_not_sent_can_be_garbage_collected(ChannelKind kind, ThreadKind thread) throws InterruptedException {
        Channel<Object> channel = kind.open();
        for (int i = 0; i < kind.capacity; i++) {
            channel.send("before");
        }
        List<WeakReference<Object>> notSent = new ArrayList<>();
        TestThread<Boolean> late = TestThread.call(thread, () -> channel.trySend(element(notSent), Duration.ofMillis(1)));
        assertThat(late.result()).isFalse();
        TestThread<Boolean> interrupted = TestThread.run(thread, () -> channel.send(element(notSent))).awaitParked();
        interrupted.interrupt();
        interrupted.join();
        TestThread<Boolean> selects = TestThread.run(thread, () -> select(sendRun(channel, element(notSent), () -> {}))).awaitParked();
        selects.interrupt();
        selects.join();
        assertThat(channel.trySend(element(notSent))).isFalse();

        assertFreed(notSent, 4);

        TestThread<Boolean> closed = TestThread.run(thread, () -> channel.send(element(notSent))).awaitParked();
        channel.close();
        closed.join();
        assertFreed(notSent, 5);
    }

    private static Object element(List<WeakReference<Object>> all) {
        var element = new Object();
        all.add(new WeakReference<>(element));
        return element;
    }

    private static void assertFreed(List<WeakReference<Object>> all, int size) {
        assertThat(all).hasSize(size);
        for (int tries = 0; tries < 100 && all.stream().anyMatch(reference -> reference.get() != null); tries++) {
            System.gc();
            Thread.yield();
        }
        assertThat(all.stream().filter(reference -> reference.get() != null)).as("references that were not garbage collected").isEmpty();
    }
}
