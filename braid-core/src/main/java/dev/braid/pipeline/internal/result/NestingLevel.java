package dev.braid.pipeline.internal.result;

import dev.braid.internal.plan.DiscardHandler;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A set of stages that are opened together: either the top-level pipeline or an inner pipeline returned by a user function. */
final class NestingLevel {

    private final @Nullable NestingLevel outer;

    /** The discard handlers of this level's parallel stages. Written while the stages are being opened, and not read until they run. */
    private final List<DiscardHandler> ofStages = new ArrayList<>(0);

    /** The cached result of {@link #releases()}; written by any thread that starts a stage. */
    private volatile @Nullable DiscardHandler releases;

    /** Whether this level is a group that has been evicted and receives no more elements. Written by the evicting task. */
    private volatile boolean evicted;

    NestingLevel(@Nullable NestingLevel outer) {
        this.outer = outer;
    }

    void add(DiscardHandler ofStage) {
        if (ofStage != DiscardHandler.NONE) {
            ofStages.add(ofStage);
        }
    }

    /** Returns the actions of this level's stages that release a resource. Undo actions never cover another stage. */
    DiscardHandler releases() {
        DiscardHandler known = ofStages.isEmpty() ? DiscardHandler.NONE : releases;
        if (known == null) {
            releases = known = DiscardHandler.releasesOf(ofStages);
        }
        return known;
    }

    /** Like {@link #releases()}, but for the enclosing pipelines, innermost first. */
    DiscardHandler outerReleases() {
        DiscardHandler all = DiscardHandler.NONE;
        for (NestingLevel each = outer; each != null; each = each.outer) {
            all = all.and(each.releases());
        }
        return all;
    }

    void evict() {
        evicted = true;
    }

    /** Returns whether this level or an enclosing one is an evicted group. */
    boolean isEvicted() {
        NestingLevel each = this;
        while (each != null && !each.evicted) {
            each = each.outer;
        }
        return each != null;
    }
}
