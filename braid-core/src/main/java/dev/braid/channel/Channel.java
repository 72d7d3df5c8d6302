package dev.braid.channel;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.braid.internal.context.ChannelAccess;
import java.time.Duration;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A closeable FIFO queue for passing elements between threads. Any number of threads may send and receive.
 *
 * <pre>{@code
 * Channel<Page> pages = Channel.buffered(16);
 * // producer thread
 * pages.closeAfter(() -> {
 *     for (URI url : urls) {
 *         pages.send(fetch(url));
 *     }
 * });
 * // consumer thread
 * pages.closeAfter(() -> { // unblocks the producer if store fails
 *     for (Page page : pages) {
 *         store(page);
 *     }
 * });
 * }</pre>
 *
 * <p>If the producer fails, {@link #closeAfter} makes the consumer fail too, so that it does not mistake partial results for complete ones.
 * An unused channel need not be closed. {@link dev.braid.FanOut#closingDiscarded()} closes a discarded channel or sender, although neither
 * is {@link AutoCloseable}.
 *
 * @param <T> the type of the elements, which are never null
 */
public final class Channel<T> implements Sender<T>, Receiver<T> {

    static {
        ChannelAccess.provide(new ProvidedTypes());
    }

    /** The maximum buffer size. Some JVMs may be unable to allocate a larger array. */
    private static final int MAX_CAPACITY = 1 << 30;

    /** The text that follows the channel's description in an exception message. {@link #DRAINED_TEXT} is used in the same way. */
    static final String CLOSED_TEXT = " does not accept any more elements";

    static final String DRAINED_TEXT = " has no more elements";

    private final Exchange exchange;

    /** The name used in messages, or an empty string if the channel is unnamed. */
    private final String name;

    /** The value of {@link #openSenders} after the last sender has been closed. No more senders can be created in this state. */
    private static final long ALL_CLOSED = -1;

    /**
     * The number of open senders from {@link #sender()}, or {@link #ALL_CLOSED}. The count and the state share one atomic value, so that a
     * new sender cannot be created once the last sender has been closed.
     */
    private final AtomicLong openSenders;

    private Channel(Exchange exchange) {
        this(exchange, new AtomicLong(), "");
    }

    private Channel(Exchange exchange, AtomicLong openSenders, String name) {
        this.exchange = exchange;
        this.openSenders = openSenders;
        this.name = name;
    }

    /** Returns an unbuffered channel, in which each send blocks until a receiver arrives, and vice versa. */
    public static <T> Channel<T> rendezvous() {
        return new Channel<>(Exchange.rendezvous());
    }

    /**
     * Returns a channel with a bounded buffer, which is allocated up front. A send blocks only while the buffer holds {@code capacity}
     * elements. A buffered channel is faster than a {@linkplain #rendezvous() rendezvous} because threads are woken less often.
     *
     * @throws IllegalArgumentException if {@code capacity} is less than 1 or greater than 2<sup>30</sup>
     */
    public static <T> Channel<T> buffered(int capacity) {
        if (capacity < 1) {
            throw new IllegalArgumentException(
                    "Channel.buffered(%d): the capacity must be at least 1; use Channel.rendezvous() for no buffer".formatted(capacity));
        }
        if (capacity > MAX_CAPACITY) {
            throw new IllegalArgumentException("Channel.buffered(%d): the capacity must be at most %d; use Channel.unlimited()"
                    .formatted(capacity, MAX_CAPACITY));
        }
        return new Channel<>(Exchange.over(new RingBuffer(capacity)));
    }

    /**
     * Returns a channel with an unbounded buffer. Sends never block, and the buffer grows to hold all elements that have not been received.
     */
    public static <T> Channel<T> unlimited() {
        return new Channel<>(Exchange.over(new SegmentedBuffer()));
    }

    /**
     * Returns a view of this channel that uses the given name in messages. The view shares all state with this channel.
     *
     * @throws IllegalArgumentException if the name is blank
     */
    @CheckReturnValue
    public Channel<T> withName(String name) {
        if (Objects.requireNonNull(name, "name").isBlank()) {
            throw new IllegalArgumentException("Channel.withName(\"" + name + "\"): the name must not be blank");
        }
        return new Channel<>(exchange, openSenders, name);
    }

    /**
     * Returns a new reference-counted sender. The channel closes automatically when the last of these senders is closed:
     *
     * <pre>{@code
     * // The outer sender keeps the channel open until all tasks have their senders, and fails it if a task never starts.
     * pages.sender().closeAfter(() -> CRAWL.scopeRun((Scope<IOException> scope) -> {
     *     for (Site site : sites) {
     *         Sender<Page> own = pages.sender();
     *         scope.forkRun(() -> own.closeAfter(() -> crawl(site, own)));
     *     }
     * }));
     * }</pre>
     *
     * <p>Use one sender per task. If a sender is closed while another thread is blocked in that sender's {@code send} method, the send
     * continues as long as the channel is open.
     *
     * <p>The failure of one sender closes the channel for all. If the scope can continue without a task, because it retries or tolerates
     * failures or your code cancels forks, share one sender instead:
     * {@code pages.closeAfter(() -> CRAWL.forEach(sites, site -> crawl(site, pages)))}.
     *
     * @throws ChannelClosedException if the channel is closed
     */
    public Sender<T> sender() {
        if (isClosed() || openSenders.getAndUpdate(count -> count == ALL_CLOSED ? ALL_CLOSED : count + 1) == ALL_CLOSED) {
            throw closedException(CLOSED_TEXT + " or senders").unlessCancelled();
        }
        return new CountedSender<>(this);
    }

    /** Called once for each closed {@link CountedSender}. */
    void senderClosed() {
        if (openSenders.updateAndGet(count -> count == 1 ? ALL_CLOSED : count - 1) == ALL_CLOSED) {
            close();
        }
    }

    /** Returns a receive-only view of this channel. The view cannot be cast back to a channel. */
    public Receiver<T> readOnly() {
        return new ReadOnly<>(this);
    }

    /** Returns a view of this channel that can only send and close. The view cannot be cast back to a channel. */
    public Sender<T> writeOnly() {
        return new WriteOnly<>(this);
    }

    /** Returns the number of buffered elements. Elements held by blocked senders are not counted. Does not block. */
    public int size() {
        return exchange.size();
    }

    @Override
    public void send(T element) throws InterruptedException {
        if (!isSent(exchange.send(requireElement(element), Exchange.FOREVER))) {
            throw new AssertionError("a send without a timeout timed out");
        }
    }

    @Override
    public boolean trySend(T element) {
        return isSent(exchange.trySend(requireElement(element)));
    }

    @Override
    public boolean trySend(T element, Duration timeout) throws InterruptedException {
        return isSent(exchange.send(requireElement(element), nanos(timeout)));
    }

    private boolean isSent(Exchange.SendResult result) {
        return switch (result) {
            case SENT -> true;
            case FULL -> false;
            case CLOSED -> throw closedException(CLOSED_TEXT).unlessCancelled();
        };
    }

    static <T> T requireElement(T element) {
        return Objects.requireNonNull(element, "cannot send null; send Optional.empty() if an element may be absent");
    }

    @Override
    public T receive() throws InterruptedException {
        return toOptional(exchange.receive(Exchange.FOREVER)).orElseThrow();
    }

    @Override
    public Optional<T> receiveOrEmpty() throws InterruptedException {
        Object element = exchange.receive(Exchange.FOREVER);
        if (element == Exchange.DRAINED && exchange.cause() == null) {
            return Optional.empty();
        }
        return toOptional(element);
    }

    @Override
    public Optional<T> tryReceive() {
        return toOptional(exchange.tryReceive());
    }

    @Override
    public Optional<T> tryReceive(Duration timeout) throws InterruptedException {
        return toOptional(exchange.receive(nanos(timeout)));
    }

    private Optional<T> toOptional(Object element) {
        if (element == Exchange.DRAINED) {
            throw closedException(DRAINED_TEXT).unlessCancelled();
        }
        return element == Exchange.NOTHING ? Optional.empty() : Optional.of(element(element));
    }

    @Override
    public <X extends Exception> void receiveEach(ElementConsumer<? super T, X> action) throws X, InterruptedException {
        Objects.requireNonNull(action, "action");
        for (Optional<T> next = receiveOrEmpty(); next.isPresent(); next = receiveOrEmpty()) {
            action.accept(next.get());
        }
    }

    @Override
    public Iterator<T> iterator() {
        return new ReceivingIterator<>(this);
    }

    @Override
    public void close() {
        exchange.close(null);
    }

    @Override
    public void close(Throwable cause) {
        exchange.close(Objects.requireNonNull(cause, "cause"));
    }

    @Override
    public boolean isClosed() {
        return exchange.isClosed();
    }

    /** Returns an exception whose message is this channel's description, followed by {@code reason}. */
    ChannelClosedException closedException(String reason) {
        return new ChannelClosedException(this + reason, exchange.cause());
    }

    Exchange exchange() {
        return exchange;
    }

    @SuppressWarnings("unchecked") // the exchange returns only elements that were sent into it
    T element(Object element) {
        return (T) element;
    }

    private static long nanos(Duration timeout) {
        return Exchange.nanos(Objects.requireNonNull(timeout, "timeout"));
    }

    /** Returns a human-readable description with this channel's name, kind and size, and whether it is closed. The format may change. */
    @Override
    public String toString() {
        return "Channel[%s%s%s]".formatted(name.isEmpty() ? "" : name + ", ", exchange, isClosed() ? ", closed" : "");
    }
}
