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
            fixture.script.plan(1, Reply.OK); // answers the replayed command, if any

            cancelled.reply(Reply.DROP);
            fixture.assertCallSucceeds();
            fixture.assertCallSucceeds(); // the previous call may overtake a replayed command, but this call cannot

            assertThat(fixture.script.requests()).isEqualTo(3 + replays);
        }
    }

    @Test
    void with_the_reject_commands_option_a_command_fails_instead_of_being_replayed() throws Exception {
        var options = ClientOptions.builder().disconnectedBehavior(ClientOptions.DisconnectedBehavior.REJECT_COMMANDS).build();
        try (var fixture = new Fixture(new Resp(), uri -> LettucePrograms.documented(options, uri))) {
            fixture.script.plan(1, Reply.DROP);
            fixture.script.plan(1, Reply.OK); // in case the command is replayed

            assertThatThrownBy(fixture::call).cause().isInstanceOf(RedisException.class);

            assertThat(fixture.script.requests()).isOne();
        }
    }
}
