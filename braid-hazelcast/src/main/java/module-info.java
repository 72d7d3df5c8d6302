/** Runs tasks on the members of a Hazelcast cluster. */
module dev.braid.hazelcast {
    requires transitive com.hazelcast.core;
    requires transitive dev.braid;
    requires java.se; // Hazelcast needs this and the next, and cannot say so: it is an automatic module
    requires jdk.unsupported;
    requires static org.jspecify;

    exports dev.braid.hazelcast;
}
