/**
 * One program for each <a href="https://gobyexample.com">Go by Example</a> topic that uses goroutines and channels. Where Java offers a
 * better approach than a direct translation, the program shows both.
 */
@NullMarked
package dev.braid.examples.gobyexample;

import org.jspecify.annotations.NullMarked;
