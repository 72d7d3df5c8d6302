package dev.braid.examples.pipelines;

import static dev.braid.examples.pipelines.Square.sq;

import dev.braid.pipeline.Pipeline;
import java.util.Optional;

/**
 * Takes the first square from an infinite source. The pipeline then cancels its branches, waits for them and drops any elements in flight.
 * Unlike in Go, no {@code done} channel is needed.
 */
public final class SquareFirst {

    private SquareFirst() {}

    static Optional<Integer> first(Pipeline<Integer> numbers) throws InterruptedException {
        return numbers.balance(2, in -> sq(in)).first();
    }

    /** Prints the first square that either branch produces. */
    public static void main(String[] args) throws InterruptedException {
        Pipeline<Integer> endless = Pipeline.generate(out -> {
            for (int n = 2; ; n++) {
                out.emit(n);
            }
        });
        System.out.println(first(endless).orElseThrow());
    }
}
