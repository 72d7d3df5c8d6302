package dev.braid.cli.cluster;

import dev.braid.engine.MemberProfile;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;

/**
 * The settings of a member.
 *
 * @param host the address of this machine at which it listens
 * @param port empty for the first free one from the usual port on
 * @param join the addresses of other members, as {@code host:port}; empty for the first one
 * @param profile has how many tasks it runs at a time
 * @param version of Braid
 * @param classPath jars and folders with the classes of tasks
 */
public record MemberSettings(
        String host,
        OptionalInt port,
        List<String> join,
        MemberProfile profile,
        String version,
        List<Path> classPath,
        SecretSetting secret) {}
