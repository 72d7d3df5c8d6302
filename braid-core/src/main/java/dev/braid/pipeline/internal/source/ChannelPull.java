package dev.braid.pipeline.internal.source;

import dev.braid.channel.ChannelClosedException;
import dev.braid.channel.Receiver;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Segment;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.Stage.Trait;
import dev.braid.pipeline.internal.graph.StageDescription;
import java.util.Optional;

/** Emits the elements of a channel until it is closed and drained. */
public final class ChannelPull extends SourcePull {

    private final Receiver<?> channel;
    private final Segment segment;
    private final SourceDrain drain;

    private ChannelPull(OpeningContext opening, Receiver<?> channel) {
        super(opening);
        this.channel = channel;
        this.segment = opening.segment();
        this.drain = new SourceDrain(opening);
    }

    public static Stage of(Receiver<?> channel) {
        return StageDescription.source("channel", (opening, _) -> new ChannelPull(opening, channel), Trait.UNREPEATABLE);
    }

    @Override
    public Object next() throws Exception {
        checkpoint();
        segment.beforeWaiting();
        Optional<?> next = poll();
        if (next.isEmpty()) {
            next = drain.await(channel::receiveOrEmpty);
        }
        return next.isPresent() ? emit(next.get()) : Signal.END;
    }

    /** Returns an element if one is available, which saves the cost of an abortable wait. */
    private Optional<?> poll() {
        try {
            return channel.tryReceive();
        } catch (ChannelClosedException _) {
            return Optional.empty(); // receiveOrEmpty tells a normal end from a failure
        }
    }

    @Override
    public void close(PipelineCloser closing) {
        drain.close();
    }
}
