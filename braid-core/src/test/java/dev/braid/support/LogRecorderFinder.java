package dev.braid.support;

/** Provides all loggers in the JVM of the tests; registered in a service file. */
public final class LogRecorderFinder extends System.LoggerFinder {

    /** Called by the service loader. */
    public LogRecorderFinder() {}

    @Override
    public System.Logger getLogger(String name, Module module) {
        return new LogRecorder.Recorder(name);
    }
}
