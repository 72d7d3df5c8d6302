package dev.braid.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Rate;
import dev.braid.engine.Engine;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.TaskServer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that the protocol stays compatible with its first release. That release produced the bytes stored here, so never regenerate them.
 */
public class RollingUpgradeTest {

    private static final byte[] REQUEST = Base64.getMimeDecoder().decode("""
            AgAAAAAAAAABAAAAAAAAAAIAAAAAAAAAAwAAAAAAAAAEAQAAAAAAAAAFAAAAAAAAAAYAAAAHAAAAAAEAAAADcnVuAAAABmhvbGRlcgAAAAEAAAABQwAAAAAA
            AAACAAAAAAAAAAMAAAAAAAAABAAAAAAAAAAFAQABAAAAAAAAAAAAAAAGAQAAAAAAAAABAAAAAgAAAAAAAAADAAAABAAAAAAAAAAFAAAAAAAAAAACAAAAAAAA
            AAEDAAAAAgQAAAAAAAAAAQAAAAEAAAAUdGhlIHNoYXJlZCBsaW1pdCBhcGkAAAAAAAAAAQAAAAAAAAAUAQUAAAAAAAAAA/8AAAAAAQAAAAA=""");
    private static final byte[] RESPONSE = Base64.getMimeDecoder().decode("""
            AgAAAAAAAAABAAAAAAAAAAIAAAADAAAAAAAAAAQAAAAAAAAABQAAAAkHAAAAAQAAAAJldQAAAAEAAAADZ3B1AAAAAAAAAAIAAAAAAAAAAAEAAAACAAAAAAAA
            AAMAAAAAAQAAAAAAAAABAAAAAAAAAAIAAAAAAgAAAAAAAAABAQQAAAAAAAAAAQAAAAR0YXNrAwAAAAIAAAADcnVuBQAAAAAAAAADBv8AAAAAAQAAAAA=""");
    private static final byte[] VALUES = Base64.getMimeDecoder().decode("""
            AaztAAVzcgARamF2YS51dGlsLkNvbGxTZXJXjqu2OhuoEQMAAUkAA3RhZ3hwAAAAAXcEAAAABHNyAC1kZXYuYnJhaWQuaW50ZXJuYWwud2lyZS5PYmplY3RX
            cml0ZXIkU2VudFBhdGgAAAAAAAAAAQIAAUwABHBhdGh0ABJMamF2YS9sYW5nL1N0cmluZzt4cHQAAWFzcgAxZGV2LmJyYWlkLmludGVybmFsLndpcmUuT2Jq
            ZWN0V3JpdGVyJFNlbnRPcHRpb25hbAAAAAAAAAABAgABTAAFdmFsdWV0ABJMamF2YS9sYW5nL09iamVjdDt4cHQAAWJzcgAwZGV2LmJyYWlkLmludGVybmFs
            LndpcmUuT2JqZWN0V3JpdGVyJFNlbnRPdXRjb21lAAAAAAAAAAECAARJAAhhdHRlbXB0c1oACWlzU3VjY2Vzc0wABnRocm93bnQAFUxqYXZhL2xhbmcvVGhy
            b3dhYmxlO0wADHZhbHVlT3JDYXVzZXEAfgAHeHAAAAACAXB0AAFjc3IAI2Rldi5icmFpZC5pbnRlcm5hbC53aXJlLlNlbnRDb250ZXh0AAAAAAAAAAECAAJM
            AAxzY29wZWRWYWx1ZXN0ABBMamF2YS91dGlsL0xpc3Q7TAAJc25hcHNob3RzcQB+AA94cHNxAH4AAAAAAAF3BAAAAAB4cQB+ABF4""");

    // All kinds of messages that the first release can read.
    private static final List<Message> COMMANDS = List.of(
            new Command.Open(
                    1, new RunSettings("run", "holder", List.of(new ClassVersion("C", 2)), 3, 4, 5, true, false, true), Payload.EMPTY, 6),
            new Command.Begin(1, 2, 3, 4, 5, Payload.EMPTY, Payload.EMPTY, Command.Begin.ANY_TIME),
            new Command.Cancel(1),
            new Command.End(2),
            new Command.Reserve(1, List.of(Need.permitOf("api", 20)), true),
            new Command.Release(3),
            Part.NONE);
    private static final List<Message> EVENTS = List.of(
            new Event.Offer(Set.of("eu"), Map.of("gpu", 2L)),
            new Event.Returned(1, 2, 3, Payload.EMPTY),
            new Event.Threw(1, 2, Payload.EMPTY),
            new Event.Unfinished(1, true),
            new Event.TaskRefused(1, "task"),
            new Event.RunRefused(2, "run"),
            new Event.Granted(3),
            new Event.Expired(),
            Part.NONE);

    private static final Semaphore STARTED = new Semaphore(0);
    private static final Semaphore MAY_FINISH = new Semaphore(0);

    private final Map<String, TaskServer> servers = Map.of("a", server(), "b", server(), "c", server());
    private final Set<Class<?>> sentKinds = ConcurrentHashMap.newKeySet();
    private final Set<Long> startDeadlines = ConcurrentHashMap.newKeySet();

    @Test void the_request_format_only_appends_fields_to_the_released_format() {
        var request = new Request(1, 2, 3, 4, true, 5, new Batch(6, COMMANDS), 0);

        assertThat(Request.of(REQUEST)).isEqualTo(request);
        assertThat(request.toBytes()).startsWith(REQUEST);
    }

