package dev.braid.clients;

import static dev.braid.clients.Variant.NAIVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.clients.program.AwsPrograms;
import dev.braid.clients.server.Http1;
import dev.braid.clients.server.Reply;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.interceptor.Context.ModifyHttpResponse;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;

/** Tests the exceptions of the AWS SDK that need special handling. */
class AwsExceptionsTest {

    @Test
    void throttling_is_retried_although_its_status_is_400() throws Exception {
        var throttling = new Http1("{\"__type\": \"ProvisionedThroughputExceededException\"}");
        try (var fixture = new Fixture(throttling, AwsPrograms::documented)) {
            assertThat(fixture.countRequests(fixture.program.policy(), Reply.BAD_REQUEST)).isEqualTo("3");
        }
    }

    @ParameterizedTest
    @CsvSource({"NAIVE, 1", "DOCUMENTED, 0"})
    void P2_only_the_naive_program_reports_a_failure_when_it_is_interrupted_during_parsing(Variant variant, int failures) throws Exception {
        CancellableContext context = Context.current().withCancel();
        var cancelling = new ExecutionInterceptor() {
            @Override
            public Optional<InputStream> modifyHttpResponseContent(ModifyHttpResponse response, ExecutionAttributes attributes) {
                return response.responseBody().map(body -> new FilterInputStream(body) {
                    @Override
                    public int read(byte[] buffer, int offset, int length) throws IOException {
                        context.cancel();
                        return super.read(buffer, offset, length);
                    }
                });
            }
        };
        try (var fixture = new Fixture(
                Http1.DYNAMO_DB, uri -> variant == NAIVE ? AwsPrograms.naive(uri, cancelling) : AwsPrograms.documented(uri, cancelling))) {
            fixture.script.plan(1, Reply.OK);

            Throwable thrown = catchThrowable(() -> context.call(fixture::call));

            assertThat(thrown).isInstanceOf(CancelledException.class);
            assertThat(thrown.getSuppressed()).filteredOn(Exception.class::isInstance).hasSize(failures);
        }
    }
}
