package dev.braid.cli.os;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Links the method handle through which {@link Libc} calls all functions. There are two ways, because Java's linker generates classes for
 * it at each start, which takes a fifth of the start's processor time. On x86-64 and JDK 25 the handle is made from the JDK's internal classes
 * instead, if the launcher has exported them. They are reached by reflection, so that any later JDK compiles this class.
 */
@SuppressWarnings("restricted")
final class NativeCall {

    /** Takes the address of the function, the address of an int for {@code errno}, and six arguments. */
    private static final MethodType TYPE =
            MethodType.methodType(long.class, long.class, long.class, long.class, long.class, long.class, long.class, long.class, long.class);

    /** The version whose internal classes are known to fit. */
    private static final String KNOWN_JDK = "25";

    private static final String ABI = "jdk.internal.foreign.abi.";

    private NativeCall() {}

    static MethodHandle link() {
        if (System.getProperty("os.arch", "").equals("amd64") && System.getProperty("java.specification.version", "").equals(KNOWN_JDK)) {
            try {
                return linkByInternals();
            } catch (ReflectiveOperationException | IllegalArgumentException e) {
                // not started by the launcher
            }
        }
        return linkByJava();
    }

    private static MethodHandle linkByJava() {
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

    @SuppressWarnings("UnusedMethod") // found by its name
    private static MemorySegment toSegment(long address) {
        return MemorySegment.ofAddress(address).reinterpret(Integer.BYTES);
    }

    private static MethodHandle linkByInternals() throws ReflectiveOperationException {
        Object[] none = storages();
        Object[] arguments = storages("rdi", "rsi", "rdx", "rcx", "r8", "r9");
        Object[] result = storages("rax");
        Object[] scratch = storages("r10", "r11");
        Object abi = call(ABI + "x64.X86_64Architecture", "abiFor", null, arguments, none, result, none, 0, scratch, none, 16, 0, scratch[0], scratch[1]);
        Object[] places = Arrays.copyOf(none, 2 + arguments.length);
        places[0] = call(ABI + "ABIDescriptor", "targetAddrStorage", abi);
        places[1] = call(ABI + "ABIDescriptor", "capturedStateStorage", abi);
        System.arraycopy(arguments, 0, places, 2, arguments.length);
        Object captured = call(ABI + "CapturableState", "maskFromName", null, "errno");
        Object entryPoint = call(ABI + "NativeEntryPoint", "make", null, abi, places, result, TYPE, false, captured, true, false);
        Object handles = call("jdk.internal.access.SharedSecrets", "getJavaLangInvokeAccess", null);
        return (MethodHandle) call("jdk.internal.access.JavaLangInvokeAccess", "nativeMethodHandle", handles, entryPoint);
    }

    /** Returns an array of the JDK's objects for these registers. */
    private static Object[] storages(String... registers) throws ReflectiveOperationException {
        Object[] storages = (Object[]) Array.newInstance(Class.forName(ABI + "VMStorage"), registers.length);
        for (int i = 0; i < registers.length; i++) {
            storages[i] = Class.forName(ABI + "x64.X86_64Architecture$Regs").getField(registers[i]).get(null);
        }
        return storages;
    }

    /** @param target null for a static method */
    private static Object call(String type, String name, @Nullable Object target, Object... arguments) throws ReflectiveOperationException {
        for (Method method : Class.forName(type).getDeclaredMethods()) {
            if (method.getName().equals(name)) {
                return method.invoke(target, arguments);
            }
        }
        throw new NoSuchMethodException(type + "." + name);
    }
}
