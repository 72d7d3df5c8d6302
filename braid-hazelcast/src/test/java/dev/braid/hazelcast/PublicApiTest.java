package dev.braid.hazelcast;

import dev.braid.architecture.PublicApi;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Guards this module's public API against accidental changes. */
class PublicApiTest {

    @Test
    void public_types_and_members_match_the_stored_list() throws IOException {
        PublicApi.assertTypesListed(HazelcastEngine.class);
    }
}
