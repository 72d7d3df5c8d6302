/**
 * A web shop's service: it asks suppliers for offers in parallel, reads a customer's data by several queries at once, streams an export, and
 * sends receipts in the background.
 */
@NullMarked
package dev.braid.examples.shop;

import org.jspecify.annotations.NullMarked;
