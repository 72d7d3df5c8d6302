package dev.braid.verification.support;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Shows, without Braid, that JDK 25 loses virtual threads that park while the heap is full. Such threads stay {@code RUNNABLE} forever,
 * even after the heap is freed and the threads are interrupted. Run this program with {@code java -Xmx64m LostVirtualThread.java} to check
 * a newer JDK.
 */
public final class LostVirtualThread {

    private final List<byte[]> ballast = new ArrayList<>(10_000);

    private LostVirtualThread() {}

    public static void main(String[] arguments) throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            threads.add(Thread.startVirtualThread(() -> {
                while (!Thread.interrupted()) {
                    LockSupport.parkNanos(1_000);
                }
            }));
        }
        LockSupport.parkNanos(100_000_000); // lets the threads start
        new LostVirtualThread().fillHeapBriefly();
        for (Thread thread : threads) {
            thread.interrupt();
            thread.join(1_000);
            System.out.println(thread.isAlive() ? "lost, " + thread.getState() : "finished");
        }
    }

    private void fillHeapBriefly() {
        try {
            while (ballast.size() < 10_000) {
                ballast.add(new byte[30_000]);
            }
        } catch (OutOfMemoryError full) {
            LockSupport.parkNanos(500_000_000);
        }
        ballast.clear();
    }
}
