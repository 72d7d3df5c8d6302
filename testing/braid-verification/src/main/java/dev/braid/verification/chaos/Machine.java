package dev.braid.verification.chaos;

import dev.braid.internal.host.Host;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.FieldTransform;
import java.lang.classfile.attribute.ConstantValueAttribute;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The environment of a node, from the node's start until its death. A machine doubles as the member's class loader, so that tasks can find
 * their machine through the context class loader.
 */
abstract class Machine extends ClassLoader {

    /** A task input or result whose class has an incompatible version on the member {@link Node#UPDATED}. */
    public static final class Parcel implements Serializable {

        private static final long serialVersionUID = 1;
    }

    /** A task input whose class is missing on every member. */
    record Stranger() implements Serializable {}

    private final String start;
    private final AtomicLong names = new AtomicLong();

    /** The time until which newly started tasks fail with a full disk; written by the thread that injects faults. */
    private volatile long diskFullUntil = Host.ofCaller().nanoTime();

    /**
     * Creates the environment for a node.
     *
     * @param start how many times the node has been started
     */
    Machine(String node, int start) {
        super(node, Machine.class.getClassLoader());
        this.start = node + start;
    }

    /** Returns the machine on which the calling task is running. */
    static Machine current() {
        return (Machine) Thread.currentThread().getContextClassLoader();
    }

    /** Returns a unique name for a call or a task execution. */
    final String newName() {
        return start + "-" + names.incrementAndGet();
    }

    final void record(Entry.Type type, String subject, String text) {
        record(Entry.now(type, getName(), subject, text));
    }

    abstract void record(Entry entry);

    /** Returns the name under which engines list this node's member. */
    abstract String memberName();

    final void fillDisk(long until) {
        diskFullUntil = until;
    }

    final boolean hasFullDisk() {
        return Host.ofCaller().nanoTime() - diskFullUntil < 0;
    }

    /** Kills the node. This method may return if the crash is only simulated. */
    abstract void crash();

    /** Returns a result whose serialized form does not fit in the heap. */
    abstract Serializable hugeResult();

    /** Throws {@link OutOfMemoryError} if a full heap is being simulated. Does nothing in a real process, whose heap is actually filled. */
    void allocate() {}

    @Override
    protected final Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (name.equals(Stranger.class.getName())) {
            throw new ClassNotFoundException(name);
        }
        if (!name.equals(Parcel.class.getName()) || !getName().equals(Node.UPDATED)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            return known == null ? defineOtherVersion(name) : known;
        }
    }

    private Class<?> defineOtherVersion(String name) {
        try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
            FieldTransform otherNumber = (field, part) -> field.with(part instanceof ConstantValueAttribute ? ConstantValueAttribute.of(2L) : part);
            byte[] file = ClassFile.of().transformClass(ClassFile.of().parse(in.readAllBytes()), ClassTransform.transformingFields(otherNumber));
            return defineClass(name, file, 0, file.length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
