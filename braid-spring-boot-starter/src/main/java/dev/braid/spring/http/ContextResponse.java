package dev.braid.spring.http;

import dev.braid.spring.internal.RequestContexts;
import java.io.IOException;
import java.io.InputStream;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.ClientHttpResponse;

/** An HTTP response that aborts a blocked read of its body when the reader's context is cancelled. */
record ContextResponse(ClientHttpResponse response) implements ClientHttpResponse {

    @Override
    public InputStream getBody() throws IOException {
        return new Body(response.getBody());
    }

    private static final class Body extends InputStream {

        private final InputStream body;

        Body(InputStream body) {
            this.body = body;
        }

        @Override
        public int read() throws IOException {
            return body.available() > 0 ? body.read() : ContextExchange.call(body::read);
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            return body.available() > 0 ? body.read(bytes, from, length) : ContextExchange.call(() -> body.read(bytes, from, length));
        }

        @Override
        public int available() throws IOException {
            return body.available();
        }

        @Override
        public void close() throws IOException {
            body.close();
        }
    }

    @Override
    public HttpStatusCode getStatusCode() throws IOException {
        return response.getStatusCode();
    }

    @Override
    public String getStatusText() throws IOException {
        return response.getStatusText();
    }

    @Override
    public HttpHeaders getHeaders() {
        return response.getHeaders();
    }

    /**
     * Closes the response. HTTP clients normally drain the rest of the body first, so that they can reuse the connection. If the context is
     * cancelled, this method temporarily interrupts the thread to skip that wait.
     */
    @Override
    public void close() {
        Thread thread = Thread.currentThread();
        boolean interrupts = RequestContexts.ignoringDisconnect().isCancelled() && !thread.isInterrupted();
        if (interrupts) {
            thread.interrupt();
        }
        try {
            response.close();
        } finally {
            if (interrupts) {
                Thread.interrupted();
            }
        }
    }
}
