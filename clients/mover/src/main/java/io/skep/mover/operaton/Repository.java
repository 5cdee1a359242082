package io.skep.mover.operaton;

import static io.skep.mover.operaton.EngineApi.tenantOf;
import static io.skep.mover.operaton.EngineApi.text;
import static java.util.stream.Collectors.groupingBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.converter.Converter;
import io.skep.converter.Resource;
import io.skep.mover.source.Deployment;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// What is deployed to an engine, as it was when this was made. For one thread.
final class Repository {
  private static final String BY_ID = "?sortBy=id&sortOrder=asc";

  private final EngineApi api;
  private final List<JsonNode> processes;
  private final List<JsonNode> decisions;
  private final List<JsonNode> deployments;
  private final Map<String, List<JsonNode>> definedIn;
  private final Map<String, List<Resource>> files = new HashMap<>();

  Repository(EngineApi api) {
    this.api = api;
    processes = api.list("/process-definition" + BY_ID);
    decisions = api.list("/decision-definition" + BY_ID);
    var all = new ArrayList<>(processes);
    all.addAll(decisions);
    definedIn = all.stream().collect(groupingBy(each -> text(each, "deploymentId")));
    deployments = inOrder(api.list("/deployment" + BY_ID), List.of(processes, decisions));
  }

  /// Items of `/process-definition`.
  List<JsonNode> processes() {
    return processes;
  }

  /// Items of `/deployment`, in the order of their versions.
  List<JsonNode> deployments() {
    return deployments;
  }

  /// The models, decisions and forms of a deployment, by name. A model whose definitions were all
  /// deleted is left out.
  List<Resource> files(String deploymentId) {
    return files.computeIfAbsent(deploymentId, this::fetch);
  }

  private List<Resource> fetch(String deploymentId) {
    var found = new ArrayList<Resource>();
    for (JsonNode told : api.get("/deployment/%s/resources", deploymentId)) {
      String name = text(told, "name");
      if (!Converter.reads(name)) continue;
      if (Resource.Kind.of(name) != Resource.Kind.FORM && definedBy(deploymentId, name).isEmpty())
        continue;
      found.add(
          new Resource(
              name, api.bytes("/deployment/%s/resources/%s/data", deploymentId, text(told, "id"))));
    }
    found.sort(Comparator.comparing(Resource::name));
    return found;
  }

  /// The definitions of processes or decisions in one file.
  List<JsonNode> definedBy(String deploymentId, String fileName) {
    return definedIn.getOrDefault(deploymentId, List.of()).stream()
        .filter(definition -> text(definition, "resource").equals(fileName))
        .toList();
  }

  /// The file with the newest version of a decision; `null` if the tenant has none.
  @Nullable Resource newestDecision(String decisionId, String tenantId) {
    JsonNode newest =
        decisions.stream()
            .filter(each -> text(each, "key").equals(decisionId) && tenantOf(each).equals(tenantId))
            .max(Comparator.comparingInt(each -> each.path("version").asInt()))
            .orElse(null);
    if (newest != null)
      for (Resource file : files(text(newest, "deploymentId")))
        if (file.name().equals(text(newest, "resource"))) return file;
    return null;
  }

  /// Whether a tenant has a process or decision of its own with the id of a definition.
  boolean hasOwn(String tenantId, JsonNode definition) {
    return (processes.contains(definition) ? processes : decisions)
        .stream()
            .anyMatch(
                each ->
                    tenantOf(each).equals(tenantId)
                        && text(each, "key").equals(text(definition, "key")));
  }

  /// The tenants that have instances of processes which belong to no tenant.
  Set<String> sharingTenants() {
    String shared = "?processDefinitionWithoutTenantId=true";
    String count = "/process-instance/count" + shared;
    var tenants = new TreeSet<String>();
    if (!api.get(count).equals(api.get(count + "&withoutTenantId=true")))
      api.each(
          "/process-instance" + shared + "&sortBy=instanceId&sortOrder=asc",
          instance -> tenants.add(tenantOf(instance)));
    tenants.remove(Deployment.DEFAULT_TENANT);
    return tenants;
  }

  /// By time, but never before one with a lower version: the clocks of servers differ.
  ///
  /// @param kinds lists of definitions that are numbered apart
  static List<JsonNode> inOrder(List<JsonNode> deployments, List<List<JsonNode>> kinds) {
    var earlier = new HashMap<String, List<String>>();
    for (List<JsonNode> kind : kinds)
      for (List<JsonNode> versions :
          kind.stream()
              .sorted(Comparator.comparingInt(each -> each.path("version").asInt()))
              .collect(groupingBy(each -> List.of(tenantOf(each), text(each, "key"))))
              .values())
        for (int i = 1; i < versions.size(); i++)
          earlier
              .computeIfAbsent(text(versions.get(i), "deploymentId"), _ -> new ArrayList<>())
              .add(text(versions.get(i - 1), "deploymentId"));
    var left = new ArrayList<>(deployments);
    left.sort(
        Comparator.<JsonNode, Instant>comparing(
                each -> Objects.requireNonNullElse(Times.of(each, "deploymentTime"), Instant.EPOCH))
            .thenComparing(each -> text(each, "id"), ActivityTree.BY_AGE));
    var waiting = new TreeSet<String>();
    left.forEach(each -> waiting.add(text(each, "id")));
    var ordered = new ArrayList<JsonNode>();
    while (!left.isEmpty()) {
      int next = 0;
      while (next < left.size()
          && earlier.getOrDefault(text(left.get(next), "id"), List.of()).stream()
              .anyMatch(waiting::contains)) next++;
      // Two deployments at one moment may each have a version before the other's.
      ordered.add(left.remove(next == left.size() ? 0 : next));
      waiting.remove(text(ordered.getLast(), "id"));
    }
    return ordered;
  }
}
