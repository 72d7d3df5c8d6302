/** Races between HTTP calls. The first successful response wins, and the other calls are cancelled, which closes their connections. */
@NullMarked
package dev.braid.examples.race;

import org.jspecify.annotations.NullMarked;
