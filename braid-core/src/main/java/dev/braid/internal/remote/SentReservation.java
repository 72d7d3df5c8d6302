package dev.braid.internal.remote;

/** A place in the queue for resources or for a shared limit at a member. Guarded by the {@link Cluster}. */
final class SentReservation {

    /** What waits for a grant: a task for its permit, or a backlog for resources. */
    sealed interface Claimant permits SentTask, Backlog {}

    final MemberLink link;
    final long id;
    final Claimant claimant;
    boolean isGranted;

    SentReservation(MemberLink link, long id, Claimant claimant) {
        this.link = link;
        this.id = id;
        this.claimant = claimant;
    }

    /** Returns whether the member still has this reservation. */
    boolean isLive() {
        return link.reservation(id) != null;
    }

    void release(Changes changes) {
        link.release(this);
        changes.touch(link);
    }
}
