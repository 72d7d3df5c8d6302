/**
 * What callers and members of a cluster send to each other: {@link dev.braid.internal.wire.Request}s with {@link
 * dev.braid.internal.wire.Command}s, and {@link dev.braid.internal.wire.Response}s with {@link dev.braid.internal.wire.Event}s. Each side
 * has an {@code Outbox} and an {@code Inbox} for these {@code Message}s, which travel in {@code Batch}es, large ones in {@code Part}s.
 *
 * <p>{@code ObjectCodec} makes bytes of users' objects, by an {@code ObjectWriter}; {@code FunctionCodec} of their functions, with the {@code
 * ClassVersion}s of their lambdas; and {@code ThrownCodec} of what tasks throw. {@code UnserializablePart} finds what cannot be sent. A {@code
 * Payload} has the bytes of one object, and {@code RunSettings} is the part of a policy that members apply.
 *
 * <p>With a cluster secret, a {@code RequestSigner} and a {@code RequestVerifier} authenticate the bytes with a {@code MessageKey}.
 *
 * <p>Commands and events are numbered, so the inbox can deliver each exactly once and in order. The outbox splits large messages so that no
 * transfer takes long and a cancellation can overtake them.
 */
@NullMarked
package dev.braid.internal.wire;

import org.jspecify.annotations.NullMarked;
