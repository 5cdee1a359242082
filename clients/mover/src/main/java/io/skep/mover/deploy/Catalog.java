package io.skep.mover.deploy;

import io.skep.api.ClientException;
import io.skep.api.Endpoint;
import io.skep.api.Json;
import io.skep.api.ProblemCode;
import io.skep.api.Refusal;
import io.skep.api.Search;
import io.skep.api.model.DeployedFile;
import io.skep.mover.deploy.Name.Kind;
import io.skep.mover.source.Deployment;
import io.skep.mover.source.ReleaseState;
import io.skep.mover.source.Resource;
import io.skep.mover.source.StagingPolicy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What is deployed on a Skep, as its history lists it.
public final class Catalog {
  /// One version of a process, of a file of decisions, of a form or of another file.
  ///
  /// @param deployment the same for those that were deployed together, and ascending
  /// @param isActive false if it is deleted, and only kept for its running instances
  /// @param isWithheld whether it is staged or rolled back
  /// @param rules as in [Resource]; `null` for forms and other files
  record Entry(
      long key,
      Name name,
      int version,
      String fileName,
      int deployment,
      boolean isActive,
      boolean isWithheld,
      @Nullable String rules) {}

  private final Endpoint api;
  private final List<Entry> entries = new ArrayList<>();
  private final Map<Name, List<Entry>> versions = new HashMap<>();
  private final Map<Integer, List<Entry>> byDeployment = new LinkedHashMap<>();
  private final Map<Long, byte[]> contents = new HashMap<>();
  private final ClusterReleases releases;

  private Catalog(Endpoint api) {
    this.api = api;
    releases = new ClusterReleases(api);
  }

  /// Lists all versions. Their files are fetched when they are needed.
  ///
  /// @param api at `/v2`
  /// @throws ClientException if the cluster is too old to report all that an import must keep
  public static Catalog of(Endpoint api) {
    var search = new Search("deployed-files").sorted("resourceKey", "ASC");
    search.matching("state", Json.object().put("$neq", "DELETED"));
    var together = new ArrayList<Entry>();
    var before = new DeployedFile(Json.object());
    int deployment = 0;
    List<DeployedFile> items = search.stream(api, DeployedFile::new).toList();
    Set<String> withheld = withheldKeys(api);
    var catalog = new Catalog(api);
    for (DeployedFile item : items) {
      var name = new Name(Kind.valueOf(item.kind()), item.tenantId(), item.resourceId());
      long key = Long.parseLong(item.resourceKey());
      if (!isSameMoment(before, item) || !canFollow(together, name, key)) {
        together.clear();
        deployment++;
      }
      boolean isActive = item.state().equals("ACTIVE");
      var entry =
          new Entry(
              key,
              name,
              (int) item.version(),
              item.resourceName(),
              deployment,
              isActive,
              withheld.contains(item.resourceKey()),
              rulesOf(name, item, api));
      together.add(entry);
      catalog.entries.add(entry);
      catalog.byDeployment.computeIfAbsent(deployment, _ -> new ArrayList<>()).add(entry);
      catalog.versions.computeIfAbsent(name, _ -> new ArrayList<>()).add(entry);
      before = item;
    }
    return catalog;
  }

  private static @Nullable String rulesOf(Name name, DeployedFile item, Endpoint api) {
    if (name.kind() != Kind.PROCESS && name.kind() != Kind.DECISIONS) return null;
    if (item.hasRules()) return item.rules();
    throw new ClientException(
        "The cluster at %s runs a release before 0.6. Upgrade it first".formatted(api.base()));
  }

  private static Set<String> withheldKeys(Endpoint api) {
    return new Search("deployed-files")
        .where("isWithheld", true).all(api, DeployedFile::new).stream()
            .map(DeployedFile::resourceKey)
            .collect(Collectors.toSet());
  }

  /// As [#of], but empty if the cluster keeps no history.
  static Catalog ofTarget(Endpoint api) {
    try {
      return of(api);
    } catch (Refusal e) {
      if (ProblemCode.HISTORY_DISABLED.isCodeOf(e.body())) return new Catalog(api);
      throw e;
    }
  }

  private static boolean isSameMoment(DeployedFile one, DeployedFile other) {
    return one.tenantId().equals(other.tenantId())
        && one.deploymentTime().equals(other.deploymentTime())
        && one.deployedBy().equals(other.deployedBy());
  }

