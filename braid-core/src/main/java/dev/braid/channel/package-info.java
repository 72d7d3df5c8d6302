/**
 * Go-style channels and select, for code that builds its own stages.
 *
 * <p>A {@link dev.braid.channel.Channel} passes elements from sending threads to receiving threads. A {@link dev.braid.channel.Select}
 * waits on several sends and receives and performs the first one that is ready. Channels start no threads, and work with both virtual and
 * platform threads. If you only need to run tasks and collect their results, use {@code dev.braid.FanOut} instead.
 *
 * <p><b>Closing.</b> A <em>closed</em> channel accepts no more elements. Any send, including one that is already blocked, throws
 * {@link dev.braid.channel.ChannelClosedException} without sending its element. A channel is <em>drained</em> once it is closed and all of
 * its elements have been received. A producer should use {@link dev.braid.channel.Sender#closeAfter}, which tells the receivers whether it
 * has succeeded. So should a consumer that may stop early, or the senders can stay blocked.
 *
 * <p><b>Interruption and cancellation.</b> If a thread is interrupted on entry to a blocking method or while waiting in it, the method
 * throws {@link java.lang.InterruptedException} without sending or receiving an element. The caller's {@code Context} can also be cancelled
 * without an interrupt, as happens in the block of a {@code Scope}. In that case, a blocked method throws a {@code CancelledException} or a
 * {@code DeadlineExceededException}. An operation that does not need to wait succeeds even in a cancelled context, unless its thread is
 * interrupted.
 *
 * <p><b>Memory consistency.</b> Actions before sending an element happen-before actions after receiving it. Actions before closing a
 * channel happen-before the actions of a thread that has seen it closed.
 */
@NullMarked
package dev.braid.channel;

import org.jspecify.annotations.NullMarked;
