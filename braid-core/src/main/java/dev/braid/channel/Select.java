package dev.braid.channel;

import dev.braid.internal.host.Host;
import dev.braid.internal.host.Interrupts;
import dev.braid.internal.host.Spinner;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Waits until one of several {@linkplain Case cases} is ready, and performs only that case.
 *
 * <pre>{@code
 * String news = select(
 *         receive(orders, order -> "order " + order),
 *         receive(alarms, alarm -> "alarm " + alarm),
 *         after(ofSeconds(5), () -> "nothing for five seconds"));
 * }</pre>
 *
 * <p>Instances are immutable and thread-safe. To select in a loop, create one instance with {@link #of(Case[])} and reuse it.
 *
 * @param <R> the result type of the cases' functions
 * @param <X> the exception that the functions may throw in addition to {@link InterruptedException}
 */
public final class Select<R extends @Nullable Object, X extends Exception> {

    private final List<ChannelCase<? extends R, ? extends X>> cases;

    /** The distinct exchanges of all cases, sorted by ID. They are locked in this order. */
    private final Exchange[] exchanges;

    private final @Nullable AfterCase<? extends R, ? extends X> after;
    private final @Nullable OtherwiseCase<? extends R, ? extends X> otherwise;

    private Select(Collection<? extends Case<? extends R, ? extends X>> all) {
        List<ChannelCase<? extends R, ? extends X>> channelCases = new ArrayList<>();
        AfterCase<? extends R, ? extends X> shortestTimeout = null;
        OtherwiseCase<? extends R, ? extends X> otherwiseCase = null;
        int count = 0;
        for (Case<? extends R, ? extends X> each : all) {
            int index = count++;
            switch (Objects.requireNonNull(each, () -> "cases[" + index + "] is null")) {
                case ChannelCase<? extends R, ? extends X> channelCase -> channelCases.add(channelCase);
                case AfterCase<? extends R, ? extends X> timeout -> {
                    if (shortestTimeout == null || timeout.nanos() < shortestTimeout.nanos()) {
                        shortestTimeout = timeout;
                    }
                }
                case OtherwiseCase<? extends R, ? extends X> alternative -> {
                    if (otherwiseCase != null) {
                        throw new IllegalArgumentException("Select: more than one otherwise case was given; only one is allowed");
                    }
                    otherwiseCase = alternative;
                }
            }
        }
        if (count == 0) {
            throw new IllegalArgumentException("Select: no cases were given, so it would block forever; pass at least one");
        }
        cases = List.copyOf(channelCases);
        exchanges = cases.stream()
                .map(ChannelCase::exchange)
                .distinct()
                .sorted(Comparator.comparingLong(exchange -> exchange.id))
                .toArray(Exchange[]::new);
        after = shortestTimeout;
        otherwise = otherwiseCase;
    }

    /**
     * Blocks until one of {@code cases} is ready, performs it, and returns the result of its function. Equivalent to {@link #of(Case[])}
     * followed by {@link #select()}.
     */
    @SafeVarargs
    @SuppressWarnings("varargs") // the array is only read
    public static <R extends @Nullable Object, X extends Exception> R select(Case<? extends R, X>... cases)
            throws X, InterruptedException {
        return new Select<R, X>(Arrays.asList(Objects.requireNonNull(cases, "cases"))).select();
    }

    /**
     * Returns a reusable select over {@code cases}. If there are several timeout cases, only the shortest takes effect.
     *
     * @throws IllegalArgumentException if there are no cases, or more than one {@linkplain Case#otherwise default case}
     */
    @SafeVarargs
    @SuppressWarnings("varargs") // the array is only read
    public static <R extends @Nullable Object, X extends Exception> Select<R, X> of(Case<? extends R, ? extends X>... cases) {
        return new Select<>(Arrays.asList(Objects.requireNonNull(cases, "cases")));
    }

    /** Like {@link #of(Case[])}, but takes a collection. */
    public static <R extends @Nullable Object, X extends Exception> Select<R, X> of(
            Collection<? extends Case<? extends R, ? extends X>> cases) {
        return new Select<>(Objects.requireNonNull(cases, "cases"));
    }

    /**
     * Blocks until one of the cases is ready, performs it, and returns the result of its function. If there is a
     * {@linkplain Case#otherwise default case}, this method does not block and ignores interrupts.
     *
     * <p>If several cases are ready, one is chosen uniformly at random. The other cases send and receive nothing.
     *
     * @throws X if the function of the selected case throws it
     * @throws ChannelClosedException if the selected case sends to a closed channel, or receives from a drained channel and has no
     *     {@code whenDrained} function
     * @throws InterruptedException if the thread is interrupted before any case is performed, or if the function throws this exception
     */
    public R select() throws X, InterruptedException {
        if (otherwise == null && Interrupts.interrupted()) {
            throw new InterruptedException();
        }
        long nanos = after == null ? Exchange.FOREVER : after.nanos();
        long start = Exchange.startTime(nanos);
        int[] order = randomOrder();
        int budget = 0;
        long deadline = 0;
        do {
            for (int index : order) {
                Object outcome = cases.get(index).tryNow();
                if (outcome != null) {
                    if (budget > 0) {
                        spinner().recordOutcome(true);
                    }
                    return cases.get(index).callFunction(outcome);
                }
            }
            if (budget == 0) {
                budget = budget(nanos);
                deadline = budget == 0 ? 0 : Spinner.deadline(budget);
            }
        } while (budget > 0 && Spinner.pause(deadline, 0));
        if (budget > 0) {
            spinner().recordOutcome(false);
        }
        return awaitCase(order, nanos, start);
    }

    /** Tries all cases while holding the locks of all exchanges. If no case is ready, queues an entry for each case and parks. */
    private R awaitCase(int[] order, long nanos, long start) throws X, InterruptedException {
        boolean blocks = otherwise == null && nanos > 0;
        var waiter = new ChannelWaiter();
        var entries = new WaitEntry[blocks ? order.length : 0];
        for (int i = 0; i < entries.length; i++) {
            // Allocate all entries before queueing any, so that an OutOfMemoryError cannot leave entries in the queues.
            entries[i] = cases.get(i).newEntry(waiter, i);
        }
        for (Exchange exchange : exchanges) {
            exchange.lock();
        }
        int selected = -1;
        Object outcome = null;
        try {
            for (int i = 0; i < order.length && outcome == null; i++) {
                selected = order[i];
                outcome = cases.get(selected).tryLocked();
            }
            for (int i = 0; outcome == null && i < entries.length; i++) {
                cases.get(i).enqueue(entries[i]);
            }
        } finally {
            unlock();
        }
        if (outcome != null) {
            return cases.get(selected).callFunction(outcome);
        }
        if (otherwise != null) {
            return otherwise.function().call();
        }
        boolean claimed = blocks && waiter.await(this, nanos, start);
        int index = claimed ? waiter.claimedCase() : -1;
        for (int i = 0; i < entries.length; i++) {
            if (i != index) {
                cases.get(i).removeFromQueue(entries[i]);
            }
        }
        if (claimed) {
            return cases.get(index).callFunction(Exchange.outcome(entries[index]));
        }
        ChannelWaiter.throwIfStopped();
        assert after != null;
        return after.function().call();
    }

    /** Releases all locks, then wakes the claimed thread, if any. A select claims at most one thread. */
    private void unlock() {
        ChannelWaiter toWake = null;
        for (Exchange exchange : exchanges) {
            ChannelWaiter waiter = exchange.releaseLocks();
            toWake = waiter == null ? toWake : waiter;
        }
        if (toWake != null) {
            toWake.wake();
        }
    }

    /** Returns how long to keep trying all cases before parking. */
    private int budget(long nanos) {
        return otherwise != null || nanos < Exchange.MIN_NANOS_TO_SPIN || cases.isEmpty() ? 0 : spinner().budgetNanos();
    }

    /** Returns the first case's spinner, which is used for the whole select. */
    private Spinner spinner() {
        return cases.getFirst().spinner();
    }

    /** Returns the indices of the cases in a random order (Fisher–Yates shuffle). */
    private int[] randomOrder() {
        var order = new int[cases.size()];
        var random = Host.ofCaller().random();
        for (int i = 0; i < order.length; i++) {
            int j = i == 0 ? 0 : random.nextInt(i + 1);
            order[i] = order[j];
            order[j] = i;
        }
        return order;
    }
}
