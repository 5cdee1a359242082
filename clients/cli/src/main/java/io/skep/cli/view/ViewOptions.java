package io.skep.cli.view;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.cli.output.Problem;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that say who sees a view, and which charts it has.
final class ViewOptions {
  @Option(names = "--shared", description = "Share the view with everyone in the tenant")
  private boolean isShared;

  @Option(
      names = "--group",
      paramLabel = "ID",
      description = "Share the view only with this group in the tenant; can be repeated")
  private List<String> groupIds = new ArrayList<>();

  @Option(names = "--private", description = "Share the view with no one, as for a new view")
  private boolean isPrivate;

  @Option(
      names = "--tenant",
      paramLabel = "ID",
      description = "Tenant of a shared view, if multi-tenancy is enabled")
  private @Nullable String tenantId;

  @Option(
      names = "--charts",
      paramLabel = "JSON",
      description = "Charts of a dashboard, as the array that 'skep view show --json' prints")
  private @Nullable String charts;

  /// Changes the body of a request as the options say, and leaves the rest of it alone.
  void applyTo(ObjectNode view) {
    if ((isShared ? 1 : 0) + (isPrivate ? 1 : 0) + (groupIds.isEmpty() ? 0 : 1) > 1)
      throw new Problem.Misuse("Use only one of --shared, --group and --private");
    if (isPrivate) view.put("visibility", "PRIVATE").remove(List.of("tenantId", "groupIds"));
    if (isShared) view.put("visibility", "TENANT").remove("groupIds");
    if (!groupIds.isEmpty())
      groupIds.forEach(view.put("visibility", "GROUPS").putArray("groupIds")::add);
    if (tenantId != null) view.put("tenantId", tenantId);
    if (charts == null) return;
    try {
      view.set("charts", Json.MAPPER.readTree(charts));
    } catch (JsonProcessingException e) {
      throw new Problem.Misuse("Give --charts a JSON array: " + e.getOriginalMessage());
    }
  }

  /// Sets the path and the query from an address of the console, or its part after `#/`.
  static void setPage(String address, ObjectNode view) {
    String[] parts = address.replaceFirst("^[^#]*#/", "").split("\\?", 2);
    view.put("path", parts[0]).put("query", parts.length > 1 ? parts[1] : "");
  }
}
