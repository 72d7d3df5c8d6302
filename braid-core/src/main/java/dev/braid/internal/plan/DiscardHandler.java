package dev.braid.internal.plan;

import dev.braid.TaskConsumer;
import dev.braid.internal.context.CapturedState;
import dev.braid.internal.context.ChannelAccess;
import dev.braid.internal.context.Cleanup;
import dev.braid.internal.host.BraidLog;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Calls a policy's actions for objects that would otherwise be lost: results that no caller receives
 * ({@link dev.braid.FanOut#handlingDiscarded}), and tasks that never started ({@link dev.braid.FanOut#handlingUnstarted}). The actions run
 * in a shield, like {@code onCancel} actions, because the calling task may have been cancelled. Exceptions from the actions are logged.
 *
 * <p>An action either <em>releases</em> a resource ({@link dev.braid.FanOut#closingDiscarded}), or may <em>undo</em> a task's work. A
 * pipeline releases more results than it undoes.
 */
public final class DiscardHandler {

    public static final DiscardHandler NONE = new DiscardHandler("discarded results", List.of(), CapturedState.NONE);
    static final DiscardHandler NONE_FOR_TASKS = new DiscardHandler("unstarted tasks", List.of(), CapturedState.NONE);

    /** The action of {@link dev.braid.FanOut#closingDiscarded()}. */
    public static final TaskConsumer<AutoCloseable, Exception> CLOSE = AutoCloseable::close;

    public static final DiscardHandler CLOSING = NONE.withRelease(AutoCloseable.class, CLOSE);

    /** The phrase that messages use for the handled objects. */
    private final String objects;

    private final List<Rule> rules;
    private final boolean closes;

    /** The state of the caller on whose behalf the actions run. A handler that combines others starts without any. */
    private final CapturedState state;

    /** {@code key} is null unless the user has given an undo action a key function. */
    private record Rule(
            Class<?> type, Predicate<Object> applies, TaskConsumer<Object, ?> action, Effect effect, @Nullable KeyFunction key) {

        Rule except(Predicate<Object> exempt) {
            return new Rule(type, applies.and(exempt.negate()), action, effect, key);
        }
    }

    private interface KeyFunction extends Function<Object, @Nullable Object> {}

    private enum Effect { RELEASE, UNDO }

    private DiscardHandler(String objects, List<Rule> rules, CapturedState state) {
        this.state = state;
        this.objects = objects;
        this.rules = rules;
        this.closes = !rules.isEmpty() && rules.stream().anyMatch(rule -> rule.action.equals(CLOSE));
    }

    <R> DiscardHandler with(Class<R> type, TaskConsumer<? super R, ?> action) {
        return with(type, action, Effect.UNDO, null);
    }

    @SuppressWarnings("unchecked") // called only with results of this type
    <R> DiscardHandler with(Class<R> type, Function<? super R, ? extends @Nullable Object> key, TaskConsumer<? super R, ?> action) {
        Objects.requireNonNull(key, "key");
        return with(type, action, Effect.UNDO, result -> key.apply((R) result));
    }

    <R> DiscardHandler withRelease(Class<R> type, TaskConsumer<? super R, ?> action) {
        return with(type, action, Effect.RELEASE, null);
    }

    @SuppressWarnings("unchecked") // called only with results of this type
    private <R> DiscardHandler with(Class<R> type, TaskConsumer<? super R, ?> action, Effect effect, @Nullable KeyFunction key) {
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(action, "action");
        List<Rule> all = new ArrayList<>(rules);
        all.add(new Rule(BoxedTypes.of(type), _ -> true, (TaskConsumer<Object, ?>) action, effect, key));
        return new DiscardHandler(objects, List.copyOf(all), state);
    }

    /** Returns a handler whose actions run with {@code captured} installed. */
    public DiscardHandler with(CapturedState captured) {
        return rules.isEmpty() || captured == state ? this : new DiscardHandler(objects, rules, captured);
    }

    /** Returns a handler that tries this handler's actions first, and falls back to {@code other} if no action matches the result. */
    public DiscardHandler and(DiscardHandler other) {
        if (other == this || other == NONE) {
            return this;
        }
        return this == NONE ? other : ofRules(Stream.concat(rules.stream(), other.rules.stream()));
    }

    /** Returns a handler that tries the actions of {@code handlers} that only release a resource, in order. */
    public static DiscardHandler releasesOf(List<DiscardHandler> handlers) {
        return ofRules(handlers.stream().flatMap(each -> each.rules.stream()).filter(rule -> rule.effect == Effect.RELEASE));
    }

    /** Returns a handler without this handler's undo actions. */
    public DiscardHandler releases() {
        return undoes() ? releasesOf(List.of(this)) : this;
    }

    private static DiscardHandler ofRules(Stream<Rule> rules) {
        List<Rule> distinct = rules.distinct().toList();
        return distinct.isEmpty() ? NONE : new DiscardHandler(NONE.objects, distinct, CapturedState.NONE);
    }

    /** Returns a handler that has no action for the results that {@code exempt} accepts. */
    public DiscardHandler except(Predicate<Object> exempt) {
        return this == NONE ? this : ofRules(rules.stream().map(rule -> rule.except(exempt))).with(state);
    }

    /** Returns a handler with only the actions that the user has given for a type. */
    public DiscardHandler withoutClosing() {
        return closes ? ofRules(rules.stream().filter(rule -> !rule.action.equals(CLOSE))) : this;
    }

    /** Returns whether the policy uses {@link dev.braid.FanOut#closingDiscarded()}. */
    public boolean closes() {
        return closes;
    }

    /** Returns whether the policy uses {@link dev.braid.FanOut#handlingDiscarded}. */
    public boolean undoes() {
        return this != NONE && rules.stream().anyMatch(rule -> rule.effect == Effect.UNDO);
    }

    /** Returns whether this handler has all the actions of {@code other}. */
    boolean includes(DiscardHandler other) {
        return rules.containsAll(other.rules);
    }

    /** Returns whether the action for this result undoes it, rather than releasing it. */
    public boolean undoes(@Nullable Object value) {
        return undoActionOf(value) != null;
    }

    /** Returns the undo action for a result, to be compared by identity; null if the result is released or not handled. */
    public @Nullable Object undoActionOf(@Nullable Object value) {
        Rule rule = ruleOf(value);
        return rule != null && rule.effect == Effect.UNDO ? rule.action : null;
    }

    /** Returns the undo actions, to be compared by identity. */
    public List<Object> undoActions() {
        return rules.stream().filter(rule -> rule.effect == Effect.UNDO).<Object>map(Rule::action).toList();
    }

    /** Returns whether a result is an ID, and has no key function that overrides its value. */
    public boolean comparesByValue(Object value) {
        Rule rule = ruleOf(value);
        return (rule == null || rule.key == null) && ResultIds.isComparedByValue(value);
    }

    /** Returns the key of the write that a result stands for, or null if it has none. An ID is its own key. May call user code. */
    public @Nullable Object keyOf(Object value) {
        Rule rule = ruleOf(value);
        KeyFunction function = rule == null ? null : rule.key;
        if (function == null) {
            return ResultIds.isComparedByValue(value) ? value : null;
        }
        Object key = state.<@Nullable Object>call(() -> function.apply(value));
        ArrayKeys.refuse(key);
        return key;
    }

    /** Returns the action for a result; null if there is none. */
    public @Nullable TaskConsumer<Object, ?> action(@Nullable Object value) {
        Rule rule = ruleOf(value);
        return rule != null ? rule.action : closes && value != null ? closeAction(value) : null;
    }

    private @Nullable Rule ruleOf(@Nullable Object value) {
        for (Rule rule : rules) {
            if (value != null && rule.type.isInstance(value) && rule.applies.test(value)) {
                return rule;
            }
        }
        return null;
    }

    /**
     * Extends {@link #CLOSE} to a channel's sender and to an HTTP response, which are not {@code AutoCloseable}. This comes last, so that
     * it never shadows the user's own action for them.
     */
    private @Nullable TaskConsumer<Object, ?> closeAction(Object value) {
        boolean isSender = ChannelAccess.isSender(value);
        if (!isSender && !ResponseBodies.hasCloseableBody(value)) {
            return null;
        }
        for (Rule rule : rules) {
            if (rule.action.equals(CLOSE) && rule.applies.test(value)) {
                return isSender ? ChannelAccess::close : ResponseBodies::close;
            }
        }
        return null;
    }

    /** Returns whether there is an action for this object. */
    public boolean handles(@Nullable Object value) {
        return action(value) != null;
    }

    /** Passes an object to its action, if there is one. Does not throw. */
    public void discard(@Nullable Object value) {
        TaskConsumer<Object, ?> action = action(value);
        if (value == null || action == null) {
            return;
        }
        try {
            Cleanup.run(() -> {
                state.runCleanup(() -> {
                    action.accept(value);
                    return value;
                });
                return value;
            });
        } catch (Throwable thrown) {
            BraidLog.log(Level.WARNING, "a handler for " + objects + " failed", thrown);
            if (thrown instanceof InterruptedException) {
                Thread.currentThread().interrupt(); // the interrupt did not come from Braid, because the shield defers Braid's interrupts
            }
        }
    }

    @Override
    public String toString() {
        return "handling " + objects + " (" + rules.stream().map(rule -> rule.type.getSimpleName()).collect(Collectors.joining(", ")) + ")";
    }
}
