package dev.braid.channel;

import static dev.braid.channel.Case.after;
import static dev.braid.channel.Case.otherwise;
import static dev.braid.channel.Case.receive;
import static dev.braid.channel.Case.send;

import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Sends a range of elements with randomly chosen methods, retrying each element until it is sent. Also counts any elements that this
 * sender's selects receive.
 */
final class RandomSender {

    private final Sender<Integer> one;
    private final Sender<Integer> two;
    private final Receiver<Integer> back;
    private final AtomicIntegerArray received;
    private final int from;
    private final int to;
    private final Random random;
    private int cutShort;

    RandomSender(Channel<Integer> one, Channel<Integer> two, AtomicIntegerArray received, int from, int to, long seed) {
        this.one = one.sender();
        this.two = two.sender();
        back = two.readOnly();
        this.received = received;
        this.from = from;
        this.to = to;
        random = new Random(seed);
    }

    /**
     * Sends all elements and then closes both senders. Returns the number of attempts that sent nothing, for example due to an interrupt or
     * timeout.
     */
    int sendAll() {
        try {
            for (int element = from; element < to; element++) {
                while (!isSent(element)) {
                    cutShort++;
                }
            }
        } finally { // closeAfter would report the test's random interrupts to the receivers
            two.close();
            one.close();
        }
        return cutShort;
    }

    private boolean isSent(int element) {
        try {
            return sendAnyWay(element, random.nextBoolean() ? one : two);
        } catch (InterruptedException e) {
            return false;
        }
    }

    private boolean sendAnyWay(int element, Sender<Integer> end) throws InterruptedException {
        return switch (random.nextInt(8)) {
            case 0 -> {
                end.send(element);
                yield true;
            }
            case 1 -> end.trySend(element);
            case 2 -> end.trySend(element, moment());
            case 3 -> Select.<Boolean, RuntimeException>select(send(one, element, () -> true), send(two, element, () -> true));
            case 4 -> Select.<Boolean, RuntimeException>select(
                    send(two, element, () -> true), send(one, element, () -> true), after(moment(), () -> false));
            case 5 -> Select.<Boolean, RuntimeException>select(send(end, element, () -> true), otherwise(() -> false));
            case 6 -> Select.<Boolean, RuntimeException>select(send(one, element, () -> true), receive(back, this::receives));
            default -> Select.<Boolean, RuntimeException>select(
                    receive(back, this::receives), send(two, element, () -> true), send(one, element, () -> true), after(moment(), () -> false));
        };
    }

    private boolean receives(int element) {
        received.incrementAndGet(element);
        return false;
    }

    private Duration moment() {
        return Duration.ofNanos(random.nextInt(100_000));
    }
}
