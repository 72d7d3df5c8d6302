package dev.braid.cli.input;

import java.util.List;

/** A source that derives its jobs from other sources. By default, it reports the job count of the first underlying source. */
public abstract class DerivedSource implements JobSource {

    protected final List<JobSource> sources;
    protected final JobSource source; // the first element of sources

    /** Set by the consumer thread when an input is rejected. No more input is processed after that, because it could be misaligned. */
    protected boolean hasRejected;

    protected DerivedSource(JobSource... sources) {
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
        return sources.stream().allMatch(JobSource::isReady);
    }

    @Override
    public long lastGap() {
        return source.lastGap();
    }

    @Override
    public long jobCount() {
        return source.jobCount();
    }

    @Override
    public boolean isCountFinal() {
        return sources.stream().allMatch(JobSource::isCountFinal);
    }

    @Override
    public boolean hasArrived() {
        return sources.stream().allMatch(JobSource::hasArrived);
    }

    @Override
    public long emptyLineCount() {
        return sources.stream().mapToLong(JobSource::emptyLineCount).sum();
    }

    @Override
    public void close() {
        sources.forEach(JobSource::close);
    }
}
