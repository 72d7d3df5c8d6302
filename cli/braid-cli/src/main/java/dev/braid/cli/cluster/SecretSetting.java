package dev.braid.cli.cluster;

import dev.braid.cli.text.Bytes;
import dev.braid.engine.ClusterSecret;

/** The cluster secret that a command uses, or the reason why it has none. Its {@code toString} is a noun phrase for messages. */
public sealed interface SecretSetting {

    /** The secret was read from {@code file}. */
    record Present(ClusterSecret secret, Bytes file) implements SecretSetting {

        @Override
        public String toString() {
            return secret.toString();
        }
    }

    /** The command runs without a secret. */
    record Absent(String reason) implements SecretSetting {

        @Override
        public String toString() {
            return "no cluster secret (" + reason + ")";
        }
    }
}
