package dev.braid.retention;

import static dev.braid.retention.Elements.FOUR;
import static dev.braid.retention.Elements.withFailuresAndHandler;
import static dev.braid.retention.Program.flat;
import static java.time.Duration.ofNanos;

import dev.braid.FanOut;
import dev.braid.Scope;
import dev.braid.channel.Channel;
import dev.braid.pipeline.Pipeline;
import dev.braid.pipeline.Unfolded;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.stream.Stream;

/** Programs that run each source and adapter for a long time. Where possible, the programs also open the source afresh for each element. */
final class SourcePrograms {

    /** More elements than any {@link Feed} supplies. */
    private static final int MANY = 1_000_000;

    private SourcePrograms() {}

    static List<Program> all() {
        return List.of(
                flat("collection", feed -> feed.drain(Pipeline.from(Collections.nCopies(MANY, "element")))),
                flat("iterator", feed -> Pipeline.from(feed.iterator()).count()),
                flat("stream", feed -> Pipeline.from(feed.stream()).count()),
                flat("fromStream", feed -> Pipeline.fromStream(feed::stream).count()),
                flat("range", feed -> feed.drain(Pipeline.range(0, Long.MAX_VALUE))),
                flat("ticks", feed -> feed.drain(Pipeline.ticks(ofNanos(1_000)))),
                flat("unfold", feed -> feed.drain(Pipeline.unfold(0L, state -> Optional.of(new Unfolded<>(state, state + 1))))),
                flat("generate", feed -> Pipeline.<Long>generate(emitter -> feed.forEach(emitter::emit)).count()),
                flat("lines of a stream", feed -> feed.drain(Pipeline.lines(endlessLines()))),
                flat("lines of a file", SourcePrograms::readFile),
                flat("channel", SourcePrograms::readChannel),
                flat("publisher", feed -> Pipeline.from(feed.pipeline().publisher()).count()),
                flat("processor", SourcePrograms::process),
                flat("gatherer", feed -> feed.stream()
                        .gather(Pipeline.<Long, Object>gatherer(in -> withFailuresAndHandler(in).dropFailed(_ -> {})))
                        .forEach(_ -> {})),
                forEachElement("of", Pipeline.of(1, 2)),
                forEachElement("empty", Pipeline.empty()),
                forEachElement("using", Pipeline.using(() -> () -> {}, _ -> Pipeline.of(1))),
                forEachElement("using with a close function", Pipeline.using(Object::new, Pipeline::of, _ -> {})),
                forEachElement("fromStream", Pipeline.fromStream(() -> Stream.of(1))),
                forEachElement("generate that is stopped", Pipeline.generate(emitter -> emitter.emit(1)).take(1)),
                forEachElement("publisher that is cancelled", Pipeline.from(Pipeline.of(1, 2).publisher(), _ -> {}).take(1)),
                forEachElement("parallel stage that is stopped", withFailuresAndHandler(Pipeline.range(1, 4)).take(1)),
                flat("under", feed -> withFailuresAndHandler(feed.pipeline()).outcomes().under(FOUR.closingDiscarded()).count()));
    }

    private static Program forEachElement(String name, Pipeline<?> inner) {
        return flat(name + ", in flatMap", feed -> feed.pipeline().batch(4).flatMap(_ -> inner).count());
    }

    private static InputStream endlessLines() {
        return new InputStream() {
            private long position;

            @Override
            public int read() {
                return position++ % 8 == 7 ? '\n' : 'x';
            }

            @Override
            public int read(byte[] bytes, int offset, int length) {
                for (int i = 0; i < length; i++) {
                    bytes[offset + i] = (byte) read();
                }
                return length;
            }
        };
    }

    private static void readFile(Feed feed) throws Exception {
        Path file = Files.createTempFile("lines", ".txt");
        try {
            feed.drain(Pipeline.lines(Files.writeString(file, "line\n".repeat(MANY))));
        } finally {
            Files.delete(file);
        }
    }

    private static void readChannel(Feed feed) throws InterruptedException {
        Channel<Long> channel = Channel.buffered(16);
        FanOut.unlimited().scopeRun((Scope<RuntimeException> scope) -> {
            scope.forkRun(() -> feed.pipeline().into(channel));
            Pipeline.from(channel).count();
        });
    }

    private static void process(Feed feed) throws InterruptedException {
        Flow.Processor<Long, Object> processor = Pipeline.processor(in -> withFailuresAndHandler(in).dropFailed(_ -> {}));
        feed.pipeline().publisher().subscribe(processor);
        Pipeline.from(processor).count();
    }
}
