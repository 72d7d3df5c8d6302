package dev.braid.pipeline.internal.graph;

import dev.braid.internal.context.ContextNode;

/** An opened stage that has a single input and pulls from it on the same thread. */
public abstract class FusedPull extends Pull {

    protected final Pull upstream;

    protected FusedPull(Pull upstream) {
        this.upstream = upstream;
    }

    @Override
    public void openResource(ContextNode context) {
        upstream.openResource(context);
    }

    @Override
    public void close(PipelineCloser closing) {
        upstream.close(closing);
    }
}
