/**
 * Turns users' objects into text for exceptions, logs and reports, without throwing and, by default, without revealing data.
 *
 * <ul>
 * <li>{@link dev.braid.internal.text.SafeText} calls a user's {@code toString} or {@code getMessage}, which may throw.
 * <li>{@link dev.braid.internal.text.ElementText} describes a task's element, if the application has asked for that. {@code UrlSecrets}
 *     removes a URL's user information and query from that description.
 * <li>{@link dev.braid.internal.text.ResultText} describes a rejected result, for exceptions and for {@code braid-view}.
 * <li>{@link dev.braid.internal.text.PartLabels} bounds the number of part names in metrics.
 * <li>{@link dev.braid.internal.text.Durations} formats durations, and converts them without overflow.
 * </ul>
 */
@NullMarked
package dev.braid.internal.text;

import org.jspecify.annotations.NullMarked;
