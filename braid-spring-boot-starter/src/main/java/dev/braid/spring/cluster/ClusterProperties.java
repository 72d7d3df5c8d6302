package dev.braid.spring.cluster;

import dev.braid.engine.MemberProfile;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * What this application does for calls of others in its cluster.
 *
 * @param slots How many tasks of one call this application runs at once, if it is a member.
 * @param tags The tags of this member, for calls that want one.
 * @param resources How much this member has of each resource, for the tasks of all calls together.
 * @param secretFile The path of the file with the cluster secret, which authenticates tasks and results.
 */
@ConfigurationProperties("braid.cluster")
record ClusterProperties(
        @DefaultValue("64") int slots,
        @DefaultValue List<String> tags,
        @DefaultValue Map<String, Long> resources,
        @Nullable String secretFile) {

    ClusterProperties {
        if (slots < 1) {
            throw new IllegalArgumentException("braid.cluster.slots=" + slots + ": a member must have at least 1 slot");
        }
        if (tags.stream().anyMatch(String::isBlank)) {
            throw new IllegalArgumentException("braid.cluster.tags=" + String.join(",", tags) + ": a tag must not be blank");
        }
        resources.forEach((name, total) -> {
            if (total < 1) {
                throw new IllegalArgumentException("braid.cluster.resources." + name + "=" + total + ": the number must be at least 1");
            }
        });
    }

    MemberProfile profile() {
        MemberProfile profile = MemberProfile.ofSlots(slots);
        for (String tag : tags) {
            profile = profile.withTag(tag);
        }
        for (Map.Entry<String, Long> resource : resources.entrySet()) {
            profile = profile.withResource(resource.getKey(), resource.getValue());
        }
        return profile;
    }
}
