/**
 * An example backend for a web shop. It requests offers from suppliers in parallel, loads customer data with concurrent queries, streams a
 * price list, and sends receipts in the background.
 */
@NullMarked
package dev.braid.examples.shop;

import org.jspecify.annotations.NullMarked;
