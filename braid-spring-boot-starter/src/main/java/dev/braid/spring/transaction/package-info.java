/** Cancels the JDBC statements of cancelled tasks, and warns about tasks that appear to rely on their caller's transaction. */
@NullMarked
package dev.braid.spring.transaction;

import org.jspecify.annotations.NullMarked;
