package dev.braid.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each element is received exactly once, in the order in which it was sent. */
class OrderSpecTest {

    private static final int MANY = 500;

    private record NumberedElement(int sender, int number) {}

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThreadAndSending")
    void elements_arrive_in_the_order_in_which_they_are_sent(ChannelKind kind, ThreadKind thread, SendMethod method)
            throws InterruptedException {
        Channel<Integer> channel = kind.open();
        TestThread<Boolean> sender = TestThread.run(thread, () -> {
            for (int i = 0; i < MANY; i++) {
                method.send(channel, i);
            }
            channel.close();
        });

        List<Integer> received = new ArrayList<>();
        channel.receiveEach(received::add);

        assertThat(received).isEqualTo(IntStream.range(0, MANY).boxed().toList());
        assertThat(sender.result()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThreadAndReceiving")
    void elements_are_received_in_the_order_in_which_they_were_sent(ChannelKind kind, ThreadKind thread, ReceiveMethod method)
            throws InterruptedException {
        Channel<Integer> channel = kind.open();
        TestThread<List<Integer>> receiver = TestThread.call(thread, () -> {
            List<Integer> received = new ArrayList<>();
            while (received.size() < MANY) {
                received.add(method.receive(channel));
            }
            return received;
        });

        for (int i = 0; i < MANY; i++) {
            channel.send(i);
        }

        assertThat(receiver.result()).isEqualTo(IntStream.range(0, MANY).boxed().toList());
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThread")
    void with_many_senders_the_elements_from_each_sender_arrive_in_order(ChannelKind kind, ThreadKind thread) throws InterruptedException {
        Channel<NumberedElement> channel = kind.open();
        int senders = 4;
        List<TestThread<Boolean>> all = new ArrayList<>();
        Sender<NumberedElement> first = channel.sender();
        first.closeAfter(() -> {
            for (int s = 0; s < senders; s++) {
                int id = s;
                Sender<NumberedElement> own = channel.sender();
                all.add(TestThread.run(thread, () -> {
                    own.closeAfter(() -> {
                        for (int i = 0; i < MANY; i++) {
                            own.send(new NumberedElement(id, i));
                        }
                    });
                }));
            }
            assertThat(first.isClosed()).isFalse();
        });

        List<NumberedElement> received = new ArrayList<>();
        channel.receiveEach(received::add);

        Map<Integer, List<Integer>> bySender = received.stream()
                .collect(Collectors.groupingBy(NumberedElement::sender, Collectors.mapping(NumberedElement::number, Collectors.toList())));
        assertThat(bySender).hasSize(senders).allSatisfy((sender, numbers) -> assertThat(numbers)
                .isEqualTo(IntStream.range(0, MANY).boxed().toList()));
        TestThread.joinAll(all);
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThread")
    void each_element_goes_to_one_receiver_and_each_receiver_gets_its_elements_in_order(ChannelKind kind, ThreadKind thread)
            throws InterruptedException {
        Channel<Integer> channel = kind.open();
        List<TestThread<List<Integer>>> receivers = new ArrayList<>();
        for (int r = 0; r < 4; r++) {
            receivers.add(TestThread.call(thread, () -> {
                List<Integer> received = new ArrayList<>();
                channel.receiveEach(received::add);
                return received;
            }));
        }

        for (int i = 0; i < 4 * MANY; i++) {
            channel.send(i);
        }
        channel.close();

        List<Integer> all = new ArrayList<>();
        for (TestThread<List<Integer>> receiver : receivers) {
            assertThat(receiver.result()).isSorted();
            all.addAll(receiver.result());
        }
        assertThat(all).containsExactlyInAnyOrderElementsOf(IntStream.range(0, 4 * MANY).boxed().toList());
    }

    /** An element whose content is written without synchronization before it is sent. */
    private static final class Parcel {
        int content;
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThread")
    void writes_before_a_send_are_visible_after_the_receive(ChannelKind kind, ThreadKind thread) throws InterruptedException {
        Channel<Parcel> channel = kind.open();
        TestThread<Boolean> sender = TestThread.run(thread, () -> {
            for (int i = 1; i <= MANY; i++) {
                var parcel = new Parcel();
                parcel.content = i;
                channel.send(parcel);
            }
        });

        for (int i = 1; i <= MANY; i++) {
            assertThat(channel.receive().content).isEqualTo(i);
        }
        assertThat(sender.result()).isTrue();
    }
}
