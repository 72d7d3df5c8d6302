package dev.braid.examples.race;

import dev.braid.Context;

/** A CPU-bound task. It never blocks, so an interrupt cannot stop it, and it must poll its context for cancellation. */
final class Burner {

    private static final int ROUND = 100_000;

    private Burner() {}

    /** Keeps a CPU busy until the context is cancelled, then throws. */
    static String burn() {
        Context context = Context.current();
        long ashes = 1;
        while (!context.isCancelled()) {
            for (int i = 0; i < ROUND; i++) {
                ashes = ashes * 6_364_136_223_846_793_005L + 1_442_695_040_888_963_407L;
            }
            Thread.yield(); // lets other virtual threads use the carrier thread
        }
        context.throwIfCancelled();
        return Long.toString(ashes); // not reached: a cancelled context stays cancelled
    }
}
