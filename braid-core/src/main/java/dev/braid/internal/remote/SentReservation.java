package dev.braid.internal.remote;

/** The caller's record of a reservation on a member, for resources or for a shared permit. Guarded by the {@link Cluster}. */
final class SentReservation {

    /** The party that is waiting for a grant: either a task that needs a permit, or a backlog that needs resources. */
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

    void release(ClusterSideEffects changes) {
        link.release(this);
        changes.markRequestDue(link);
    }
}
