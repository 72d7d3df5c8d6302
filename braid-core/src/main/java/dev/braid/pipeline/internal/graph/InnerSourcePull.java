package dev.braid.pipeline.internal.graph;

/** Wraps a source inside {@code flatMap}, so that a failure after its first element {@linkplain AbortFlag ends the run}. */
final class InnerSourcePull extends Pull {

    private final Pull source;
    private final AbortFlag abort;

    InnerSourcePull(Pull source, AbortFlag abort) {
        this.source = source;
        this.abort = abort;
    }

    @Override
    public Object next() throws Exception {
        try {
            return source.next();
        } catch (Throwable thrown) {
            if (source.emitted() > 0) {
                abort.set();
            }
            throw thrown;
        }
    }

    @Override
    public boolean isExhausted() {
        return source.isExhausted();
    }

    @Override
    public long emitted() {
        return source.emitted();
    }

    @Override
    public void close(PipelineCloser closing) {
        source.close(closing);
    }
}
