/**
 * Test support for code that uses Braid: {@linkplain dev.braid.test.VirtualTime virtual time} with reproducible thread scheduling, a
 * {@linkplain dev.braid.test.RecordingObserver recording observer}, and {@linkplain dev.braid.test.BraidAssertions assertions}. For
 * thread-bound mocks and transactions, {@link dev.braid.test.CallerThread} runs all tasks on the test's own thread. This package works with
 * any test framework, and {@code dev.braid.test.junit} adds annotations for JUnit 5.10 and later.
 *
 * <p>The following complete test covers code that asks two shops for a price, takes the first response, and times out after one second:
 *
 * <pre>{@code
 * static final FanOut ASK = FanOut.unlimited().withName("ask").withTimeout(Duration.ofSeconds(1));
 *
 * @VirtualTimeTest(schedules = 100)                                  // 100 interleavings; a failure reports its seed
 * void the_quicker_shop_answers() throws Exception {
 *     var observer = new RecordingObserver();
 *
 *     String price = ASK.withObserver(observer).firstSuccess(List.of("slow", "quick"), shop -> {
 *         Context.sleep(Duration.ofMillis(shop.equals("slow") ? 900 : 30));   // takes no real time
 *         return shop;
 *     });
 *
 *     assertEquals("quick", price);
 *     assertEquals(Duration.ofMillis(30), VirtualTime.elapsed());    // the slow shop was cancelled
 *     assertRecorded(observer).started(2).outcomes().succeeded(1).cancelled(1);
 * }                                                                  // also fails if a thread or timer leaked
 * }</pre>
 *
 * <p>Without JUnit, pass the test body to {@code VirtualTime.explore(100, () -> { … })}. To detect leaked threads and timers in real time,
 * use {@code assertNothingLeaks(() -> { … })}.
 *
 * <p>Virtual time uses a custom thread scheduler. The JDK has no public API for that, so the test JVM must be started with
 * {@code --add-opens java.base/java.lang=ALL-UNNAMED}. Nothing else in this package needs the flag.
 */
@NullMarked
package dev.braid.test;

import org.jspecify.annotations.NullMarked;
