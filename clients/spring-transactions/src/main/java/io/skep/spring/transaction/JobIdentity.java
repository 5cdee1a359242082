package io.skep.spring.transaction;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.spring.client.InstanceIds;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// What all deliveries of one job have in common. The key alone is not enough, because a cluster
/// that was restored from a backup uses keys again.
public record JobIdentity(long jobKey, long processInstanceKey, String type, List<String> tags) {
  public JobIdentity {
    tags = tags.stream().sorted().toList();
  }

  public static JobIdentity of(
      long jobKey, long processInstanceKey, String type, Collection<String> tags) {
    return new JobIdentity(jobKey, processInstanceKey, type, List.copyOf(tags));
  }

  /// Reads a job from the response to `POST /v2/jobs/activation`.
  public static JobIdentity of(JsonNode job) {
    var tags = new ArrayList<String>();
    job.path("tags").forEach(tag -> tags.add(tag.asText()));
    return new JobIdentity(
        job.required("jobKey").asLong(),
        job.required("processInstanceKey").asLong(),
        job.required("type").asText(),
        tags);
  }

  /// Returns whether a tag holds a UUID of the instance, which no other cluster can have used.
  boolean isUnique() {
    return tags.stream().anyMatch(tag -> tag.startsWith(InstanceIds.TAG));
  }

  /// The hash of this text is stored, so the text must not change between releases.
  String name() {
    return "job " + jobKey + " " + processInstanceKey + " " + type + " " + String.join(",", tags);
  }
}
