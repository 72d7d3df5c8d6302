package dev.braid.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.internal.host.Cancellation;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Like an interrupt, cancelling the caller's context aborts a wait without sending or receiving an element. */
class CancelledWaitTest {

    private static final int ROUNDS = 10;

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThreadAndReceiving")
    void a_receiver_cancelled_during_a_send_either_gets_the_element_or_throws_without_taking_it(
            ChannelKind kind, ThreadKind thread, ReceiveMethod method)
            throws InterruptedException {
        for (int round = 0; round < ROUNDS; round++) {
            Channel<String> channel = kind.open();
            CancellableContext context = Context.current().withCancel();
            TestThread<String> receiver =
                    TestThread.call(thread, () -> context.call(() -> method.receive(channel))).awaitParked();
            TestThread<Boolean> canceller = TestThread.run(thread, context::cancel);

            boolean sent = channel.trySend("one"); // on a rendezvous channel, this succeeds only if the receiver is still waiting

            canceller.join();
            if (receiver.returned()) {
                assertThat(sent).isTrue();
                assertThat(receiver.result()).isEqualTo("one");
                assertThat(channel.tryReceive()).as("a duplicate of the received element").isEmpty();
            } else {
                assertThat(receiver.thrown()).isInstanceOf(CancelledException.class);
                assertThat(channel.tryReceive()).isEqualTo(sent ? Optional.of("one") : Optional.empty());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#boundedByThreadAndSending")
    void a_sender_cancelled_during_a_receive_either_sends_its_element_or_throws_without_sending(
            ChannelKind kind, ThreadKind thread, SendMethod method)
            throws InterruptedException {
        for (int round = 0; round < ROUNDS; round++) {
            Channel<String> channel = kind.full();
            CancellableContext context = Context.current().withCancel();
            TestThread<Boolean> sender =
                    TestThread.run(thread, () -> context.run(() -> method.send(channel, "one"))).awaitParked();
            TestThread<Boolean> canceller = TestThread.run(thread, context::cancel);

            int found = channel.tryReceive().filter("one"::equals).isPresent() ? 1 : 0;

            canceller.join();
            boolean sent = sender.returned();
            if (!sent) {
                assertThat(sender.thrown()).isInstanceOf(CancelledException.class);
            }
            for (Optional<String> next = channel.tryReceive(); next.isPresent(); next = channel.tryReceive()) {
                found += next.filter("one"::equals).isPresent() ? 1 : 0;
            }
            assertThat(found).isEqualTo(sent ? 1 : 0);
        }
    }

    /** An operation that does not need to wait succeeds, so cancelled code can still drain a channel. */
    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThreadAndReceiving")
    void a_cancelled_receiver_gets_available_elements_but_does_not_wait(ChannelKind kind, ThreadKind thread, ReceiveMethod method) {
        Channel<String> channel = kind.open();
        CancellableContext context = Context.current().withCancel();
        context.cancel();
        if (kind == ChannelKind.RENDEZVOUS) {
            TestThread.run(thread, () -> channel.send("one")).awaitParked();
        } else {
            channel.trySend("one");
        }

        TestThread<String> first = TestThread.call(thread, () -> context.call(() -> method.receive(channel)));
        assertThat(first.result()).isEqualTo("one");
        TestThread<String> second = TestThread.call(thread, () -> context.call(() -> method.receive(channel)));
        assertThat(second.thrown()).isInstanceOf(CancelledException.class);
    }

    /** The receiver may park on a lock while registering for cancellation. Parking there must not consume the wakeup from a sender. */
    @ParameterizedTest
    @EnumSource(ReceiveMethod.class)
    void an_element_sent_while_the_receiver_registers_for_cancellation_is_received(ReceiveMethod method) throws Exception {
        Channel<String> channel = Channel.buffered(1);
        var asked = new AtomicBoolean();
        Cancellation context = new Cancellation() {
            @Override
            public void registerWakeUp() {
                if (asked.compareAndSet(false, true)) {
                    channel.trySend("one");
                    LockSupport.parkNanos(1);
                }
            }

            @Override
            public boolean isCancelled() {
                return false;
            }

            @Override
            public void throwIfCancelled() {}
        };

        String received = ScopedValue.where(Cancellation.CALLER, () -> context).call(() -> method.receive(channel));

        assertThat(received).isEqualTo("one");
    }

    @Test
    void a_call_that_need_not_wait_succeeds_in_a_cancelled_context() throws InterruptedException {
        Channel<String> channel = Channel.buffered(1);
        CancellableContext cancelled = Context.current().withCancel();
        cancelled.cancel();

        cancelled.run(() -> {
            channel.send("tea");
            assertThat(channel.receive()).isEqualTo("tea");
            assertThatThrownBy(channel::receive).isInstanceOf(CancelledException.class);
        });
    }
}
