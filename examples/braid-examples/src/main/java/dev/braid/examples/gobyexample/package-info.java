/**
 * Java versions of the <a href="https://gobyexample.com">Go by Example</a> programs about goroutines and channels. Where Java offers a
 * better approach than a direct translation, the program shows both.
 */
@NullMarked
package dev.braid.examples.gobyexample;

import org.jspecify.annotations.NullMarked;
