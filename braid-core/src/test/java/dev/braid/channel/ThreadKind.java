package dev.braid.channel;

/** The kind of thread on which a test runs an operation. */
enum ThreadKind {
    VIRTUAL,
    PLATFORM;

    Thread unstarted(Runnable body) {
        return switch (this) {
            case VIRTUAL -> Thread.ofVirtual().unstarted(body);
            case PLATFORM -> Thread.ofPlatform().daemon().unstarted(body);
        };
    }
}
