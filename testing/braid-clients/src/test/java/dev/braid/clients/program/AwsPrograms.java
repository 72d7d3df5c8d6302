package dev.braid.clients.program;

import static dev.braid.clients.program.Program.MAX_WAIT;
import static dev.braid.clients.program.Program.RETRY;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClientBuilder;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.GetItemRequest;
import software.amazon.awssdk.services.dynamodb.model.GetItemResponse;

/** The AWS SDK's synchronous DynamoDB client, on its default HTTP client. */
public final class AwsPrograms {

    static {
        // The SDK looks for the user's profile files even if a client is configured with its own profile. Point the SDK at a file that does
        // not exist.
        System.setProperty("aws.configFile", "target/no-such-file");
        System.setProperty("aws.sharedCredentialsFile", "target/no-such-file");
    }

    private AwsPrograms() {}

    public static Program naive(URI uri, ExecutionInterceptor... interceptors) {
        DynamoDbClient client = builder(uri).overrideConfiguration(overrides(interceptors).build()).build();
        return Program.naive(() -> text(client.getItem(request())), client::close);
    }

    public static Program documented(URI uri, ExecutionInterceptor... interceptors) {
        var builder = builder(uri);
        var overrides = overrides(interceptors);
        var request = request();

        DynamoDbClient client = builder.overrideConfiguration(overrides.retryStrategy(AwsRetryStrategy.doNotRetry()).build()).build();
        Permits connections = Permits.of(50); // the HTTP client's maxConnections
        FanOut policy = FanOut.limit(8).withPermits(connections).withRetry(RETRY.onCause(IOException.class)
                .on(e -> e instanceof AwsServiceException aws && (aws.isThrottlingException() || aws.statusCode() >= 500)));
        Callable<GetItemResponse> task = () -> {
            Duration timeout = Context.current().remainingAtMost(MAX_WAIT).plusMillis(1);
            try {
                return client.getItem(request.toBuilder().overrideConfiguration(call -> call.apiCallTimeout(timeout)).build());
            } catch (SdkClientException e) {
                Context.current().throwIfCancelled(); // the SDK does not always keep the interrupt as the cause
                throw e;
            }
        };
        return new Program(policy, () -> text(task.call()), client::close, connections::waiting);
    }

    /** Sets everything that the SDK would otherwise look up in the environment or in the instance metadata. */
    private static DynamoDbClientBuilder builder(URI uri) {
        var noProxy = ProxyConfiguration.builder().useSystemPropertyValues(false).useEnvironmentVariableValues(false).build();
        return DynamoDbClient.builder()
                .endpointOverride(uri)
                .endpointDiscoveryEnabled(false)
                .region(Region.US_EAST_1)
                .defaultsMode(DefaultsMode.LEGACY)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("made-up", "made-up")))
                .httpClientBuilder(Apache5HttpClient.builder()
                        .proxyConfiguration(noProxy)
                        .connectionTimeout(MAX_WAIT)
                        .socketTimeout(MAX_WAIT));
    }

    private static ClientOverrideConfiguration.Builder overrides(ExecutionInterceptor... interceptors) {
        return ClientOverrideConfiguration.builder().executionInterceptors(List.of(interceptors));
    }

    private static GetItemRequest request() {
        return GetItemRequest.builder().tableName("items").key(Map.of("id", AttributeValue.fromS("key"))).build();
    }

    private static String text(GetItemResponse response) {
        return response.item().get("value").s();
    }
}
