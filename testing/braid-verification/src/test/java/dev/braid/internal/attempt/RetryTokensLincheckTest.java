package dev.braid.internal.attempt;

import dev.braid.verification.Linearizability;
import org.jetbrains.lincheck.datastructures.Operation;
import org.junit.jupiter.api.Test;

/** Compares the tokens of a retry budget, which several runs share, with a sequential model. */
class RetryTokensLincheckTest {

    @Test
    void retry_budget_deposits_and_withdrawals_are_linearizable() {
        Linearizability.check(Tokens.class, SequentialTokens.class);
    }

    public static class Tokens {
        private final RetryTokens tokens = new RetryTokens(0.5, 2);

        @Operation
        public void deposit() {
            tokens.deposit();
        }

        @Operation
        public boolean withdraw() {
            return tokens.withdraw();
        }

        @Operation
        public int available() {
            return tokens.available();
        }
    }

    public static class SequentialTokens {
        private static final int MAX = 4;

        private int halves = MAX;

        public void deposit() {
            halves = Math.min(MAX, halves + 1);
        }

        public boolean withdraw() {
            boolean any = halves >= 2;
            halves -= any ? 2 : 0;
            return any;
        }

        public int available() {
            return halves / 2;
        }
    }
}
