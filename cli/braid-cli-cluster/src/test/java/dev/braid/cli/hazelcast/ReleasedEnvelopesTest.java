package dev.braid.cli.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.Base64;
import org.junit.jupiter.api.Test;

/**
 * Checks that the envelope of a request has the same serialized form in all versions. Otherwise, a member could not tell a caller that
 * their protocol versions differ. The first release wrote the bytes below, so never regenerate them.
 */
class ReleasedEnvelopesTest {

    private static final byte[] MEMBER_CALL = Base64.getMimeDecoder().decode("""
            rO0ABXNyAB5kZXYuYnJhaWQuaGF6ZWxjYXN0Lk1lbWJlckNhbGwAAAAAAAAAAQIAAVsAB3JlcXVlc3R0AAJbQnhwdXIAAltCrPMX+AYIVOACAAB4cAAAAAIB
            Ag==""");

    @Test void the_envelope_of_a_request_survives_a_round_trip_unchanged() throws Exception {
        var written = new ByteArrayOutputStream();

        try (var in = new ObjectInputStream(new ByteArrayInputStream(MEMBER_CALL)); var out = new ObjectOutputStream(written)) {
            out.writeObject(in.readObject());
        }

        assertThat(written.toByteArray()).isEqualTo(MEMBER_CALL);
    }
}