  /// The history has no key of a deployment, and a clock that is pinned gives many the same time.
  /// Within one, processes come first, and only processes and decisions take further keys.
  private static boolean canFollow(List<Entry> together, Name name, long key) {
    if (together.isEmpty() || together.stream().anyMatch(entry -> entry.name.equals(name)))
      return false;
    Entry last = together.getLast();
    if (last.name.kind() == Kind.PROCESS) return true;
    return name.kind() != Kind.PROCESS
        && (last.name.kind() == Kind.DECISIONS || key == last.key + 1);
  }

  /// With their files and states, the oldest first.
  public List<Deployment> deployments() {
    return byDeployment.values().stream().map(this::deploymentOf).toList();
  }

  public List<StagingPolicy> stagingPolicies() {
    return releases.policies();
  }

  ClusterReleases releases() {
    return releases;
  }

  /// The state of the deployment that has made a version.
  ReleaseState stateOf(Entry one) {
    return releases.stateOf(deployedWith(one), this);
  }

  /// Says what an import cannot restore of the rollouts.
  ///
  /// @param chosen the deployments that are imported
  public List<String> losses(List<Deployment> chosen) {
    var losses = new ArrayList<String>();
    for (String what : releases.unread())
      losses.add(
          "Warning: %s at the source could not be read, and are not carried".formatted(what));
    var imported = new HashSet<Name>();
    for (Deployment each : chosen)
      for (Resource file : each.resources())
        imported.addAll(Contents.of(each.tenantId(), file).defined());
    for (List<Entry> together : byDeployment.values())
      together.stream()
          .filter(each -> imported.contains(each.name) && releases.isStopped(each))
          .findFirst()
          .ifPresent(
              each ->
                  losses.add(
                      "The guard has stopped version %d of %s at the source. An import makes it a rolled-back version, without the guard's alert"
                          .formatted(
                              each.version, Name.label(each.name.tenantId(), each.name.id()))));
    releases
        .running()
        .forEach(
            (rollout, members) -> {
              if (!Collections.disjoint(members, imported))
                losses.add(
                    "The rollout of %s at the source starts again after an import: its guard counts from zero, and business IDs and running callers are assigned again"
                        .formatted(rollout));
            });
    return losses;
  }

  /// `null` if there is no version with that key.
  @Nullable Entry find(long key) {
    return entries.stream().filter(entry -> entry.key == key).findFirst().orElse(null);
  }

  /// The deployment that has made a version.
  Deployment around(Entry one) {
    return deploymentOf(deployedWith(one));
  }

  /// All versions of the deployment that has made a version.
  List<Entry> deployedWith(Entry one) {
    return byDeployment.getOrDefault(one.deployment, List.of());
  }

  private Deployment deploymentOf(List<Entry> together) {
    var files = new ArrayList<Resource>();
    for (Entry entry : together) {
      byte[] content = content(entry);
      // A file may have several processes.
      Resource file =
          files.stream()
              .filter(known -> known.name().equals(entry.fileName))
              .filter(known -> Arrays.equals(known.content(), content))
              .findFirst()
              .orElse(null);
      if (file == null) {
        file =
            new Resource(entry.fileName, content, new LinkedHashMap<>())
                .withRules(rulesOfFile(entry, together));
        files.add(file);
      }
      if (entry.name.kind() == Kind.PROCESS || entry.name.kind() == Kind.FORM)
        file.versions().put(entry.name.id(), entry.version);
    }
    Entry first = together.getFirst();
    return new Deployment(first.name.tenantId(), files, stateOf(first));
  }

  /// `null` if the processes of the file have different rules, which only their properties select.
  @Nullable String rulesOfFile(Entry one) {
    return rulesOfFile(one, deployedWith(one));
  }

  private @Nullable String rulesOfFile(Entry one, List<Entry> together) {
    for (Entry other : together)
      if (other.fileName.equals(one.fileName)
          && !Objects.equals(other.rules, one.rules)
          && Arrays.equals(content(other), content(one))) return null;
    return one.rules;
  }

  /// Those that are not deleted, the oldest first.
  List<Entry> versions(Name name) {
    return versions.getOrDefault(name, List.of()).stream().filter(Entry::isActive).toList();
  }

  /// The newest version that is neither deleted nor withheld; `null` if there is none.
  @Nullable Entry latest(Name name) {
    return versions(name).reversed().stream()
        .filter(entry -> !entry.isWithheld)
        .findFirst()
        .orElse(null);
  }

  byte[] content(Entry entry) {
    return contents.computeIfAbsent(
        entry.key, key -> api.bytes("/deployed-files/" + key + "/content"));
  }
}
