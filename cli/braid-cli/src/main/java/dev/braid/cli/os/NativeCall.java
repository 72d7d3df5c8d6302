package dev.braid.cli.os;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/**
 * Links the method handle through which {@link Libc} calls all functions. The foreign function API (final since Java 22) generates classes
 * for each call signature, which adds 4 ms to every startup, so all calls share one signature.
 */
@SuppressWarnings("restricted")
final class NativeCall {

    private NativeCall() {}

    /** Returns a handle that takes the address of the function, the address of an int for {@code errno}, and six arguments, all as longs. */
    static MethodHandle link() {
        FunctionDescriptor function = FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);
        MethodHandle call = Linker.nativeLinker().downcallHandle(function, Linker.Option.captureCallState("errno"));
        try {
            MethodHandle toSegment = MethodHandles.lookup()
                    .findStatic(NativeCall.class, "toSegment", MethodType.methodType(MemorySegment.class, long.class));
            return MethodHandles.filterArguments(call, 0, toSegment, toSegment);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    @SuppressWarnings("UnusedMethod") // called through a method handle
    private static MemorySegment toSegment(long address) {
        return MemorySegment.ofAddress(address).reinterpret(Integer.BYTES);
    }
}
