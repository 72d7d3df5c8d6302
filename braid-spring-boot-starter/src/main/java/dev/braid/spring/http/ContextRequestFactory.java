package dev.braid.spring.http;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.StreamingHttpOutputMessage;
import org.springframework.http.client.AbstractClientHttpRequestFactoryWrapper;
import org.springframework.http.client.ClientHttpRequest;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpResponse;

/**
 * Creates HTTP requests that are aborted when the sender's context is cancelled. An interceptor is not used, because it would make Spring
 * buffer every request body in memory.
 */
final class ContextRequestFactory extends AbstractClientHttpRequestFactoryWrapper {

    ContextRequestFactory(ClientHttpRequestFactory factory) {
        super(factory);
    }

    @Override
    protected ClientHttpRequest createRequest(URI uri, HttpMethod method, ClientHttpRequestFactory factory) throws IOException {
        return new Request(factory.createRequest(uri, method));
    }

    private static final class Request implements ClientHttpRequest, StreamingHttpOutputMessage {

        private final ClientHttpRequest request;

        /** The body to write in {@link #execute} if the wrapped request does not support streaming; otherwise null. */
        private @Nullable Body body;

        Request(ClientHttpRequest request) {
            this.request = request;
        }

        @Override
        public ClientHttpResponse execute() throws IOException {
            return ContextExchange.call(() -> {
                if (body != null) {
                    body.writeTo(request.getBody());
                }
                ClientHttpResponse response = request.execute();
                response.getStatusCode(); // some clients do not wait for the response until its status is read
                return new ContextResponse(response);
            });
        }

        @Override
        public void setBody(Body body) {
            if (request instanceof StreamingHttpOutputMessage streaming) {
                streaming.setBody(body);
            } else {
                this.body = body;
            }
        }

        @Override
        public OutputStream getBody() throws IOException {
            return request.getBody();
        }

        @Override
        public HttpMethod getMethod() {
            return request.getMethod();
        }

        @Override
        public URI getURI() {
            return request.getURI();
        }

        @Override
        public Map<String, Object> getAttributes() {
            return request.getAttributes();
        }

        @Override
        public HttpHeaders getHeaders() {
            return request.getHeaders();
        }
    }
}
