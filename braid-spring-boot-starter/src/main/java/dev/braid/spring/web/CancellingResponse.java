package dev.braid.spring.web;

import dev.braid.spring.internal.RequestContexts;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.io.PrintWriter;

/** A response that cancels the request's context when a write to the client fails. */
final class CancellingResponse extends HttpServletResponseWrapper {

    private final RequestContexts contexts;

    CancellingResponse(HttpServletResponse response, RequestContexts contexts) {
        super(response);
        this.contexts = contexts;
    }

    @Override
    public ServletOutputStream getOutputStream() throws IOException {
        return new CancellingStream(super.getOutputStream());
    }

    @Override
    public PrintWriter getWriter() throws IOException {
        PrintWriter writer = super.getWriter();
        return new PrintWriter(writer) {
            @Override
            public void flush() {
                writer.flush();
                if (writer.checkError()) {
                    contexts.onDisconnect(null);
                }
            }
        };
    }

    @Override
    public void flushBuffer() throws IOException {
        write(super::flushBuffer);
    }

    private interface Write {
        void run() throws IOException;
    }

    private void write(Write write) throws IOException {
        try {
            write.run();
        } catch (IOException e) {
            contexts.onDisconnect(e);
            throw e;
        }
    }

    private final class CancellingStream extends ServletOutputStream {

        private final ServletOutputStream stream;

        CancellingStream(ServletOutputStream stream) {
            this.stream = stream;
        }

        @Override
        public void write(int value) throws IOException {
            CancellingResponse.this.write(() -> stream.write(value));
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            CancellingResponse.this.write(() -> stream.write(bytes, from, length));
        }

        @Override
        public void flush() throws IOException {
            CancellingResponse.this.write(stream::flush);
        }

        @Override
        public void close() throws IOException {
            CancellingResponse.this.write(stream::close);
        }

        @Override
        public boolean isReady() {
            return stream.isReady();
        }

        @Override
        public void setWriteListener(WriteListener listener) {
            stream.setWriteListener(listener);
        }
    }
}
