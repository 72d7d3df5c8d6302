package dev.braid.cli.console;

import dev.braid.cli.os.Libc;
import java.util.function.IntConsumer;
import sun.misc.Signal;
import sun.misc.SignalHandler;

/**
 * Handles signals with {@code sun.misc.Signal}, which the JDK officially exports from {@code jdk.unsupported}. A shutdown hook would not
 * work: it runs when the JVM is already exiting, and it cannot distinguish a second Ctrl-C from the first. Signals that were ignored at
 * startup, as under {@code nohup}, stay ignored.
 */
public final class SystemSignals implements Signals {

    @Override
    public void onSignal(IntConsumer action) {
        awaitEarlierSignals();
        for (int number : dev.braid.cli.os.Signal.STOPPING) {
            handle(dev.braid.cli.os.Signal.name(number).substring("SIG".length()), _ -> action.accept(number));
        }
        Libc.ignore(dev.braid.cli.os.Signal.QUIT); // otherwise the JVM prints a thread dump into the output
    }

    @Override
    public void onSuspend(Runnable before, Runnable after) {
        handle("TSTP", signal -> {
            before.run();
            Libc.suspend();
            onSuspend(before, after); // Libc.suspend restores the default action, so the handler must be set again
            after.run();
        });
    }

    /**
     * Blocks until the JVM exits if its default handler has caught a signal during startup. That handler initializes logging before it
     * shuts down, which takes long enough for a job to start on input that the signal has cut short. Shutdown hooks run only after that
     * step, so the handler's thread is the only early sign.
     */
    private static void awaitEarlierSignals() {
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        Thread[] threads = new Thread[2 * root.activeCount()];
        int count = root.enumerate(threads);
        try {
            for (int i = 0; i < count; i++) {
                if (threads[i].getName().startsWith("SIG") && threads[i].getName().endsWith(" handler")) {
                    threads[i].join();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Installs a handler unless the signal is ignored. */
    private static void handle(String name, SignalHandler handler) {
        Signal signal = new Signal(name);
        SignalHandler earlier = Signal.handle(signal, handler);
        if (earlier == SignalHandler.SIG_IGN) {
            Signal.handle(signal, earlier);
        }
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public void die(int signal) {
        Libc.dieOf(signal);
        Runtime.getRuntime().halt(ExitStatus.SIGNAL_BASE + signal);
    }
}
