/** Tests retries, retry budgets and hedging. */
@NullMarked
package dev.braid.retry;

import org.jspecify.annotations.NullMarked;
