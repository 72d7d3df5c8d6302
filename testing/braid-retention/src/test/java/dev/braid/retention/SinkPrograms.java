package dev.braid.retention;

import static dev.braid.retention.Elements.DISCARDING;
import static dev.braid.retention.Elements.FOUR;
import static dev.braid.retention.Elements.withFailuresAndHandler;

import dev.braid.FanOut;
import dev.braid.Scope;
import dev.braid.TaskConsumer;
import dev.braid.channel.Channel;
import dev.braid.pipeline.Pipeline;
import java.io.OutputStream;
import java.io.Writer;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs each sink on plain elements, and on results with a discard handler. */
final class SinkPrograms {

    private SinkPrograms() {}

    static List<Program> all() {
        return Stream.of(
                        flat("forEach", in -> in.forEach(_ -> {})),
                        flat("forEach in parallel", in -> in.forEach(DISCARDING.toleratingAll(), Elements::failEveryFourth)),
                        flat("forEachOnCaller", in -> in.forEachOnCaller(_ -> {})),
                        sink("toList", true, Pipeline::toList),
                        flat("collect", in -> in.collect(Collectors.counting())),
                        flat("reduce", in -> in.reduce((_, second) -> second)),
                        flat("reduce in parallel", in -> in.reduce(FanOut.limit(2).withWindow(2), (_, second) -> second)),
                        flat("fold", in -> in.<Object>fold(0L, (_, element) -> element)),
                        flat("count", in -> in.under(FOUR.closingDiscarded()).count()),
                        flat("first", in -> in.drop(Long.MAX_VALUE).first()),
                        flat("any", in -> in.any(_ -> false)),
                        flat("all", in -> in.all(_ -> true)),
                        flat("into", SinkPrograms::into),
                        flat("writeTo", in -> in.writeTo(OutputStream.nullOutputStream())),
                        flat("writeTo with an encoder", in -> in.writeTo(OutputStream.nullOutputStream(), _ -> new byte[8])),
                        flat("writeTo a writer", in -> in.writeTo(Writer.nullWriter())),
                        flat("stream", in -> in.stream().forEach(_ -> {})),
                        flat("publisher", in -> Pipeline.from(in.publisher()).count()))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Program> flat(String name, TaskConsumer<Pipeline<Object>, Exception> sink) {
        return sink(name, false, sink);
    }

    private static List<Program> sink(String name, boolean growsByDesign, TaskConsumer<Pipeline<Object>, Exception> sink) {
        return List.of(
                new Program(name, growsByDesign, feed -> sink.accept(feed.pipeline().map(number -> number))),
                new Program(name + ", with a handler", growsByDesign, feed ->
                        sink.accept(withFailuresAndHandler(feed.pipeline()).dropFailed(_ -> {}))));
    }

    private static void into(Pipeline<Object> in) throws InterruptedException {
        Channel<Object> channel = Channel.buffered(16);
        FanOut.unlimited().scopeRun((Scope<RuntimeException> scope) -> {
            scope.forkRun(() -> channel.receiveEach(_ -> {}));
            in.into(channel);
        });
    }
}
