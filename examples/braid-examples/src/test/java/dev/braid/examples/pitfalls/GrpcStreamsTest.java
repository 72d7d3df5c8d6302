package dev.braid.examples.pitfalls;

import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskCallable;
import dev.braid.examples.Scenario;
import dev.braid.examples.Scenario.Ending;
import dev.braid.examples.pitfalls.OtherPitfallsTest.EmptyMarshaller;
import dev.braid.opentelemetry.outgoing.OutgoingGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests tasks that return an open gRPC stream. */
class GrpcStreamsTest {

    private static final MethodDescriptor<String, String> WATCH = MethodDescriptor.newBuilder(new EmptyMarshaller(), new EmptyMarshaller())
            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
            .setFullMethodName("shop/watch")
            .build();

    private final List<PriceStream> opened = new CopyOnWriteArrayList<>();
    private final Server server;
    private final ManagedChannel channel;

    GrpcStreamsTest() throws IOException {
        var service = ServerServiceDefinition.builder("shop").addMethod(WATCH, (call, _) -> new ServerCall.Listener<>() {
            @Override
            public void onHalfClose() {
                call.close(Status.OK, new Metadata());
            }
        }).build();
        String name = InProcessServerBuilder.generateName();
        server = InProcessServerBuilder.forName(name).addService(service).build().start();
        channel = InProcessChannelBuilder.forName(name).intercept(OutgoingGrpc.of(OpenTelemetry.noop())).build();
    }

    @AfterEach
    void stopServer() throws InterruptedException {
        channel.shutdownNow();
        server.shutdownNow().awaitTermination();
    }

    @Test
    void a_stream_stays_open_after_its_task_has_won() throws Exception {
        for (FanOut policy : List.of(FanOut.limit(2), FanOut.limit(2).withTaskTimeout(ofHours(1)), FanOut.limit(2).withHedge(ofHours(1)))) {
            assertThat(win(policy, this::open).finish()).isEqualTo(Status.Code.OK);
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_stream_is_either_returned_open_or_cancelled_by_the_discard_action(Ending ending) throws Exception {
        var scenario = new Scenario(ending);
        FanOut policy = scenario.policy().closingDiscarded(PriceStream.class, stream -> stream.call().cancel("discarded", null));

        List<PriceStream> returned = scenario.call(policy, () -> {
            PriceStream stream = open();
            scenario.triggerAndAwaitInterrupt();
            return stream;
        });

        assertThat(opened).hasSize(ending == Ending.TASK_TIMEOUT ? 2 : 1);
        assertThat(returned).hasSize(ending.isComplete() ? 1 : 0);
        for (PriceStream stream : opened) {
            if (returned.contains(stream)) {
                assertThat(stream.finish()).isEqualTo(Status.Code.OK);
            } else {
                assertThat(stream.status().get()).isEqualTo(Status.Code.CANCELLED);
            }
        }
    }

    private static PriceStream win(FanOut policy, TaskCallable<PriceStream, Exception> task) throws Exception {
        return policy.race(task, () -> {
            Context.sleep(ofHours(1));
            throw new AssertionError("the loser was not cancelled");
        });
    }

    private PriceStream open() {
        var stream = new PriceStream(channel.newCall(WATCH, CallOptions.DEFAULT), new CompletableFuture<>());
        stream.call().start(new ClientCall.Listener<>() {
            @Override
            public void onClose(Status status, Metadata trailers) {
                stream.status().complete(status.getCode());
            }
        }, new Metadata());
        opened.add(stream);
        return stream;
    }

    private record PriceStream(ClientCall<String, String> call, CompletableFuture<Status.Code> status) {

        /** Asks the server to complete the stream, and returns its status. */
        Status.Code finish() throws Exception {
            call.halfClose();
            return status.get();
        }
    }
}
