package io.skep.mover.deploy;

import io.skep.api.Endpoint;
import io.skep.api.Json;
import io.skep.api.ProblemCode;
import io.skep.api.Refusal;
import io.skep.api.Search;
import io.skep.api.model.DeployedFile;
import io.skep.mover.deploy.Name.Kind;
import io.skep.mover.source.Deployment;
import io.skep.mover.source.Resource;
import java.util.ArrayList;
import java.util.Arrays;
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
  private final Map<Long, byte[]> contents = new HashMap<>();

  /// The rules of all versions, if the cluster is too old to report them.
  private final String rulesOfRelease;

  private @Nullable Boolean takesRules;

  private Catalog(Endpoint api, String rulesOfRelease) {
    this.api = api;
    this.rulesOfRelease = rulesOfRelease;
  }

  /// Lists all versions. Their files are fetched when they are needed.
  ///
  /// @param api at `/v2`
  public static Catalog of(Endpoint api) {
    var search = new Search("deployed-files").sorted("resourceKey", "ASC");
    search.matching("state", Json.object().put("$neq", "DELETED"));
    var together = new ArrayList<Entry>();
    var before = new DeployedFile(Json.object());
    int deployment = 0;
    List<DeployedFile> items = search.stream(api, DeployedFile::new).toList();
    Set<String> withheld = withheldKeys(api);
    var catalog = new Catalog(api, withheld == null ? "0.4" : "0.5");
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
              withheld != null && withheld.contains(item.resourceKey()),
              catalog.rulesOf(name, item));
      together.add(entry);
      catalog.entries.add(entry);
      catalog.versions.computeIfAbsent(name, _ -> new ArrayList<>()).add(entry);
      before = item;
    }
    return catalog;
  }

  private @Nullable String rulesOf(Name name, DeployedFile item) {
    if (name.kind() != Kind.PROCESS && name.kind() != Kind.DECISIONS) return null;
    return item.hasRules() ? item.rules() : rulesOfRelease;
  }

  /// The rules of every version in a cluster before release 0.6; `null` if a deployment can request
  /// rules.
  @Nullable String fixedRules() {
    if (takesRules == null) takesRules = knowsRules();
    return takesRules ? null : rulesOfRelease;
  }

  private boolean knowsRules() {
    try {
      new Search("process-definitions").without("rules").limit(1).ask(api);
      return true;
    } catch (Refusal e) {
      // An earlier release does not know the filter. The deployment reports any other problem.
      return e.status() != 400;
    }
  }

  /// `null` for a release before 0.5, which does not know the filter, and withholds nothing.
  private static @Nullable Set<String> withheldKeys(Endpoint api) {
    try {
      return new Search("deployed-files")
          .where("isWithheld", true).all(api, DeployedFile::new).stream()
              .map(DeployedFile::resourceKey)
              .collect(Collectors.toSet());
    } catch (Refusal e) {
      if (e.status() == 400 || e.status() == 501) return null;
      throw e;
    }
  }

  /// As [#of], but empty if the cluster keeps no history.
  static Catalog ofTarget(Endpoint api) {
    try {
      return of(api);
    } catch (Refusal e) {
      if (ProblemCode.HISTORY_DISABLED.isCodeOf(e.body())) return new Catalog(api, "0.5");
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

  /// With their files, the oldest first. Staged and rolled-back files come before all others, so
  /// that a cluster which deploys them in this order gets the same default versions.
  public List<Deployment> deployments() {
    return inOrder().stream().map(this::deploymentOf).toList();
  }

  /// Says what becomes of the withheld process versions, because an import withholds none.
  ///
  /// @param chosen the deployments that are imported
  public List<String> losses(List<Deployment> chosen) {
    var imported = new HashSet<Version>();
    for (Deployment each : chosen)
      for (Resource file : each.resources()) imported.addAll(Version.of(each.tenantId(), file));
    var last = new LinkedHashMap<Name, Entry>();
    for (List<Entry> together : inOrder()) for (Entry entry : together) last.put(entry.name, entry);
    var losses = new ArrayList<String>();
    for (Entry newest : last.values()) {
      Name name = newest.name;
      if (name.kind() != Kind.PROCESS) continue;
      var earlier = new ArrayList<String>();
      for (Entry entry : versions(name)) {
        if (!entry.isWithheld || !imported.contains(new Version(name, entry.version))) continue;
        if (entry.key != newest.key) earlier.add(Integer.toString(entry.version));
      }
      if (newest.isWithheld && imported.contains(new Version(name, newest.version)))
        losses.add(
            "Version %d of process '%s' is staged or rolled back at the source, but an import makes it the default version"
                .formatted(newest.version, name.id()));
      if (!earlier.isEmpty())
        losses.add(
            "Process '%s' has staged or rolled-back versions at the source (%s). An import makes them ordinary earlier versions without a rollout, for which the latest forms and decisions are those of the default version"
                .formatted(name.id(), String.join(", ", earlier)));
    }
    return losses;
  }

  private List<List<Entry>> inOrder() {
    var grouped = new LinkedHashMap<Integer, List<Entry>>();
    for (Entry entry : entries)
      grouped.computeIfAbsent(entry.deployment, _ -> new ArrayList<>()).add(entry);
    var first = new ArrayList<List<Entry>>();
    var then = new ArrayList<List<Entry>>();
    for (List<Entry> together : grouped.values()) {
      List<Entry> withheld = separable(together);
      List<Entry> rest = together.stream().filter(entry -> !withheld.contains(entry)).toList();
      if (!withheld.isEmpty()) first.add(withheld);
      if (!rest.isEmpty()) then.add(rest);
    }
    first.addAll(then);
    return first;
  }

  /// The withheld versions of a deployment that can be deployed without its other versions.
  private List<Entry> separable(List<Entry> together) {
    var released = new HashSet<String>();
    for (Entry entry : together) if (!entry.isWithheld) released.add(entry.fileName);
    List<Entry> withheld =
        together.stream().filter(entry -> !released.contains(entry.fileName)).toList();
    if (withheld.isEmpty() || released.isEmpty()) return withheld;
    Deployment whole = deploymentOf(together);
    boolean isBound =
        whole.resources().stream().anyMatch(file -> Contents.of(whole.tenantId(), file).isBound());
    return isBound ? List.of() : withheld;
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
    return entries.stream().filter(entry -> entry.deployment == one.deployment).toList();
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
    boolean isWithheld = together.stream().allMatch(Entry::isWithheld);
    return new Deployment(together.getFirst().name.tenantId(), files, isWithheld);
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
