package dev.braid.spring.web;

import dev.braid.CancelledException;
import dev.braid.spring.internal.RequestContexts;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;

/**
 * Cancels the context of an asynchronous request if the request times out or its client disconnects while no container thread is handling
 * the request.
 */
record AsyncCancellation(RequestContexts contexts) implements AsyncListener {

    @Override
    public void onTimeout(AsyncEvent event) {
        contexts.cancel(new CancelledException("the asynchronous request timed out"));
    }

    @Override
    public void onError(AsyncEvent event) {
        contexts.onDisconnect(event.getThrowable());
    }

    @Override
    public void onComplete(AsyncEvent event) {}

    @Override
    public void onStartAsync(AsyncEvent event) {}
}
