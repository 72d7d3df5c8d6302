package dev.braid.spring.web;

/** Thrown when a request's timeout header is invalid. The message is sent to the client. */
final class TimeoutHeaderException extends Exception {

    private static final long serialVersionUID = 1;

    TimeoutHeaderException(String message) {
        super(message);
    }
}
