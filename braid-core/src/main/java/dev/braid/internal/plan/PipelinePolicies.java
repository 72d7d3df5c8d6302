package dev.braid.internal.plan;

import dev.braid.FanOut;
import dev.braid.internal.context.CapturedState;
import dev.braid.internal.context.InheritedPropagation;
import dev.braid.internal.context.Propagation;
import dev.braid.internal.observe.GuardedObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Combines and compares the policies of whole pipelines. Only the options that apply to a whole pipeline matter here. */
public final class PipelinePolicies {

    private PipelinePolicies() {}

    /** Returns a policy with the options of both. Where both set an option, the later one wins, and lists are joined without repeats. */
    public static FanOut merge(FanOut earlierPolicy, FanOut laterPolicy) {
        if (earlierPolicy == Policy.unlimited()) {
            return laterPolicy;
        }
        RunPlan earlier = Policy.planOf(earlierPolicy);
        RunPlan later = Policy.planOf(laterPolicy);
        return Policy.of(later.orNamed(earlier.name())
                .with(merge(earlier.run(), later.run()))
                .with(merge(earlier.threads(), later.threads()))
                .with(later.taskNames().function() == null ? earlier.taskNames() : later.taskNames())
                .with(later.discardHandler().and(earlier.discardHandler())));
    }

    private static RunOptions merge(RunOptions earlier, RunOptions later) {
        return new RunOptions(
                laterIfSet(earlier.timeout(), later.timeout()),
                laterIfSet(earlier.deadline(), later.deadline()),
                later.margin().isZero() ? earlier.margin() : later.margin(),
                laterIfSet(earlier.baseContext(), later.baseContext()),
                join(earlier.observers(), later.observers(), GuardedObserver::hasSameObserver));
    }

    private static ThreadOptions merge(ThreadOptions earlier, ThreadOptions later) {
        return new ThreadOptions(
                earlier.threadPerTask() || later.threadPerTask(),
                earlier.computing() || later.computing(),
                earlier.propagation().and(later.propagation()),
                CapturedState.NONE,
                merge(earlier.interruption(), later.interruption()));
    }

    private static Interruption merge(Interruption earlier, Interruption later) {
        return new Interruption(
                earlier.interruptsTasks() && later.interruptsTasks(),
                earlier.interruptsBlock() || later.interruptsBlock(),
                laterIfSet(earlier.chosenCleanupTime(), later.chosenCleanupTime()),
                later.hasChosenGrace() ? later.grace() : earlier.grace());
    }

    private static <V> @Nullable V laterIfSet(@Nullable V earlier, @Nullable V later) {
        return later == null ? earlier : later;
    }

    private static <V> List<V> join(List<V> earlier, List<V> later, BiPredicate<V, V> areSame) {
        Stream<V> onlyEarlier = earlier.stream().filter(one -> later.stream().noneMatch(other -> areSame.test(one, other)));
        return Stream.concat(onlyEarlier, later.stream()).toList();
    }

    /**
     * Returns the options of {@code part} that a run under {@code whole} would not honor. Options that do not change what a program does,
     * such as names and observers, are ignored.
     */
    public static List<String> missingOptions(RunPlan whole, RunPlan part) {
        List<String> missing = new ArrayList<>();
        RunOptions run = whole.run();
        ThreadOptions threads = whole.threads();
        Propagation wanted = part.threads().propagation();
        Interruption interruption = part.threads().interruption();
        addUnless(isAtMost(run.timeout(), part.run().timeout()), "withTimeout", missing);
        addUnless(isAtMost(run.deadline(), part.run().deadline()), "withDeadline", missing);
        addUnless(isAtMost(part.run().margin(), run.margin()), "withMargin", missing);
        addUnless(part.run().baseContext() == null || part.run().baseContext().equals(run.baseContext()), "withBaseContext", missing);
        Propagation propagated = InheritedPropagation.effective(threads.propagation());
        addUnless(wanted.propagators().stream().allMatch(propagated::includes), "withPropagator", missing);
        addUnless(propagated.scopedValues().containsAll(wanted.scopedValues()), "withScopedValues", missing);
        addUnless(interruption.interruptsTasks() || !whole.interruptsTasks(), "withoutInterrupts", missing);
        boolean hasCleanupTime = threads.interruption().chosenCleanupTime() != null;
        addUnless(interruption.chosenCleanupTime() == null || hasCleanupTime, "withCleanUpTime", missing);
        addUnless(whole.discardHandler().includes(part.discardHandler()), "closingDiscarded", missing);
        return missing;
    }

    /** Compares two limits, where null means that there is none. */
    private static <V extends Comparable<V>> boolean isAtMost(@Nullable V limit, @Nullable V max) {
        return max == null || (limit != null && limit.compareTo(max) <= 0);
    }

    private static void addUnless(boolean isHonored, String option, List<String> missing) {
        if (!isHonored) {
            missing.add(option);
        }
    }
}
