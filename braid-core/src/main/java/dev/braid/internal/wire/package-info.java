/**
 * The cluster protocol. Callers send {@link dev.braid.internal.wire.Request}s that contain {@link dev.braid.internal.wire.Command}s, and
 * members reply with {@link dev.braid.internal.wire.Response}s that contain {@link dev.braid.internal.wire.Event}s. Each side has an
 * {@code Outbox} and an {@code Inbox} for these {@code Message}s, which are sent in {@code Batch}es. Large messages are split into
 * {@code Part}s.
 *
 * <p>{@code ObjectCodec} serializes user objects with an {@code ObjectWriter}. {@code FunctionCodec} serializes functions, along with the
 * {@code ClassVersion}s of their lambdas. {@code ThrownCodec} serializes the exceptions that tasks throw. {@code UnserializablePart}
 * explains why an object cannot be serialized. A {@code Payload} holds one serialized object, and {@code RunSettings} is the part of a
 * policy that members apply.
 *
 * <p>If the cluster has a secret, a {@code RequestSigner} and a {@code RequestVerifier} authenticate the bytes with a {@code MessageKey}.
 *
 * <p>Commands and events are numbered, so the inbox can deliver each exactly once and in order. The outbox splits large messages so that
 * each transfer is short and a cancellation can overtake a large message.
 */
@NullMarked
package dev.braid.internal.wire;

import org.jspecify.annotations.NullMarked;
