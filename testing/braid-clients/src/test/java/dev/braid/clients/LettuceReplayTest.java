package dev.braid.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.clients.program.LettucePrograms;
import dev.braid.clients.server.Exchange;
import dev.braid.clients.server.Reply;
import dev.braid.clients.server.Resp;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which commands Lettuce sends again after it reconnects. */
class LettuceReplayTest {

    @ParameterizedTest
    @CsvSource({"NAIVE, 1", "DOCUMENTED, 0"})
    void only_the_sync_api_replays_the_command_of_a_cancelled_task(Variant variant, int replays) throws Exception {
        try (var fixture = Client.LETTUCE.start(variant)) {
            Exchange cancelled = fixture.cancelCall();
            fixture.script.plan(1, Reply.OK); // for a replay

            cancelled.reply(Reply.DROP);
            fixture.assertCallSucceeds();
            fixture.assertCallSucceeds(); // follows any replay, even if the previous call overtook it

            assertThat(fixture.script.requests()).isEqualTo(3 + replays);
        }
    }

    @Test
    void rejecting_commands_while_disconnected_fails_the_command_instead() throws Exception {
        var options = ClientOptions.builder().disconnectedBehavior(ClientOptions.DisconnectedBehavior.REJECT_COMMANDS).build();
        try (var fixture = new Fixture(new Resp(), uri -> LettucePrograms.documented(options, uri))) {
            fixture.script.plan(1, Reply.DROP);
            fixture.script.plan(1, Reply.OK); // for a replay

            assertThatThrownBy(fixture::call).cause().isInstanceOf(RedisException.class);

            assertThat(fixture.script.requests()).isOne();
        }
    }
}
