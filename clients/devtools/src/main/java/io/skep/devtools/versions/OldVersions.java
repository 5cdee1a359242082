package io.skep.devtools.versions;

import io.skep.api.Endpoint;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.DeployedFile;
import io.skep.api.model.Release;
import io.skep.api.model.RolloutStatus;
import io.skep.cli.connection.RunningInstances;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Problem;
import io.skep.domain.engine.process.deployment.Binding;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Decides which old versions of processes can be deleted. A version is old if its process has
/// enough newer ones. Staged and rolled-back versions are neither old nor counted, so the default
/// version and both versions of a rollout always stay.
final class OldVersions {
  private final BoundCalls calls;

  /// All versions that can still run, by ascending key.
  private final List<DeployedFile> usable;

  /// The versions that are neither deleted nor withheld, by tenant and process ID, newest first.
  private final Map<String, Map<String, List<DeployedFile>>> released = new HashMap<>();

  private final Map<String, DeployedFile> oldByKey = new LinkedHashMap<>();
  private final Map<String, String> reasonsToStay = new HashMap<>();

  /// Reads the versions from the cluster.
  ///
  /// @param selection narrows [#search] to the versions that may be deleted
  /// @param keep how many of the newest versions of each process stay, 1 or more
  OldVersions(Search selection, int keep, BoundCalls calls, Server server) {
    this.calls = calls;
    List<DeployedFile> all = search().sorted("resourceKey", "ASC").all(server, DeployedFile::new);
    Set<String> withheld = keysOf(search().where("isWithheld", true), server);
    Set<String> selected = keysOf(selection, server);
    Map<String, Long> running = RunningInstances.byVersion(Json.object(), server);
    usable =
        all.stream()
            .filter(
                each -> !each.state().equals("DELETED") || running.containsKey(each.resourceKey()))
            .toList();
    for (DeployedFile version : usable.reversed()) {
      String key = version.resourceKey();
      if (!version.state().equals("ACTIVE") || withheld.contains(key)) continue;
      List<DeployedFile> newer =
          released
              .computeIfAbsent(version.tenantId(), _ -> new HashMap<>())
              .computeIfAbsent(version.resourceId(), _ -> new ArrayList<>());
      if (newer.size() >= keep && selected.contains(key)) oldByKey.put(key, version);
      newer.add(version);
    }
    running.forEach(
        (key, count) ->
            reasonsToStay.put(key, count + " running instance" + (count == 1 ? "" : "s")));
    for (var processes : released.values())
      for (List<DeployedFile> versions : processes.values())
        if (versions.size() > 1 && isUnused(versions.get(1)))
          keepIfReplaced(versions.get(1), server);
    if (oldByKey.values().stream().anyMatch(this::isUnused)) keepCalledVersions();
  }

  /// Keeps the version before the default if a promotion of a release has replaced it. Without it,
  /// that release could not be rolled back, and an old replica's files would become the default.
  private void keepIfReplaced(DeployedFile previous, Server server) {
    String path =
        "/rollouts/%s?tenantId=%s"
            .formatted(
                Endpoint.encoded(previous.resourceId()), Endpoint.encoded(previous.tenantId()));
    try {
      String key = new RolloutStatus(server.get(path)).defaultVersion().deploymentKey();
      if (!key.isEmpty() && new Release(server.get("/releases/" + key)).isProtected())
        reasonsToStay.put(previous.resourceKey(), "just replaced by release " + key);
    } catch (Problem.Refusal e) {
      // The version is in no release.
      if (!e.isNotFound()) throw e;
    }
  }

  /// A search for all versions of processes.
  static Search search() {
    return new Search("deployed-files").where("kind", "PROCESS");
  }

  private static Set<String> keysOf(Search search, Server server) {
    return search.stream(server, DeployedFile::new)
        .map(DeployedFile::resourceKey)
        .collect(Collectors.toSet());
  }

  private boolean isUnused(DeployedFile version) {
    String key = version.resourceKey();
    return oldByKey.containsKey(key) && !reasonsToStay.containsKey(key);
  }

  private void keepCalledVersions() {
    var staying = new ArrayDeque<>(usable.stream().filter(each -> !isUnused(each)).toList());
    for (DeployedFile caller; (caller = staying.poll()) != null; ) {
      for (DeployedFile called : calledBy(caller)) {
        if (!isUnused(called)) continue;
        reasonsToStay.put(
            called.resourceKey(),
            "called by version %d of %s".formatted(caller.version(), caller.resourceId()));
        staying.add(called);
      }
    }
  }

  /// The released versions that the bound calls of a version may start.
  private List<DeployedFile> calledBy(DeployedFile caller) {
    var called = new ArrayList<DeployedFile>();
    Map<String, List<DeployedFile>> processes = released.getOrDefault(caller.tenantId(), Map.of());
    for (BoundCalls.Call call : calls.of(caller)) {
      String tag = call.binding().versionTag();
      for (String id : call.processId() == null ? processes.keySet() : Set.of(call.processId())) {
        var versions = processes.getOrDefault(id, List.of()).stream();
        called.addAll(
            call.binding().kind() == Binding.Kind.DEPLOYMENT
                ? versions.filter(each -> mayShareDeployment(caller, each)).toList()
                : versions.filter(each -> tag.equals(each.versionTag())).limit(1).toList());
      }
    }
    return called;
  }

  /// The API has the time of a version's deployment, but not its key. A rebuilt history has
  /// neither.
  private static boolean mayShareDeployment(DeployedFile one, DeployedFile other) {
    return one.deploymentTime().isEmpty()
        || other.deploymentTime().isEmpty()
        || one.deploymentTime().equals(other.deploymentTime());
  }

  /// All old versions, oldest first.
  List<DeployedFile> all() {
    return List.copyOf(oldByKey.values()).reversed();
  }

  /// Why an old version stays; empty if it can be deleted.
  String reasonToStay(DeployedFile version) {
    return reasonsToStay.getOrDefault(version.resourceKey(), "");
  }

  /// The old versions that can be deleted. Callers come before the versions that they call, so an
  /// interrupted deletion leaves no caller without its target, unless they call each other.
  List<DeployedFile> unused() {
    var calledFirst = new ArrayList<DeployedFile>();
    var seen = new HashSet<String>();
    for (DeployedFile version : oldByKey.values()) addAfterCalled(version, seen, calledFirst);
    return calledFirst.reversed();
  }

  private void addAfterCalled(DeployedFile version, Set<String> seen, List<DeployedFile> order) {
    if (!isUnused(version) || !seen.add(version.resourceKey())) return;
    for (DeployedFile called : calledBy(version)) addAfterCalled(called, seen, order);
    order.add(version);
  }
}
