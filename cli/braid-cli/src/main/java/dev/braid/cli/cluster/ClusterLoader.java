package dev.braid.cli.cluster;

import dev.braid.EngineException;
import dev.braid.cli.os.JarFolder;
import java.io.IOException;

/** Loads the module for clusters, which is in a folder that the launcher names. */
public final class ClusterLoader {

    private ClusterLoader() {}

    /**
     * Returns the connection to clusters.
     *
     * @throws EngineException if the module is missing; the message says where it belongs
     */
    public static ClusterProvider provider() {
        try {
            return JarFolder.load(ClusterProvider.class, "cluster");
        } catch (IOException e) {
            throw new EngineException("cluster support is unavailable: " + e.getMessage(), e);
        }
    }
}
