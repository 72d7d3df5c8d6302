package dev.braid.cli.os;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.braid.cli.text.Bytes;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Environment variables as bytes. */
public final class Environment {

    private static final int MAX_VALUE_BYTES = 2 << 20;

    /**
     * Pointers to the variables that a child inherits unchanged. They can be cached because all children override the same variables, and
     * this process does not modify its environment while it has children.
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record UnchangedVariables(Set<String> changedNames, long[] pointers) {}

    /** A cache, written by any thread that computes it; a race only repeats the computation. */
    private static volatile UnchangedVariables latestUnchanged = new UnchangedVariables(Set.of(""), new long[0]);

    private Environment() {}

    /** Returns the address of this process's {@code environ} array, for children that inherit the environment unchanged. */
    public static long address() {
        return Libc.environment();
    }

    /** Fills {@code envp} with only the named variable, or nothing if that variable is unset or empty. Returns its address. */
    public static long only(String name, StringArray envp) {
        String value = get(name).latin1();
        return envp.set(value.isEmpty() ? List.of() : List.of(new Bytes(name + "=" + value)));
    }

    /**
     * Fills {@code envp} with this process's environment and the {@code changes}, and returns its address. Unchanged variables keep their
     * original pointers, so their bytes are preserved exactly.
     *
     * @param changes the new values, keyed by name; an empty value removes the variable
     */
    public static long withChanges(Map<String, String> changes, StringArray envp) {
        UnchangedVariables unchanged = latestUnchanged;
        if (!unchanged.changedNames().equals(changes.keySet())) {
            unchanged = new UnchangedVariables(Set.copyOf(changes.keySet()), findUnchanged(changes.keySet()));
            latestUnchanged = unchanged;
        }
        List<Bytes> changed = new ArrayList<>();
        changes.forEach((name, value) -> {
            if (!value.isEmpty()) {
                changed.add(Bytes.of(name + "=" + value));
            }
        });
        return envp.set(unchanged.pointers(), changed);
    }

    @SuppressWarnings("restricted")
    private static long[] findUnchanged(Set<String> changed) {
        List<byte[]> prefixes = changed.stream().map(name -> Bytes.of(name + "=").toArray()).toList();
        LongStream.Builder pointers = LongStream.builder();
        MemorySegment all = MemorySegment.ofAddress(address()).reinterpret(Long.MAX_VALUE);
        for (long at = 0; address() != 0 && all.get(JAVA_LONG, at) != 0; at += Long.BYTES) {
            MemorySegment variable = MemorySegment.ofAddress(all.get(JAVA_LONG, at)).reinterpret(Long.MAX_VALUE);
            if (prefixes.stream().noneMatch(prefix -> startsWith(variable, prefix))) {
                pointers.add(variable.address());
            }
        }
        return pointers.build().toArray();
    }

    /** Returns whether a C string starts with {@code prefix}. Never reads past the terminating NUL. */
    private static boolean startsWith(MemorySegment string, byte[] prefix) {
        for (int i = 0; i < prefix.length; i++) {
            if (string.get(JAVA_BYTE, i) != prefix[i]) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether bash has exported a function with this name. */
    public static boolean hasFunction(Bytes name) {
        return !get("BASH_FUNC_" + name.text() + "%%").latin1().isEmpty();
    }

    /** Returns the names of the functions that bash has exported. */
    public static Set<String> functions() {
        return variables()
                .filter(variable -> variable.startsWith("BASH_FUNC_") && variable.contains("%%="))
                .map(variable -> variable.substring("BASH_FUNC_".length(), variable.indexOf("%%=")))
                .collect(Collectors.toSet());
    }

    /** Returns the number of bytes available for a child's arguments and their pointers: {@code ARG_MAX} minus the environment's size. */
    public static long argumentSpace() {
        try (Arena arena = Arena.ofConfined()) {
            return new Libc(arena).argumentLimit() - variables().mapToLong(variable -> variable.length() + 1L + Long.BYTES).sum();
        }
    }

    @SuppressWarnings("restricted")
    private static Stream<String> variables() {
        return LongStream.of(findUnchanged(Set.of()))
                .mapToObj(pointer -> MemorySegment.ofAddress(pointer).reinterpret(MAX_VALUE_BYTES))
                .map(variable -> read(variable).latin1());
    }

    /** Returns the value of a variable; empty if it is not set. */
    @SuppressWarnings("restricted")
    public static Bytes get(String name) {
        try (Arena arena = Arena.ofConfined()) {
            long address = new Libc(arena).getenv(NativeStrings.of(arena, Bytes.of(name)));
            if (address == 0) {
                return Bytes.of("");
            }
            return read(MemorySegment.ofAddress(address).reinterpret(MAX_VALUE_BYTES));
        }
    }

    private static Bytes read(MemorySegment string) {
        int length = 0;
        while (string.get(JAVA_BYTE, length) != 0) {
            length++;
        }
        return Bytes.of(string.asSlice(0, length).toArray(JAVA_BYTE), 0, length);
    }
}
