package dev.braid.internal.wire;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/**
 * The messages for the other side of a session. Each gets a number when it is first sent, from 0 on, and is kept until the {@link Inbox} there
 * has it. Not thread-safe.
 *
 * <p>A large payload goes in parts, and only a window of bytes is under way. So each request and response is soon over, also on a slow link:
 * both sides keep hearing from each other, a cancel need not wait, a loss repeats little, and engines never copy a whole payload.
 */
public final class Outbox {

    static final int WINDOW_BYTES = 256 << 10;

    // The messages without a number.
    private final Deque<Message> express = new ArrayDeque<>();
    private final Deque<Message> queue = new ArrayDeque<>();
    private int cut; // how many bytes of the first payload in the queue are in parts

    private final List<Message> numbered = new ArrayList<>();
    private long first; // the number of the first
    private int sent; // how many are under way
    private long sentBytes;
    private long allBytes;

    /** Returns whether a message travels in parts. */
    public static boolean isLarge(Message message) {
        return message.payload().size() > WINDOW_BYTES;
    }

    public void add(Message message) {
        queue.add(message);
        allBytes += message.size();
    }

    /** Adds a message that is not large, and may overtake those of {@link #add}. */
    public void addExpress(Message message) {
        express.add(message);
        allBytes += message.size();
    }

    /** Removes and returns the messages of {@link #add} that {@code isUnwanted} accepts, unless they were sent in whole. */
    public List<Message> withdraw(Predicate<Message> isUnwanted) {
        if (cut > 0 && isUnwanted.test(queue.getFirst())) {
            addExpress(Part.NONE);
            allBytes += cut;
            cut = 0;
        }
        List<Message> withdrawn = queue.stream().filter(isUnwanted).toList();
        queue.removeIf(isUnwanted);
        withdrawn.forEach(message -> allBytes -= message.size());
        return withdrawn;
    }

    /** Returns whether all messages are confirmed. */
    public boolean isEmpty() {
        return numbered.isEmpty() && unsent() == 0;
    }

    public int unsent() {
        return numbered.size() - sent + express.size() + queue.size();
    }

    /** Returns whether {@link #take} would return a message. */
    public boolean canSend() {
        return unsent() > 0 && sentBytes < WINDOW_BYTES;
    }

    /** Returns whether further messages would not go with the next batch. */
    public boolean isFull() {
        return allBytes >= WINDOW_BYTES;
    }

    /** Returns the approximate size of the unconfirmed messages. */
    public long bytes() {
        return allBytes;
    }

    public Batch take() {
        int start = sent;
        while (canSend()) {
            if (sent == numbered.size()) {
                numberNext();
            }
            sentBytes += numbered.get(sent++).size();
        }
        return new Batch(first + start, new ArrayList<>(numbered.subList(start, sent)));
    }

    /** A message is removed last, so that it is not lost if the heap is full. */
    private void numberNext() {
        Deque<Message> source = express.isEmpty() ? queue : express;
        Message next = source.getFirst();
        if (!isLarge(next)) {
            numbered.add(next);
            source.removeFirst();
            return;
        }
        Payload payload = next.payload();
        var part = new Part(payload.size(), cut == 0, payload, cut, Math.min(WINDOW_BYTES / 2, payload.size() - cut));
        if (cut + part.length() < payload.size()) {
            numbered.add(part);
            cut += part.length();
        } else {
            numbered.addAll(List.of(part, next.with(Payload.EMPTY)));
            cut = 0;
            source.removeFirst();
        }
    }

    /** The other side has all messages before number {@code next}. */
    public void confirm(long next) {
        List<Message> confirmed = numbered.subList(0, (int) Math.max(0, next - first));
        for (Message message : confirmed) {
            allBytes -= message.size();
            if (sent > 0) {
                sent--;
                sentBytes -= message.size();
            }
        }
        first += confirmed.size();
        confirmed.clear();
    }

    /** The messages that are not confirmed are lost. */
    public void sendAgain() {
        sent = 0;
        sentBytes = 0;
    }
}
