package dev.braid.spring.reactive;

import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Mono;

/** Tests tasks that block on a {@link Mono}, for example to call a {@code WebClient}. */
class BlockingTest {

    static Stream<Named<Consumer<Mono<?>>>> waits() {
        return Stream.of(
                Named.of("block", Mono::block),
                Named.of("block with a timeout", mono -> mono.block(ofHours(1))),
                Named.of("blockOptional", Mono::blockOptional),
                Named.of("blockOptional with a timeout", mono -> mono.blockOptional(ofHours(1))),
                Named.of("blockLast", mono -> mono.flux().blockLast(ofHours(1))));
    }

    @ParameterizedTest
    @MethodSource("waits")
    void P2_cancelling_a_blocked_task_adds_no_suppressed_exception_to_the_first_failure(Consumer<Mono<?>> wait) {
        var subscribed = new CountDownLatch(1);
        var failure = new IOException("the real failure");

        assertThatThrownBy(() -> FanOut.unlimited().forEach(List.of("waits", "fails"), task -> {
                    if (task.equals("fails")) {
                        subscribed.await();
                        throw failure;
                    }
                    wait.accept(Mono.never().doOnSubscribe(_ -> subscribed.countDown()));
                }))
                .isSameAs(failure);

        assertThat(failure.getSuppressed()).noneMatch(Exception.class::isInstance);
    }
}
