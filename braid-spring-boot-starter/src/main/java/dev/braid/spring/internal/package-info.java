/** The contexts of an application and its requests, which several of the starter's packages share. Not part of the public API. */
@NullMarked
package dev.braid.spring.internal;

import org.jspecify.annotations.NullMarked;
