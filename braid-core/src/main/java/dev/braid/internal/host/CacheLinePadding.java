package dev.braid.internal.host;

/**
 * Padding before the fields of a subclass, so that they do not share a cache line with fields that another thread writes.
 *
 * <p>The JVM lays out the fields of a superclass first.
 */
@SuppressWarnings("unused")
public abstract class CacheLinePadding {

    private int gap; // fills the gap after the object header, where the JVM would otherwise put a subclass field
    private long p0, p1, p2, p3, p4, p5, p6, p7, p8, p9, p10, p11, p12, p13, p14;
}
