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

/** The surroundings of one start of a node. It is the class loader of its member, so that tasks find it. */
abstract class Machine extends ClassLoader {

    /** An element and a result whose class has another version at the member {@link Node#UPDATED}. */
    public static final class Parcel implements Serializable {

        private static final long serialVersionUID = 1;
    }

    /** An element whose class no member has. */
    record Stranger() implements Serializable {}

    private final String start;
    private final AtomicLong names = new AtomicLong();

    /** Written by the thread that injects faults; tasks that start before this time fail. */
    private volatile long diskFullUntil = Host.ofCaller().nanoTime();

    /** @param start how often the node has been started */
    Machine(String node, int start) {
        super(node, Machine.class.getClassLoader());
        this.start = node + start;
    }

    /** Returns the machine of the calling task. */
    static Machine current() {
        return (Machine) Thread.currentThread().getContextClassLoader();
    }

    /** Returns a name that no other call or task has. */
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

    /** Kills the node. May return. */
    abstract void crash();

    /** Returns a result that the heap has no room for once it is serialized. */
    abstract Serializable hugeResult();

    /** Throws if the heap is full, where it cannot really be. */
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
