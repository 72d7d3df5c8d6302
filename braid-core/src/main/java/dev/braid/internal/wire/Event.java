package dev.braid.internal.wire;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * A message from a member to a caller. A caller receives each event exactly once. A member's events arrive in order, except that large
 * events may be overtaken.
 */
public sealed interface Event extends Message {

    /** The first event of each session. It lists the member's tags and the total amount of each of the member's resources. */
    record Offer(Set<String> tags, Map<String, Long> resources) implements Event {}

    /**
     * A task has returned.
     *
     * @param nanos how long the function took
     * @param payload the result, serialized by {@link ObjectCodec}
     */
    record Returned(long task, int run, long nanos, Payload payload) implements Event {

        @Override
        public Returned with(Payload result) {
            return new Returned(task, run, nanos, result);
        }
    }

    /**
     * A task has thrown.
     *
     * @param nanos how long the function took, or {@link #CANCELLATION}
     * @param payload the exception, serialized by {@link ThrownCodec}
     */
    record Threw(long task, long nanos, Payload payload) implements Event {

        /** Marks a {@code CancellationException}, which says nothing about the health of the member or the duration of tasks. */
        public static final long CANCELLATION = -1;

        @Override
        public Threw with(Payload thrown) {
            return new Threw(task, nanos, thrown);
        }
    }

    /**
     * A task was cancelled before it started, or will not finish on this member.
     *
     * @param begun whether its function was called
     */
    record Unfinished(long task, boolean begun) implements Event {}

    /** A task's cancellation has arrived inside a shield, which then finished its work. Sent before the task's completion. */
    record CancelledInShield(long task) implements Event {}

    /** A task was not started, because its {@linkplain Command.Begin#startBy start deadline} had passed. */
    record Late(long task) implements Event {}

    /**
     * The member cannot deserialize a task's element.
     *
     * @param reason the explanation, worded to follow the member's name
     */
    record TaskRefused(long task, String reason) implements Event {}

    /**
     * The member cannot deserialize a run's function, and hands the run's tasks back to the caller.
     *
     * @param reason the explanation, worded to follow the member's name
     */
    record RunRefused(int run, String reason) implements Event {}

    /** A reservation has been granted. */
    record Granted(long reservation) implements Event {}

    /** The caller's lease has expired, and the member has released the reservations that were not assigned to a task. */
    record Expired() implements Event {}

    /** A warning for the caller to log, about a mistake that only the member can detect. */
    record Warning(String text) implements Event {}

    @Override
    default void write(DataOutput out) throws IOException {
        switch (this) {
            case Returned(long task, int run, long nanos, Payload result) -> {
                out.writeByte(0);
                out.writeLong(task);
                out.writeInt(run);
                out.writeLong(nanos);
                result.write(out);
            }
            case Threw(long task, long nanos, Payload thrown) -> {
                out.writeByte(1);
                out.writeLong(task);
                out.writeLong(nanos);
                thrown.write(out);
            }
            case Unfinished(long task, boolean begun) -> {
                out.writeByte(2);
                out.writeLong(task);
                out.writeBoolean(begun);
            }
            case Late(long task) -> {
                out.writeByte(9);
                out.writeLong(task);
            }
            case CancelledInShield(long task) -> {
                out.writeByte(10);
                out.writeLong(task);
            }
            case RunRefused(int run, String reason) -> {
                out.writeByte(3);
                out.writeInt(run);
                Frames.writeText(out, reason);
            }
            case TaskRefused(long task, String reason) -> {
                out.writeByte(4);
                out.writeLong(task);
                Frames.writeText(out, reason);
            }
            case Granted(long reservation) -> {
                out.writeByte(5);
                out.writeLong(reservation);
            }
            case Expired() -> out.writeByte(6);
            case Warning(String text) -> {
                out.writeByte(8);
                Frames.writeText(out, text);
            }
            case Offer(Set<String> tags, Map<String, Long> resources) -> {
                out.writeByte(7);
                out.writeInt(tags.size());
                for (String tag : tags) {
                    Frames.writeText(out, tag);
                }
                out.writeInt(resources.size());
                for (Map.Entry<String, Long> resource : resources.entrySet()) {
                    Frames.writeText(out, resource.getKey());
                    out.writeLong(resource.getValue());
                }
            }
        }
    }

    static Event read(byte kind, DataInput in) throws IOException {
        return switch (kind) {
            case 0 -> new Returned(in.readLong(), in.readInt(), in.readLong(), Payload.read(in));
            case 1 -> new Threw(in.readLong(), in.readLong(), Payload.read(in));
            case 2 -> new Unfinished(in.readLong(), in.readBoolean());
            case 3 -> new RunRefused(in.readInt(), Frames.readText(in));
            case 4 -> new TaskRefused(in.readLong(), Frames.readText(in));
            case 5 -> new Granted(in.readLong());
            case 6 -> new Expired();
            case 7 -> new Offer(Set.copyOf(Frames.readList(in, Frames::readText)), readResources(in));
            case 8 -> new Warning(Frames.readText(in));
            case 9 -> new Late(in.readLong());
            case 10 -> new CancelledInShield(in.readLong());
            default -> throw new IOException("unknown event type " + kind);
        };
    }

    private static Map<String, Long> readResources(DataInput in) throws IOException {
        Map<String, Long> resources = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            resources.put(Frames.readText(in), in.readLong());
        }
        return resources;
    }
}
