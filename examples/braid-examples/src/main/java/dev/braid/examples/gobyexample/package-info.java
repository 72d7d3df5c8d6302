/**
 * A program for each topic of <a href="https://gobyexample.com">Go by Example</a> that uses goroutines and channels. Some use a channel, as
 * in Go. Where Java has a better way, the program shows both.
 */
@NullMarked
package dev.braid.examples.gobyexample;

import org.jspecify.annotations.NullMarked;
