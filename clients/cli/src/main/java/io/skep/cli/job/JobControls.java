package io.skep.cli.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.skep.api.model.JobLimit;
import io.skep.api.model.JobTypeSetting;
import io.skep.api.model.JobTypeSettings;
import io.skep.cli.argument.Tenant;
import io.skep.cli.argument.TimeSpans;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Problem;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The limits and pauses that are set, in words.
public final class JobControls {
  private final Server server;
  private @Nullable JobTypeSettings settings;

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
  static String words(JobLimit limit) {
    String period = " in " + TimeSpans.text(limit.period());
    String each = " for each " + limit.key();
    var parts = new ArrayList<String>();
    if (limit.hasMaxActive()) parts.add(limit.maxActive() + " at once");
    if (limit.hasRate()) parts.add(limit.rate() + period);
    int ofType = parts.size();
    if (limit.hasMaxActivePerKey()) parts.add(limit.maxActivePerKey() + " at once" + each);
    if (limit.hasRatePerKey()) parts.add(limit.ratePerKey() + period + each);
    if (limit.hasKey() && parts.size() == ofType) parts.add("round-robin by " + limit.key());
    return String.join(", ", parts);
  }

  /// What may hold back the jobs of a type, such as `paused`; empty if nothing does.
  String ofType(String type, String tenantId) {
    for (var item : settings().items()) {
      if (!item.jobType().equals(type) || !item.tenantId().equals(tenantId)) continue;
      if (item.isPaused()) return "paused";
      if (item.hasLimit()) return "limited to " + words(item.limit());
    }
    return "";
  }

  List<JobTypeSetting> controlledTypes() {
    return settings().items().stream().filter(item -> item.isPaused() || item.hasLimit()).toList();
  }

  /// `PAUSED`, `LIMITED`, or empty if the type is neither.
  String stateOfType(String type, String tenantId) {
    for (var item : settings().items()) {
      if (!item.jobType().equals(type) || !item.tenantId().equals(tenantId)) continue;
      if (item.isPaused()) return "PAUSED";
      if (item.hasLimit()) return "LIMITED";
    }
    return "";
  }

  /// Returns whether the jobs of a process are paused.
  public boolean isProcessPaused(String processId, String tenantId) {
    return settings().pausedProcesses().stream()
        .anyMatch(
            each ->
                each.processDefinitionId().equals(processId) && each.tenantId().equals(tenantId));
  }

  /// The settings only add detail to a command's output, so they are empty if the caller may not
  /// read them or the gateway is too old.
  private JobTypeSettings settings() {
    if (settings != null) return settings;
    try {
      settings = new JobTypeSettings(server.get("/job-types"));
    } catch (Problem.Refusal _) {
      settings = new JobTypeSettings(MissingNode.getInstance());
    }
    return settings;
  }
}
