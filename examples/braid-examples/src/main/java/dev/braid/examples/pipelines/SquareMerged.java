package dev.braid.examples.pipelines;

import static dev.braid.examples.pipelines.Square.gen;

import dev.braid.pipeline.Pipeline;

/**
 * Go's fan-out/fan-in pattern. Each of two branches takes a number from a shared source whenever the branch is idle, and squares it. The
 * results are merged.
 */
public final class SquareMerged {

    private SquareMerged() {}

    static Pipeline<Integer> squares(Integer... numbers) {
        return gen(numbers).balance(2, Square::sq);
    }

    /** Prints 4 and 9, in any order. */
    public static void main(String[] args) throws InterruptedException {
        squares(2, 3).forEach(System.out::println);
    }
}
