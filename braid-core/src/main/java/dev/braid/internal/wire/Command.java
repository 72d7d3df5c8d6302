package dev.braid.internal.wire;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;

/** A message from a caller to a member. A member executes each caller's commands in order, exactly once. */
public sealed interface Command extends Message {

    /**
     * Opens a run. Sent before the run's first task.
     *
     * @param function the function and its {@link SentContext} as a {@linkplain Payload#pair pair}; the context is empty if nothing is
     *     propagated
     * @param remainingNanos the time until the deadline; negative if there is none
     * @param keepsResults whether the caller needs all large results even after cancellation
     */
    record Open(int run, RunSettings settings, Payload function, long remainingNanos, boolean keepsResults) implements Command {

        @Override
        public Payload payload() {
            return function;
        }

        @Override
        public Open with(Payload payload) {
            return new Open(run, settings, payload, remainingNanos, keepsResults);
        }
    }

    /**
     * Runs a task.
     *
     * @param task the task's ID, unique among this caller's tasks on this member
     * @param index the index of the task in its run
     * @param attempt how many members have started this task, including this member
     * @param reservation the reservation that holds the task's resources until the task finishes; 0 if the task needs none
     * @param observed the state that observers captured for the function, as a serialized {@link SentContext}; empty if there is none
     * @param startBy the start deadline on the member's clock, or {@link #ANY_TIME}. A task that misses this deadline is reported as
     *     {@link Event.Late}
     */
    record Begin(long task, int run, long index, int attempt, long reservation, Payload argument, Payload observed, long startBy)
            implements Command {

        /** Means that there is no start deadline. */
        public static final long ANY_TIME = Long.MAX_VALUE;

        @Override
        public Payload payload() {
            return argument;
        }

        @Override
        public Begin with(Payload payload) {
            return new Begin(task, run, index, attempt, reservation, payload, observed, startBy);
        }

        @Override
        public long size() {
            return Command.super.size() + observed.size();
        }
    }

    /** Cancels a task. */
    record Cancel(long task) implements Command {}

    /** Asks for the tasks of a run that have not started, because the run is draining. */
    record Recall(int run) implements Command {}

    /** Closes a run, and cancels any remaining tasks. */
    record End(int run) implements Command {}

    /**
     * Requests all of {@code needs} atomically. The member sends {@link Event.Granted} when it grants the reservation.
     *
     * @param reservation the reservation's ID, unique among this caller's reservations on this member; starts at 1
     * @param isInUse whether another member has already granted these needs to a running task. If so, the needs must be counted immediately
     */
    record Reserve(long reservation, List<Need> needs, boolean isInUse) implements Command {}

    /**
     * Like {@link Reserve}, but does not block later reservations. A standby reservation is therefore granted only if the resources happen
     * to be free.
     */
    record Standby(long reservation, List<Need> needs) implements Command {}

    /** Releases a reservation, whether granted or waiting. */
    record Release(long reservation) implements Command {}

    @Override
    default void write(DataOutput out) throws IOException {
        switch (this) {
            case Open(int run, RunSettings settings, Payload function, long remainingNanos, boolean keepsResults) -> {
                out.writeByte(0);
                out.writeInt(run);
                settings.write(out);
                function.write(out);
                out.writeLong(remainingNanos);
                out.writeBoolean(keepsResults);
            }
            case Begin(long task, int run, long index, int attempt, long reservation, Payload argument, Payload observed, long startBy) -> {
                out.writeByte(1);
                out.writeLong(task);
                out.writeInt(run);
                out.writeLong(index);
                out.writeInt(attempt);
                out.writeLong(reservation);
                argument.write(out);
                observed.write(out);
                out.writeLong(startBy);
            }
            case Cancel(long task) -> {
                out.writeByte(2);
                out.writeLong(task);
            }
            case End(int run) -> {
                out.writeByte(3);
                out.writeInt(run);
            }
            case Reserve(long reservation, List<Need> needs, boolean isInUse) -> {
                out.writeByte(4);
                out.writeLong(reservation);
                writeNeeds(out, needs);
                out.writeBoolean(isInUse);
            }
            case Release(long reservation) -> {
                out.writeByte(5);
                out.writeLong(reservation);
            }
            case Standby(long reservation, List<Need> needs) -> {
                out.writeByte(6);
                out.writeLong(reservation);
                writeNeeds(out, needs);
            }
            case Recall(int run) -> {
                out.writeByte(7);
                out.writeInt(run);
            }
        }
    }

    private static void writeNeeds(DataOutput out, List<Need> needs) throws IOException {
        out.writeInt(needs.size());
        for (Need need : needs) {
            need.write(out);
        }
    }

    static Command read(byte kind, DataInput in) throws IOException {
        return switch (kind) {
            case 0 -> new Open(in.readInt(), RunSettings.read(in), Payload.read(in), in.readLong(), in.readBoolean());
            case 1 -> new Begin(
                    in.readLong(), in.readInt(), in.readLong(), in.readInt(), in.readLong(), Payload.read(in), Payload.read(in),
                    in.readLong());
            case 2 -> new Cancel(in.readLong());
            case 3 -> new End(in.readInt());
            case 4 -> new Reserve(in.readLong(), Frames.readList(in, Need::read), in.readBoolean());
            case 5 -> new Release(in.readLong());
            case 6 -> new Standby(in.readLong(), Frames.readList(in, Need::read));
            case 7 -> new Recall(in.readInt());
            default -> throw new IOException("unknown command type " + kind);
        };
    }
}
