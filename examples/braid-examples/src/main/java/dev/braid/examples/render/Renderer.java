package dev.braid.examples.render;

import dev.braid.FanOut;
import dev.braid.Permits;
import java.util.List;
import java.util.function.Function;

/**
 * Renders pages for any number of concurrent requests, without starving the server's virtual threads.
 *
 * <p>A page waits for its permit on a virtual thread, and only then gets a thread for computing. With the permits and
 * {@code forComputing()} in one policy, the pages would compute on the carrier threads after their wait.
 *
 * <p>The benchmark {@code side-by-side computing-permits} measures this form against {@code perCore()} alone.
 */
public final class Renderer {

    private static final int CPUS = Runtime.getRuntime().availableProcessors();
    private static final Permits CORES = Permits.of(CPUS);

    public static <P, I> List<I> renderAll(List<P> pages, Function<P, I> render) throws InterruptedException {
        FanOut waiting = FanOut.limit(CPUS).withPermits(CORES);
        return waiting.map(pages, page -> FanOut.perCore().call(() -> render.apply(page)));
    }

    private Renderer() {}
}
