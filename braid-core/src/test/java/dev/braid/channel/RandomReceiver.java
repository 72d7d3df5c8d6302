package dev.braid.channel;

import static dev.braid.channel.Case.after;
import static dev.braid.channel.Case.otherwise;
import static dev.braid.channel.Case.receive;

import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicIntegerArray;

/** Receives with randomly chosen methods until both channels are drained, and counts how often each element arrives. */
final class RandomReceiver {

    private static final int NO_ELEMENT = -1;

    private final Channel<Integer> one;
    private final Channel<Integer> two;
    private final AtomicIntegerArray received;
    private final Random random;
    private boolean oneIsDrained;
    private boolean twoIsDrained;
    private int cutShort;

    RandomReceiver(Channel<Integer> one, Channel<Integer> two, AtomicIntegerArray received, long seed) {
        this.one = one;
        this.two = two;
        this.received = received;
        random = new Random(seed);
    }

    /**
     * Receives until both channels are drained. Returns the number of attempts that got no element, for example due to an interrupt or
     * timeout.
     */
    int receiveAll() {
        while (!oneIsDrained || !twoIsDrained) {
            try {
                int element = next();
                if (element == NO_ELEMENT) {
                    cutShort++;
                } else {
                    received.incrementAndGet(element);
                }
            } catch (InterruptedException e) {
                cutShort++;
            }
        }
        return cutShort;
    }

    private int next() throws InterruptedException {
        if (oneIsDrained || twoIsDrained || random.nextBoolean()) {
            return oneIsDrained || (!twoIsDrained && random.nextBoolean()) ? receiveFrom(two) : receiveFrom(one);
        }
        return switch (random.nextInt(3)) {
            case 0 -> Select.<Integer, RuntimeException>select(case1(), case2());
            case 1 -> Select.<Integer, RuntimeException>select(case2(), case1(), after(moment(), () -> NO_ELEMENT));
            default -> Select.<Integer, RuntimeException>select(case2(), otherwise(() -> NO_ELEMENT), case1());
        };
    }

    private Case<Integer, RuntimeException> case1() {
        return receive(one, element -> element, closed -> markDrained(one));
    }

    private Case<Integer, RuntimeException> case2() {
        return receive(two, element -> element, closed -> markDrained(two));
    }

    private int receiveFrom(Channel<Integer> channel) throws InterruptedException {
        try {
            return switch (random.nextInt(6)) {
                case 0 -> channel.receive();
                case 1 -> elementOrMarkDrained(channel, channel.receiveOrEmpty());
                case 2 -> channel.tryReceive().orElse(NO_ELEMENT);
                case 3 -> channel.tryReceive(moment()).orElse(NO_ELEMENT);
                case 4 -> receiveByIterator(channel);
                default -> Select.<Integer, RuntimeException>select(
                        receive(channel, element -> element, closed -> markDrained(channel)), after(moment(), () -> NO_ELEMENT));
            };
        } catch (ChannelClosedException e) {
            return markDrained(channel);
        }
    }

    private int elementOrMarkDrained(Channel<Integer> channel, Optional<Integer> element) {
        return element.orElseGet(() -> markDrained(channel));
    }

    private int receiveByIterator(Channel<Integer> channel) throws InterruptedException {
        var iterator = channel.iterator();
        try {
            return iterator.hasNext() ? iterator.next() : markDrained(channel);
        } catch (CancellationException e) {
            if (!Thread.interrupted()) {
                throw new AssertionError("the iterator threw without preserving the interrupt status", e);
            }
            throw new InterruptedException();
        }
    }

    private int markDrained(Channel<Integer> channel) {
        if (channel == one) {
            oneIsDrained = true;
        } else {
            twoIsDrained = true;
        }
        return NO_ELEMENT;
    }

    private Duration moment() {
        return Duration.ofNanos(random.nextInt(100_000));
    }
}
