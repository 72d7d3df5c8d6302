package dev.braid.cli.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the serialized forms still match the first release, as rolling upgrades require. That release wrote the bytes below, so never
 * regenerate them.
 */
class ReleasedEnvelopesTest {

    private static final byte[] MEMBER_CALL = Base64.getMimeDecoder().decode("""
            rO0ABXNyAB5kZXYuYnJhaWQuaGF6ZWxjYXN0Lk1lbWJlckNhbGwAAAAAAAAAAQIAAVsAB3JlcXVlc3R0AAJbQnhwdXIAAltCrPMX+AYIVOACAAB4cAAAAAIB
            Ag==""");
    private static final byte[] READ = Base64.getMimeDecoder().decode("""
            rO0ABXNyACJkZXYuYnJhaWQuY2xpLmhhemVsY2FzdC5PdXRwdXRDYWxsAAAAAAAAAAACAAFMAAdyZXF1ZXN0dAAlTGRldi9icmFpZC9jbGkvY2x1c3Rlci9P
            dXRwdXRSZXF1ZXN0O3hwc3IAKGRldi5icmFpZC5jbGkuY2x1c3Rlci5PdXRwdXRSZXF1ZXN0JFJlYWQAAAAAAAAAAAIAA1oAB2lzRXJyb3JKAAZvZmZzZXRK
            AAZvdXRwdXR4cAEAAAAAAAAAAgAAAAAAAAAB""");
    private static final byte[] DELETE = Base64.getMimeDecoder().decode("""
            rO0ABXNyACJkZXYuYnJhaWQuY2xpLmhhemVsY2FzdC5PdXRwdXRDYWxsAAAAAAAAAAACAAFMAAdyZXF1ZXN0dAAlTGRldi9icmFpZC9jbGkvY2x1c3Rlci9P
            dXRwdXRSZXF1ZXN0O3hwc3IAKmRldi5icmFpZC5jbGkuY2x1c3Rlci5PdXRwdXRSZXF1ZXN0JERlbGV0ZQAAAAAAAAAAAgABSgAGb3V0cHV0eHAAAAAAAAAA
            AQ==""");
    private static final byte[] PROCESS = Base64.getMimeDecoder().decode("""
            rO0ABXNyACNkZXYuYnJhaWQuY2xpLmNsdXN0ZXIuUmVtb3RlUHJvY2VzcwAAAAAAAAABAgAAeHA=""");

    static List<byte[]> envelopes() {
        return List.of(MEMBER_CALL, READ, DELETE, PROCESS);
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("envelopes")
    void an_envelope_from_the_first_release_survives_a_round_trip_unchanged(byte[] released) throws Exception {
        var written = new ByteArrayOutputStream();

        try (var in = new ObjectInputStream(new ByteArrayInputStream(released)); var out = new ObjectOutputStream(written)) {
            out.writeObject(in.readObject());
        }

        assertThat(written.toByteArray()).isEqualTo(released);
    }
}
