package dev.braid.pipeline.internal.graph;

/** An opened stage that has a single input and pulls from it on the same thread. */
public abstract class FusedPull extends Pull {

    protected final Pull upstream;

    protected FusedPull(Pull upstream) {
        this.upstream = upstream;
    }

    @Override
    public void close(PipelineCloser closing) {
        upstream.close(closing);
    }
}
