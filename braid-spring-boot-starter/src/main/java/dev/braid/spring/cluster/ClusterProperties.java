package dev.braid.spring.cluster;

import dev.braid.engine.MemberProfile;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The configuration properties for this application as a cluster member.
 *
 * @param slots Maximum number of tasks that this member runs concurrently for each call.
 * @param tags Tags of this member that calls can require, such as "eu,ssd".
 * @param resources Total amount of each resource on this member, shared by all calls, as in braid.cluster.resources.gpu=2.
 * @param secretFile Path of the file that contains the cluster secret, which authenticates tasks and results. The file is read once, at
 *     startup. Startup fails if the property is empty or the file is unusable.
 * @param noSecret Whether this member runs tasks for callers without a secret. Anyone who can connect to its port can then run code in the
 *     application.
 */
@ConfigurationProperties("braid.cluster")
record ClusterProperties(
        @DefaultValue("64") int slots,
        @DefaultValue List<String> tags,
        @DefaultValue Map<String, Long> resources,
        @Nullable String secretFile,
        @DefaultValue("false") boolean noSecret) {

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
