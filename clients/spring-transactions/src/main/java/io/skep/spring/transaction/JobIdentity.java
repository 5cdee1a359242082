package io.skep.spring.transaction;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.ActivatedJob;
import io.skep.api.model.ActivatedUserTask;
import io.skep.spring.client.InstanceIds;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// What all deliveries of one job have in common. The key alone is not enough, because a new
/// cluster uses keys again, and a restored cluster creates a job again with another key.
///
/// @param input a hash of the job's element and variables, by which the inbox recognizes the job
///   after a restore. If it is null, such a job runs again
public record JobIdentity(
    long jobKey, long processInstanceKey, String type, List<String> tags, @Nullable String input) {
  public JobIdentity {
    tags = tags.stream().sorted().toList();
  }

  /// Creates an identity without an input.
  public JobIdentity(long jobKey, long processInstanceKey, String type, List<String> tags) {
    this(jobKey, processInstanceKey, type, tags, null);
  }

  /// Returns an identity without an input. See [#withInput].
  public static JobIdentity of(
      long jobKey, long processInstanceKey, String type, Collection<String> tags) {
    return new JobIdentity(jobKey, processInstanceKey, type, List.copyOf(tags));
  }

  /// Reads a job from the response to `POST /v2/jobs/activation`.
  ///
  /// @throws IllegalArgumentException if the job lacks its keys or its type
  public static JobIdentity of(JsonNode json) {
    var job = new ActivatedJob(json);
    if (!job.hasJobKey() || !job.hasProcessInstanceKey() || !job.hasType())
      throw new IllegalArgumentException(
          "Expected an activated job with jobKey, processInstanceKey and type, but one is missing");
    long instanceKey = Long.parseLong(job.processInstanceKey());
    JobIdentity identity = of(Long.parseLong(job.jobKey()), instanceKey, job.type(), job.tags());
    if (!job.hasElementId()) return identity;
    String place = job.elementId() + " " + job.listenerEventType();
    return identity.withInput(
        job.hasUserTask() ? place + " " + describe(job.userTask()) : place, job.variables());
  }

  private static String describe(ActivatedUserTask task) {
    return List.of(
            task.action(),
            task.assignee(),
            task.candidateUsers(),
            task.candidateGroups(),
            task.dueDate(),
            task.followUpDate(),
            task.priority())
        .toString();
  }

  /// Returns a copy that the inbox also recognizes after Skep was restored.
  ///
  /// @param place the job's element ID, followed by the event if the job is a listener's
  /// @param variables the JSON object that the job's code receives
  public JobIdentity withInput(String place, JsonNode variables) {
    var sorted = new TreeMap<String, JsonNode>();
    variables.properties().forEach(each -> sorted.put(each.getKey(), each.getValue()));
    return new JobIdentity(jobKey, processInstanceKey, type, tags, hash(place + " " + sorted));
  }

  /// Returns whether a tag holds a UUID of the instance, which no other cluster can have used.
  boolean isUnique() {
    return tags.stream().anyMatch(tag -> tag.startsWith(InstanceIds.TAG));
  }

  /// The hash of this text is stored, so the text must not change between releases.
  String name() {
    return "job " + jobKey + " " + processInstanceKey + " " + type + " " + String.join(",", tags);
  }

  /// Returns a hash of everything but the job's key, in hexadecimal. It is stored, too.
  String hashWithoutKey() {
    return hash(processInstanceKey + " " + type + " " + String.join(",", tags) + " " + input);
  }

  private static String hash(String text) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Expected SHA-256, which every JVM has", e);
    }
  }
}
