package dev.braid.internal.remote;

import dev.braid.FanOut;
import dev.braid.engine.Engine;
import dev.braid.engine.RemoteFanOut;
import dev.braid.internal.context.InternalAccess;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Gives Braid's internal packages access to the non-public constructor and implementation of {@link RemoteFanOut}. */
public final class RemoteAccess {

    public static final InternalAccess<BiFunction<FanOut, Engine, RemoteFanOut>> FAN_OUT = new InternalAccess<>(RemoteFanOut.class);
    public static final InternalAccess<Function<RemoteFanOut, RemoteForms>> FORMS = new InternalAccess<>(RemoteFanOut.class);

    private RemoteAccess() {}
}
