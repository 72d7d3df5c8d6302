package dev.braid.cli.cluster;

import dev.braid.EngineException;
import dev.braid.cli.os.JarFolder;
import java.io.IOException;

/** Loads the cluster module from a directory specified by the launcher. */
public final class ClusterLoader {

    private ClusterLoader() {}

    /**
     * Loads and returns the cluster provider.
     *
     * @throws EngineException if the module is missing; the message gives its expected location
     */
    public static ClusterProvider provider() {
        try {
            return JarFolder.load(ClusterProvider.class, "cluster");
        } catch (IOException e) {
            throw new EngineException("cluster support is unavailable: " + e.getMessage(), e);
        }
    }
}
