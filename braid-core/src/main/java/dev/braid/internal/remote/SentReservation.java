package dev.braid.internal.remote;

/** A place in the queue for resources or for a shared limit at a member. Guarded by the {@link Cluster}. */
final class SentReservation {

    final MemberLink link;
    final long id;
    boolean isGranted;

    SentReservation(MemberLink link, long id) {
        this.link = link;
        this.id = id;
    }
}
