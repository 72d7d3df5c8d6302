/**
 * One program for each <a href="https://gobyexample.com">Go by Example</a> topic that uses goroutines and channels. Where Java offers a
 * better approach than a direct translation, the program shows both. To run one from the root of a built checkout:
 *
 * <pre>{@code
 * java -cp braid-core/target/classes:examples/braid-examples/target/classes dev.braid.examples.gobyexample.WorkerPools
 * }</pre>
 */
@NullMarked
package dev.braid.examples.gobyexample;

import org.jspecify.annotations.NullMarked;
