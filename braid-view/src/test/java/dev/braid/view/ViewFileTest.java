package dev.braid.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.view.internal.file.FileFormat;
import dev.braid.view.internal.file.OutputFile;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class ViewFileTest {

    @Test void a_blocked_logger_does_not_block_other_calls_that_share_the_file() throws Exception {
        var isFull = new AtomicBoolean();
        FanOut calls = FanOut.limit(1)
                .withObserver(ViewFile.recordTo("trace.json", onFailure -> FileFormat.TRACE.begin(failingIf(isFull), onFailure)));
        var logging = new CompletableFuture<String>();
        var released = new CompletableFuture<Boolean>();
        Logger logger = Logger.getLogger("dev.braid.view");
        logger.setFilter(entry -> {
            logging.complete(entry.getMessage());
            released.join();
            return false;
        });
        var first = new FutureTask<>(() -> calls.map(List.of(1), task -> task));
        var second = new FutureTask<>(() -> calls.map(List.of(2), task -> task));
        isFull.set(true);
        try {
            Thread.ofPlatform().start(first);
            assertThat(logging.get(1, TimeUnit.MINUTES)).isEqualTo("trace.json is incomplete");
            Thread.ofPlatform().start(second);

            assertThat(second).succeedsWithin(1, TimeUnit.MINUTES);
        } finally {
            released.complete(true);
            logger.setFilter(null);
        }
        assertThat(first.get()).containsExactly(1);
    }

    private static OutputFile failingIf(AtomicBoolean isFull) {
        return new OutputFile() {
            @Override
            public void write(byte[] bytes) throws IOException {
                if (isFull.get()) {
                    throw new IOException("No space left on device");
                }
            }

            @Override
            public void removeLast(int count) {}
        };
    }
}
