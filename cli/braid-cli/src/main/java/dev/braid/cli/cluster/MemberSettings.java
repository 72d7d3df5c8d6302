package dev.braid.cli.cluster;

import dev.braid.engine.MemberProfile;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;

/**
 * The settings of a member.
 *
 * @param host the local address to listen on
 * @param port the port to listen on, or empty to use the first free port starting at the default
 * @param join the addresses of other members, as {@code host:port}, or empty to start a new cluster
 * @param profile the member's slots, tags and resources
 * @param version the Braid version that the member advertises
 * @param classPath the JARs and directories that contain task classes
 */
public record MemberSettings(
        String host,
        OptionalInt port,
        List<String> join,
        MemberProfile profile,
        String version,
        List<Path> classPath,
        SecretSetting secret) {}
