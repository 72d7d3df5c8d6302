package dev.braid.internal.crew;

import dev.braid.internal.host.SystemHost;

/** Creates workers that have no threads of their own, so that the test's threads can drive them. */
final class CrewFixture {

    private static final int SPINS = 1_000;

    private static final CrewSettings SETTINGS = new CrewSettings(
            SystemHost.INSTANCE, Thread.ofPlatform().factory(), Integer.MAX_VALUE, false, false, true, true, Long.MAX_VALUE);

    private CrewFixture() {}

    /** Returns an idle worker of a new crew. */
    static Worker worker() {
        return workerOf(crew());
    }

    /** Returns a new idle worker in the same crew as {@code colleague}. */
    static Worker newWorkerInCrewOf(Worker colleague) {
        Crew crew = colleague.claimer == null ? crew() : colleague.claimer.crew;
        return workerOf(crew);
    }

    private static Worker workerOf(Crew crew) {
        Worker worker = new Worker() {};
        worker.claimer = crew.claimer();
        return worker;
    }

    private static Crew crew() {
        var work = new NoWork();
        return new Crew(work, work, SETTINGS, new Roster());
    }

    /** Makes {@code thread} the worker's thread. */
    static void attach(Worker worker, Thread thread) {
        worker.attach(thread);
    }

    /** Claims up to {@code maxTasks} tasks from a source that does not throw. */
    static Claim claim(Source source, Worker worker, int maxTasks) {
        try {
            return source.claim(worker, maxTasks);
        } catch (Throwable t) {
            throw new AssertionError(t);
        }
    }

    /** Waits briefly for another actor. Yields after many {@code spins}, because that actor may need the CPU. */
    static void pause(int spins) {
        if (spins < SPINS) {
            Thread.onSpinWait();
        } else {
            Thread.yield();
        }
    }
}
