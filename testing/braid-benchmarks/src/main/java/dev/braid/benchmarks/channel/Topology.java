package dev.braid.benchmarks.channel;

/** The arrangement of senders, channels, stages and receivers. Channels of capacity 0 have no buffer. */
public sealed interface Topology {

    /** Several senders and receivers share one channel. The elements are divided equally among the senders, and among the receivers. */
    record ManyToMany(int capacity, int senders, int receivers, int elements) implements Topology {
        public ManyToMany {
            if (elements % senders != 0 || elements % receivers != 0) {
                throw new IllegalArgumentException(
                        "%d elements cannot be shared equally by %d senders and %d receivers"
                                .formatted(elements, senders, receivers));
            }
        }
    }

    /** Two channels with one sender each, and one receiver that takes from whichever channel has an element. */
    record TwoWaySelect(int capacity, int elements) implements Topology {
        public TwoWaySelect {
            if (elements % 2 != 0) {
                throw new IllegalArgumentException("%d elements cannot be shared equally by 2 senders".formatted(elements));
            }
        }
    }

    /** A chain of stages, each of which receives from the previous one and sends to the next. */
    record Chain(int capacity, int stages, int elements) implements Topology {}

    /** Returns the size of each channel's buffer. */
    int capacity();

    /** Returns the total number of elements sent. */
    int elements();

    /**
     * Returns the element that a sender sends at the given position. Elements are never 0, so losing one changes the sum. They are also
     * small enough to come from the {@code Integer} cache.
     */
    static Integer element(int number) {
        return (number & 63) + 1;
    }

    /** Returns the sum of all elements that are sent. */
    default long sum() {
        return switch (this) {
            case ManyToMany manyToMany -> manyToMany.senders * sum(manyToMany.elements / manyToMany.senders);
            case TwoWaySelect select -> 2 * sum(select.elements / 2);
            case Chain chain -> sum(chain.elements);
        };
    }

    private static long sum(int elements) {
        long sum = 0;
        for (int number = 0; number < elements; number++) {
            sum += element(number);
        }
        return sum;
    }
}
