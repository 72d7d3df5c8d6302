package dev.braid.cli.input;

import java.util.List;

/** A source that takes its lines from others. Unless a subclass says otherwise, it has as many lines as the first of them. */
public abstract class DerivedSource implements LineSource {

    protected final List<LineSource> sources;
    protected final LineSource source; // the first of them

    /** Set by the thread that takes lines once it has rejected one. Later lines may be misplaced, so none is returned any more. */
    protected boolean hasRejected;

    protected DerivedSource(LineSource... sources) {
        this.source = sources[0];
        this.sources = List.of(sources);
    }

    InputException mispaired(long line, String deletion) {
        hasRejected = true;
        return new InputException(
                "line " + line + " cannot be paired: it is empty in only one of the lists; fill it in, or delete it " + deletion);
    }

    @Override
    public boolean isReady() {
        return sources.stream().allMatch(LineSource::isReady);
    }

    @Override
    public long lastGap() {
        return source.lastGap();
    }

    @Override
    public long lineCount() {
        return source.lineCount();
    }

    @Override
    public boolean isCountFinal() {
        return sources.stream().allMatch(LineSource::isCountFinal);
    }

    @Override
    public long emptyLineCount() {
        return sources.stream().mapToLong(LineSource::emptyLineCount).sum();
    }

    @Override
    public void close() {
        sources.forEach(LineSource::close);
    }
}
