package dev.braid.support;

/** Routes every {@code System.Logger} in the test JVM to {@link LogRecorder}. Registered as a service provider. */
public final class LogRecorderFinder extends System.LoggerFinder {

    /** Called by the service loader. */
    public LogRecorderFinder() {}

    @Override
    public System.Logger getLogger(String name, Module module) {
        return new LogRecorder.Recorder(name);
    }
}
