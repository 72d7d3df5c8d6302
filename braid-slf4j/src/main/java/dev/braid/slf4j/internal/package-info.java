/** The service that this module provides. Not part of the API. */
@NullMarked
package dev.braid.slf4j.internal;

import org.jspecify.annotations.NullMarked;
