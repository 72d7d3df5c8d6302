package dev.braid.internal.context;

import dev.braid.Propagator;
import dev.braid.TaskCallable;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the enclosing calls propagate, and nested calls therefore propagate too. It is bound together with the {@link CapturedState}, so it
 * covers exactly the code that has that state. A context would be the wrong place: one that a task stores could give the task's role to
 * another request, and the stages upstream of a parallel stage run in that stage's context.
 *
 * @param applied the entries whose state is installed on the calling thread
 * @param declared the entries of an enclosing call whose code runs on its caller's thread, as a scope's block does
 * @param handwritten the handwritten propagators that are applied on the calling thread, wherever they were named
 */
public record InheritedPropagation(Propagation applied, Propagation declared, Set<Propagator> handwritten) {

    static final InheritedPropagation NONE = new InheritedPropagation(Propagation.NONE, Propagation.NONE, Set.of());

    static final ScopedValue<InheritedPropagation> CURRENT = ScopedValue.newInstance();

    static InheritedPropagation current() {
        return CURRENT.orElse(NONE);
    }

    /** Like {@link #current()}, but skips the lookup in a program that has nothing to inherit. */
    static InheritedPropagation currentIfInUse() {
        return Propagation.isInUse() ? current() : NONE;
    }

    /** Returns everything that a call with {@code own} would propagate if the calling code made it, apart from its context's state. */
    public static Propagation effective(Propagation own) {
        InheritedPropagation inherited = currentIfInUse();
        return DefaultPropagation.get().and(inherited.applied).and(inherited.declared).and(own);
    }

    /** Calls {@code code} without installing any state, so that the calls it makes also propagate {@code more}. */
    public static <R extends @Nullable Object> R declare(Propagation more, TaskCallable<? extends R, ?> code) {
        try {
            Propagation added = more.inheritable();
            if (added == Propagation.NONE) {
                return code.call();
            }
            InheritedPropagation outer = current();
            var inner = new InheritedPropagation(outer.applied, outer.declared.and(added), outer.handwritten);
            return ScopedValue.where(CURRENT, inner).<R, Exception>call(code::call);
        } catch (Exception e) {
            throw Exceptions.<RuntimeException>sneakyThrow(e);
        }
    }

    /** Returns what remains if only the handwritten propagators in {@code allowed} are inherited. */
    InheritedPropagation withHandwrittenOf(Propagation allowed) {
        return this == NONE
                ? this
                : new InheritedPropagation(applied.withHandwrittenOf(allowed), declared.withHandwrittenOf(allowed), handwritten);
    }

    boolean hasApplied(Propagator propagator) {
        return handwritten.contains(propagator);
    }
}
