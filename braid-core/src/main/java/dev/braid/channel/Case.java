package dev.braid.channel;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One alternative of a {@link Select}: a send, a receive, a timeout or a default, together with the function to call if the case is
 * selected. Cases are immutable and can be used in any number of selects.
 *
 * <p>The function runs on the selecting thread after the case has been selected, so the element has been sent or received even if the
 * function throws. The variants without a result have separate names, such as {@code receiveRun} for {@code receive}, because overloads
 * would be ambiguous for method references.
 *
 * @param <R> the type of the function's result, which the select returns
 * @param <X> the exception that the function may throw in addition to {@link InterruptedException}
 */
public sealed interface Case<R extends @Nullable Object, X extends Exception> permits ChannelCase, AfterCase, OtherwiseCase {

    /**
     * Returns a case that receives an element from {@code channel} and passes it to {@code function}. If the channel is drained, the select
     * throws a {@link ChannelClosedException}.
     */
    static <T, R extends @Nullable Object, X extends Exception> Case<R, X> receive(
            Receiver<T> channel, ElementFunction<? super T, ? extends R, ? extends X> function) {
        return receive(channel, function, ReceiveCase.thrower());
    }

    /**
     * Returns a case that receives an element from {@code channel} and passes it to {@code function}. If the channel is drained, the case
     * calls {@code whenDrained} with the exception that a receive would have thrown.
     */
    static <T, R extends @Nullable Object, X extends Exception> Case<R, X> receive(
            Receiver<T> channel,
            ElementFunction<? super T, ? extends R, ? extends X> function,
            ElementFunction<? super ChannelClosedException, ? extends R, ? extends X> whenDrained) {
        Objects.requireNonNull(channel, "channel");
        Objects.requireNonNull(function, "function");
        Objects.requireNonNull(whenDrained, "whenDrained");
        return new ReceiveCase<>(ReceiveCase.channel(channel), function, whenDrained);
    }

    /** Like {@link #receive(Receiver, ElementFunction)}, but without a result. */
    static <T, X extends Exception> Case<@Nullable Void, X> receiveRun(
            Receiver<T> channel, ElementConsumer<? super T, ? extends X> action) {
        return receive(channel, ReceiveCase.function(action));
    }

    /** Like {@link #receive(Receiver, ElementFunction, ElementFunction)}, but without a result. */
    static <T, X extends Exception> Case<@Nullable Void, X> receiveRun(
            Receiver<T> channel,
            ElementConsumer<? super T, ? extends X> action,
            ElementConsumer<? super ChannelClosedException, ? extends X> whenDrained) {
        Objects.requireNonNull(whenDrained, "whenDrained");
        return receive(channel, ReceiveCase.function(action), ReceiveCase.function(whenDrained));
    }

    /**
     * Returns a case that sends {@code element} to {@code channel} and then calls {@code function}. If the channel is closed, the select
     * throws a {@link ChannelClosedException}.
     */
    static <T, R extends @Nullable Object, X extends Exception> Case<R, X> send(
            Sender<T> channel, T element, CaseCallable<? extends R, ? extends X> function) {
        Objects.requireNonNull(channel, "channel");
        Objects.requireNonNull(function, "function");
        return new SendCase<>(channel, Channel.requireElement(element), function);
    }

    /** Like {@link #send}, but without a result. */
    static <T, X extends Exception> Case<@Nullable Void, X> sendRun(
            Sender<T> channel, T element, CaseRunnable<? extends X> action) {
        return send(channel, element, callable(action));
    }

    /**
     * Returns a timeout case, which is selected if no other case is selected within {@code timeout}. The timeout starts each time the
     * select is called. If the timeout is zero or negative, the select does not block.
     */
    static <R extends @Nullable Object, X extends Exception> Case<R, X> after(
            Duration timeout, CaseCallable<? extends R, ? extends X> function) {
        Objects.requireNonNull(timeout, "timeout");
        Objects.requireNonNull(function, "function");
        return new AfterCase<>(Exchange.nanos(timeout), function);
    }

    /** Like {@link #after}, but without a result. */
    static <X extends Exception> Case<@Nullable Void, X> afterRun(Duration timeout, CaseRunnable<? extends X> action) {
        return after(timeout, callable(action));
    }

    /** Returns a default case, which is selected if no other case is ready immediately. A select with a default case never blocks. */
    static <R extends @Nullable Object, X extends Exception> Case<R, X> otherwise(
            CaseCallable<? extends R, ? extends X> function) {
        Objects.requireNonNull(function, "function");
        return new OtherwiseCase<>(function);
    }

    /** Like {@link #otherwise}, but without a result. */
    static <X extends Exception> Case<@Nullable Void, X> otherwiseRun(CaseRunnable<? extends X> action) {
        return otherwise(callable(action));
    }

    private static <X extends Exception> CaseCallable<@Nullable Void, X> callable(CaseRunnable<? extends X> action) {
        Objects.requireNonNull(action, "action");
        return () -> {
            action.run();
            return null;
        };
    }
}
