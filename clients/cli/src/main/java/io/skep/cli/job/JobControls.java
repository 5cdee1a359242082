package io.skep.cli.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.skep.cli.argument.Tenant;
import io.skep.cli.argument.TimeSpans;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.net.URLEncoder;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/// The limits and pauses that are set, in words.
public final class JobControls {
  private final Server server;
  private @Nullable JsonNode settings;

  public JobControls(Server server) {
    this.server = server;
  }

  /// The path of something that is set for a job type or a process.
  static String path(String collection, String name, String rest, Tenant tenant) {
    return "/%s/%s%s?tenantId=%s".formatted(collection, encoded(name), rest, encoded(tenant.id()));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }

  /// Such as `5 at once, 100 in 1s`; empty for no limit.
  static String words(JsonNode limit) {
    String period = " in " + TimeSpans.text(limit.path("period").asLong());
    String each = " for each " + Output.text(limit, "key");
    var parts = new ArrayList<String>();
    if (limit.hasNonNull("maxActive")) parts.add(limit.get("maxActive") + " at once");
    if (limit.hasNonNull("rate")) parts.add(limit.get("rate") + period);
    int ofType = parts.size();
    if (limit.hasNonNull("maxActivePerKey"))
      parts.add(limit.get("maxActivePerKey") + " at once" + each);
    if (limit.hasNonNull("ratePerKey")) parts.add(limit.get("ratePerKey") + period + each);
    if (limit.hasNonNull("key") && parts.size() == ofType)
      parts.add("in turn by " + Output.text(limit, "key"));
    return String.join(", ", parts);
  }

  /// What may hold back the jobs of a type, such as `paused`; empty if nothing does.
  String ofType(String type, String tenantId) {
    for (JsonNode item : settings().path("items")) {
      if (!isOf(item, "jobType", type, tenantId)) continue;
      if (item.path("isPaused").asBoolean()) return "paused";
      if (item.hasNonNull("limit")) return "limited to " + words(item.get("limit"));
    }
    return "";
  }

  /// What may hold back a job of a search, as the end of a sentence; empty if nothing does.
  public String ofJob(JsonNode job) {
    String tenantId = job.path("tenantId").asText();
    for (JsonNode paused : settings().path("pausedProcesses"))
      if (isOf(paused, "processDefinitionId", job.path("processDefinitionId").asText(), tenantId))
        return "; the jobs of its process are paused";
    String ofType = ofType(job.path("type").asText(), tenantId);
    return ofType.isEmpty() ? "" : "; its type is " + ofType;
  }

  private static boolean isOf(JsonNode item, String field, String name, String tenantId) {
    return item.path(field).asText().equals(name)
        && item.path("tenantId").asText().equals(tenantId);
  }

  /// They only add to what a command tells: it does without if the caller may not read them, or the
  /// gateway is of an earlier version.
  private JsonNode settings() {
    if (settings != null) return settings;
    try {
      settings = server.get("/job-types");
    } catch (Problem.Refusal _) {
      settings = MissingNode.getInstance();
    }
    return settings;
  }
}
