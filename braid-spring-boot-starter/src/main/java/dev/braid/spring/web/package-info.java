/** Gives web requests a deadline that cancels their runs, and sends error responses for cancelled requests. */
@NullMarked
package dev.braid.spring.web;

import org.jspecify.annotations.NullMarked;