    @Test void the_response_format_only_appends_fields_to_the_released_format() {
        var response = new Response(1, 2, 3, 4, new Batch(5, EVENTS), Response.NOT_REPORTED, 0);

        assertThat(Response.of(RESPONSE)).isEqualTo(response);
        assertThat(response.toBytes()).startsWith(RESPONSE);
    }

    @Test void values_are_serialized_in_the_released_format_except_for_added_fields() throws Exception {
        var values = List.of(Path.of("a"), Optional.of("b"), new Outcome.Success<>("c", 2), new SentContext(List.of(), List.of()));

        assertThat(new ObjectCodec(RollingUpgradeTest.class.getClassLoader(), null).read(new Payload(VALUES))).isEqualTo(values);
        // Deserialization skips fields that the reader's class lacks. Unlike the released format, a path has a "uri" field, which is null
        // here (encoded as "p").
        String extended = new String(VALUES, StandardCharsets.ISO_8859_1)
                .replace("\1L\0\4path", "\2L\0\4path")
                .replace("String;xpt\0\1a", "String;L\0\3uriq\0~\0\3xpt\0\1ap");
        assertThat(ObjectCodec.write(values).all()).isEqualTo(extended.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test void an_older_peer_is_sent_only_the_message_kinds_of_the_first_release() throws Exception {
        contend(Request.of(REQUEST).toBytes().length - REQUEST.length, Response.of(RESPONSE).toBytes().length - RESPONSE.length);

        assertThat(sentKinds).isSubsetOf(Stream.concat(COMMANDS.stream(), EVENTS.stream()).<Class<?>>map(Object::getClass).toList());
    }

    @Test void a_current_peer_is_sent_the_newer_message_kinds_and_start_deadlines() throws Exception {
        contend(0, 0);

        assertThat(sentKinds).contains(Command.Standby.class, Event.Warning.class);
        assertThat(startDeadlines).isNotEmpty().doesNotContain(Command.Begin.ANY_TIME);
    }

    @Test void a_member_that_reports_no_revision_gets_no_start_deadlines() throws Exception {
        contend(0, Integer.BYTES);

        assertThat(startDeadlines).containsExactly(Command.Begin.ANY_TIME);
    }

    /**
     * Runs two callers: one holds all resources while the other waits for them. The callers specify different sizes for the same shared
     * limit.
     */
    private void contend(int requestCut, int responseCut) throws Exception {
        try {
            var holder = new TruncatingEngine(requestCut, responseCut);
            var waiter = new TruncatingEngine(requestCut, responseCut);
            FutureTask<List<Integer>> held = start(holder, 20, List.of(1, 2, 3));
            while (!STARTED.tryAcquire(3, 1, TimeUnit.SECONDS)) {
                assertThat(held).isNotDone();
            }
            FutureTask<List<Integer>> waited = start(waiter, 10, List.of(4));
            while (!waiter.askedAll.await(1, TimeUnit.SECONDS)) {
                assertThat(waited).isNotDone();
            }
            MAY_FINISH.release(4);

            assertThat(held.get()).containsExactly(1, 2, 3);
            assertThat(waited.get()).containsExactly(4);
        } finally {
            servers.values().forEach(TaskServer::close);
            STARTED.drainPermits();
        }
    }

    private static FutureTask<List<Integer>> start(Engine engine, int limit, List<Integer> tasks) {
        var call = new FutureTask<List<Integer>>(() -> FanOut.unlimited().withRate(Rate.of(1_000, Duration.ofSeconds(1)))
                .on(engine).withResource("gpu", 1).withSharedLimit("api", limit).map(tasks, RollingUpgradeTest::hold));
        Thread.startVirtualThread(call);
        return call;
    }

    public static Integer hold(Integer task) throws InterruptedException {
        STARTED.release();
        MAY_FINISH.acquire();
        return task;
    }

    private static TaskServer server() {
        return new TaskServer(MemberProfile.ofSlots(2).withResource("gpu", 1), RollingUpgradeTest.class.getClassLoader(), null);
    }

    /** Cuts bytes off the end of each frame, so that each side treats the other as an older version. */
    private final class TruncatingEngine extends Engine {

        /** Reaches zero once every member has received a request for its resource. */
        final CountDownLatch askedAll = new CountDownLatch(servers.size());

        private final Set<String> asked = ConcurrentHashMap.newKeySet();
        private final int requestCut;
        private final int responseCut;

        TruncatingEngine(int requestCut, int responseCut) {
            this.requestCut = requestCut;
            this.responseCut = responseCut;
        }

        @Override
        protected List<String> members() {
            return List.copyOf(servers.keySet());
        }

        @Override
        protected CompletionStage<byte[]> send(String member, byte[] request) {
            for (Message command : Request.of(request).commands().messages()) {
                sentKinds.add(command.getClass());
                if (command instanceof Command.Begin begin) {
                    startDeadlines.add(begin.startBy());
                }
                boolean isForResource = command instanceof Command.Standby
                        || (command instanceof Command.Reserve reserve && !reserve.needs().getFirst().isPermit());
                if (isForResource && asked.add(member)) {
                    askedAll.countDown();
                }
            }
            TaskServer server = Objects.requireNonNull(servers.get(member));
            return server.answer(Arrays.copyOf(request, request.length - requestCut)).thenApply(response -> {
                Response.of(response).events().messages().forEach(event -> sentKinds.add(event.getClass()));
                return Arrays.copyOf(response, response.length - responseCut);
            });
        }
    }
}
