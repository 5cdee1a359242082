package io.skep.mover.deploy;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.node.BooleanNode;
import io.skep.api.Endpoint;
import io.skep.api.Json;
import io.skep.api.Multipart;
import io.skep.api.Refusal;
import io.skep.api.Request;
import io.skep.api.model.Deployed;
import io.skep.api.model.ReleaseOutcome;
import io.skep.mover.deploy.Catalog.Entry;
import io.skep.mover.deploy.Name.Kind;
import io.skep.mover.deploy.Placement.State;
import io.skep.mover.journal.Journal;
import io.skep.mover.source.Deployment;
import io.skep.mover.source.ReleaseState;
import io.skep.mover.source.Resource;
import io.skep.mover.source.StagingPolicy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Deploys the files of a source in their order, as far as the cluster does not have them.
///
/// A file is here if a version has its bytes and rules, and is not older than the version that the
/// file before it has become. So a run that is repeated finds all of them, and the source's order
/// holds whatever was here before.
///
/// What this run deploys is staged, rolled back or rolled out as at the source. The versions that
/// were here keep their state, and the target's policies and protected releases apply.
public final class Deployer {
  /// In the journal: the key of a version that has to be made the newest again.
  private static final String NEWEST = "newest";

  private final Endpoint api;
  private final UnaryOperator<String> tenantHere;
  private final Journal journal;
  private final StartTimers timers;
  private final boolean isDryRun;
  private final Catalog catalog;

  /// By their content.
  private final Map<ByteBuffer, List<Resource>> ofSource = new HashMap<>();

  /// The version here of the source's file that was placed last.
  private final Map<Name, Integer> reached = new HashMap<>();

  /// The highest version of what this run has deployed, or would have.
  private final Map<Name, Integer> added = new HashMap<>();

  /// The version here of each process's default version at the source.
  private final Map<Name, Integer> defaults = new HashMap<>();

  /// The deployments of this run that have their state, apart from a rollout, by key.
  private final Map<String, Releaser> settled = new LinkedHashMap<>();

  private final ReleaseReport report;
  private boolean hasSent;

  /// What a request has deployed.
  ///
  /// @param isNew whether it has created the versions
  /// @param heldBack the response's `release` if a policy or a protected release has intervened
  private record Sent(
      String key, Map<Name, Integer> versions, boolean isNew, @Nullable ReleaseOutcome heldBack) {}

  /// @param api at `/v2`
  public Deployer(
      Endpoint api,
      UnaryOperator<String> tenantHere,
      Journal journal,
      StartTimers timers,
      boolean isDryRun) {
    this.api = api;
    this.tenantHere = tenantHere;
    this.journal = journal;
    this.timers = timers;
    this.isDryRun = isDryRun;
    catalog = Catalog.ofTarget(api);
    report = new ReleaseReport(catalog, isDryRun);
  }

  /// Deploys the needed files, and reports the outcome for each.
  ///
  /// @param all all deployments of the source
  /// @param needed those to be deployed, the oldest first
  /// @param policies those of the source's processes among them
  /// @return sentences about versions that are not released as at the source, and about the
  ///   target's rollouts that end
  public List<String> deploy(
      List<Deployment> all,
      List<Deployment> needed,
      List<StagingPolicy> policies,
      Consumer<Placement> placed) {
    for (Deployment deployment : all)
      for (Resource file : deployment.resources())
        ofSource.computeIfAbsent(ByteBuffer.wrap(file.content()), _ -> new ArrayList<>()).add(file);
    for (Deployment deployment : needed) {
      var files = new ArrayList<Resource>();
      for (Resource file : deployment.resources()) {
        List<String> faults = file.faults();
        if (faults.isEmpty()) files.add(file);
        else placed.accept(refused(deployment.tenantId(), file, faults));
      }
      if (!files.isEmpty()) place(deployment, files, placed);
    }
    journal.entries(NEWEST).keySet().stream()
        .map(Long::valueOf)
        .sorted()
        .forEach(key -> restore(key, placed));
    settled.values().forEach(this::rollOut);
    policies.forEach(this::carry);
    timers.finish();
    return report.sentences(api, !isDryRun && hasSent);
  }

  private void rollOut(Releaser deployment) {
    try {
      if (!deployment.rollOut(defaults))
        explain(
            deployment.versions(),
            "is not rolled out as at the source, because it has another default version or rollout here");
    } catch (Refusal e) {
      explain(deployment.versions(), "is not rolled out as at the source: " + e.detail());
    }
  }

  /// A repeated import does not add a policy again that an operator has removed.
  private void carry(StagingPolicy policy) {
    Name process = Name.ofProcess(tenantHere.apply(policy.tenantId()), policy.processId());
    if (catalog.releases().hasPolicy(process)) return;
    String lack =
        "Process %s has a staging policy at the source, but not here"
            .formatted(Name.label(process.tenantId(), process.id()));
    try {
      if (!added.containsKey(process)) report.explain(Map.of(), lack);
      else if (!isDryRun) api.send(Request.json("PUT", process.in("/staging-policies", ""), null));
    } catch (Refusal e) {
      report.explain(Map.of(), lack + ": " + e.detail());
    }
  }

  private void explain(Map<Name, Integer> versions, String predicate) {
    String members =
        versions.entrySet().stream()
            .map(
                each ->
                    "%s version %d"
                        .formatted(
                            Name.label(each.getKey().tenantId(), each.getKey().id()),
                            each.getValue()))
            .sorted()
            .collect(Collectors.joining(", "));
    report.explain(versions, "The deployment of %s %s".formatted(members, predicate));
  }

  private void place(Deployment deployment, List<Resource> files, Consumer<Placement> placed) {
    String tenantId = deployment.tenantId();
    String tenant = tenantHere.apply(tenantId);
    ReleaseState wanted = requireNonNullElse(deployment.release(), ReleaseState.PLAIN);
    List<Contents> contents = files.stream().map(file -> Contents.of(tenant, file)).toList();
    Map<Name, Integer> versions = find(files, contents);
    State state = State.ALREADY_HERE;
    if (versions == null) {
      state = isDryRun ? State.WOULD_BE_DEPLOYED : State.DEPLOYED;
      try {
        versions = add(tenant, files, contents, wanted, files.equals(deployment.resources()));
      } catch (Refusal e) {
        // One file that cannot be deployed is no reason to leave the instances of the others.
        if (files.size() > 1) files.forEach(file -> place(deployment, List.of(file), placed));
        else placed.accept(refused(tenantId, files.getFirst(), List.of(e.detail())));
        return;
      }
      added.putAll(versions);
    } else if (deployment.release() != null) {
      report.expect(versions, wanted);
    }
    reached.putAll(versions);
    versions.forEach(
        (name, version) -> {
          if (wanted.stateOf(name.id()) == ReleaseState.State.RELEASED) defaults.put(name, version);
        });
    for (Contents each : contents) each.timed().forEach(timers::note);
    for (int i = 0; i < files.size(); i++)
      placed.accept(
          new Placement(tenantId, files.get(i), state, byId(contents.get(i), versions), List.of()));
  }

  /// Deploys files that are not here, and returns their versions.
  ///
  /// @param isWhole whether they are all files of their deployment
  private Map<Name, Integer> add(
      String tenant,
      List<Resource> files,
      List<Contents> contents,
      ReleaseState wanted,
      boolean isWhole) {
    List<Name> names = contents.stream().flatMap(each -> each.defined().stream()).toList();
    boolean releases = Releaser.releases(wanted, names);
    String obstacle = releases ? obstacleTo(files, contents) : null;
    for (Contents each : contents) {
      for (Name name : each.timed()) timers.hold(name, !catalog.versions(name).isEmpty());
      // The prediction of an obstacle must not cost the target its default version.
      if (releases && (obstacle == null || !isDryRun)) keepDefaults(each);
    }
    if (isDryRun) {
      Map<Name, Integer> versions = predict(contents);
      if (obstacle != null) explain(versions, "would not be released here, because " + obstacle);
      else if (releases) report.replace(names);
      return versions;
    }
    boolean isRelease = Releaser.isRelease(wanted, names);
    Sent sent =
        wanted.withholds()
            ? send(tenant, files, isRelease ? "/releases" : "/deployments", !isRelease)
            : release(tenant, files, false);
    report.expect(sent.versions, wanted);
    if (sent.heldBack != null)
      explain(sent.versions, "is held back here. " + sent.heldBack.message());
    else if (obstacle != null && wanted.withholds())
      explain(sent.versions, "stays staged here, because " + obstacle);
    else if (!isWhole && wanted.rollout() != null)
      explain(sent.versions, "stays staged here, because its release is incomplete");
    else if (sent.isNew) settle(new Releaser(api, sent.key, sent.versions, wanted));
    return sent.versions;
  }

  private void settle(Releaser deployment) {
    try {
      deployment.settle();
      settled.put(deployment.key(), deployment);
    } catch (Refusal e) {
      explain(
          deployment.versions(), "is not in the state that it has at the source: " + e.detail());
    }
  }

  /// Why the target would keep files from becoming the default; `null` if nothing does.
  private @Nullable String obstacleTo(List<Resource> files, List<Contents> contents) {
    for (int i = 0; i < files.size(); i++) {
      Resource file = files.get(i);
      for (Name name : contents.get(i).defined()) {
        Entry latest = catalog.latest(name);
        if (catalog.releases().hasPolicy(name))
          return "process '%s' has a staging policy".formatted(name.id());
        if (latest != null && isSame(latest, file)) continue;
        for (Entry entry : catalog.versions(name))
          if (entry.isWithheld() && catalog.stateOf(entry).isProtected() && isSame(entry, file))
            return "'%s' belongs to a protected release".formatted(file.name());
      }
    }
    return null;
  }

  /// Makes files the default. The releases that this run has deployed do not hold them back,
  /// because the source had the files after those.
  ///
  /// @param overrules whether the target's releases and policies do not either
  private Sent release(String tenant, List<Resource> files, boolean overrules) {
    Sent sent = send(tenant, files, "/deployments", false);
    if (sent.heldBack == null) return sent;
    if (!overrules && !isHeldByOwn(tenant, files, sent.heldBack)) return sent;
    Sent staged = send(tenant, files, "/releases", false);
    api.post("/releases/" + staged.key + "/promotion", Json.object());
    return staged;
  }

  private boolean isHeldByOwn(String tenant, List<Resource> files, ReleaseOutcome outcome) {
    if (outcome.outcome().equals("IGNORED")) return settled.containsKey(outcome.deploymentKey());
    // This outcome names the new release, and not its cause.
    List<Contents> contents = files.stream().map(each -> Contents.of(tenant, each)).toList();
    return settled.values().stream().anyMatch(each -> each.wanted().isProtected())
        && obstacleTo(files, contents) == null;
  }

  /// The versions that the files have here; `null` unless all are here.
  private @Nullable Map<Name, Integer> find(List<Resource> files, List<Contents> contents) {
    var candidates = new LinkedHashMap<Name, List<Entry>>();
    for (int i = 0; i < files.size(); i++) {
      int before = candidates.size();
      for (Name name : contents.get(i).defined())
        if (name.kind() != Kind.DECISION) candidates.put(name, sameAs(name, files.get(i)));
      if (candidates.size() == before) return null;
    }
    if (contents.stream().anyMatch(Contents::isBound)) keepTogether(candidates);
    var versions = new HashMap<Name, Integer>();
    for (var each : candidates.entrySet()) {
      if (each.getValue().isEmpty()) return null;
      versions.put(each.getKey(), each.getValue().getFirst().version());
    }
    return versions;
  }

  /// The best first. The version that was reached comes last: a source may have the same file twice
  /// in a row, which here is one version or two.
  private List<Entry> sameAs(Name name, Resource file) {
    int from = reached.getOrDefault(name, 0);
    var same = new ArrayList<Entry>();
    for (Entry entry : catalog.versions(name))
      if (entry.version() >= from && isSame(entry, file)) same.add(entry);
    if (!same.isEmpty() && same.getFirst().version() == from) same.add(same.removeFirst());
    return same;
  }

  private boolean isSame(Entry entry, Resource file) {
    return (file.rules() == null || file.rules().equals(entry.rules()))
        && Arrays.equals(catalog.content(entry), file.content());
  }

  /// A version with a deployment binding also differs if a file that it may be bound to does.
  private boolean isOfSource(Entry entry) {
    var file = new Resource(entry.fileName(), catalog.content(entry));
    return Contents.of(entry.name().tenantId(), file).isBound()
        ? catalog.deployedWith(entry).stream().allMatch(this::hasFileAtSource)
        : hasFileAtSource(entry);
  }

  private boolean hasFileAtSource(Entry entry) {
    return ofSource.getOrDefault(ByteBuffer.wrap(catalog.content(entry)), List.of()).stream()
        .anyMatch(file -> isSame(entry, file));
  }

  /// Leaves the candidates of the first deployment that has all files.
  private static void keepTogether(Map<Name, List<Entry>> candidates) {
    int common =
        candidates.values().iterator().next().stream()
            .mapToInt(Entry::deployment)
            .filter(
                deployment ->
                    candidates.values().stream()
                        .allMatch(all -> all.stream().anyMatch(e -> e.deployment() == deployment)))
            .findFirst()
            .orElse(-1);
    candidates.values().forEach(all -> all.removeIf(entry -> entry.deployment() != common));
  }

  /// Notes the default versions that are not the source's, to deploy them again at the end.
  private void keepDefaults(Contents contents) {
    for (Name name : contents.defined()) {
      Entry latest = catalog.latest(name);
      if (latest == null || isOfSource(latest)) continue;
      String key = Long.toString(latest.key());
      if (journal.find(NEWEST, key) == null) journal.put(NEWEST, key, BooleanNode.TRUE);
    }
  }

  private void restore(long key, Consumer<Placement> placed) {
    Entry entry = catalog.find(key);
    if (entry != null) {
      String tenant = entry.name().tenantId();
      var file =
          new Resource(entry.fileName(), catalog.content(entry))
              .withRules(catalog.rulesOfFile(entry));
      Contents contents = Contents.of(tenant, file);
      List<Resource> files = contents.isBound() ? catalog.around(entry).resources() : List.of(file);
      try {
        for (Name name : contents.timed()) timers.hold(name, true);
        var versions =
            isDryRun ? predict(List.of(contents)) : release(tenant, files, true).versions;
        for (Resource each : files) report.replace(Contents.of(tenant, each).defined());
        placed.accept(
            new Placement(tenant, file, State.KEPT_NEWEST, byId(contents, versions), List.of()));
      } catch (Refusal e) {
        placed.accept(refused(tenant, file, List.of(e.detail())));
      }
    }
    journal.remove(NEWEST, Long.toString(key));
  }

  private Map<Name, Integer> predict(List<Contents> contents) {
    var versions = new HashMap<Name, Integer>();
    for (Contents each : contents)
      for (Name name : each.defined()) {
        List<Entry> here = catalog.versions(name);
        versions.put(
            name, 1 + added.getOrDefault(name, here.isEmpty() ? 0 : here.getLast().version()));
      }
    return versions;
  }

  private Sent send(String tenant, List<Resource> files, String path, boolean isStaged) {
    hasSent = true;
    var body = new Multipart().text("tenantId", "text/plain", tenant);
    if (isStaged) body.text("staged", "text/plain", "true");
    for (Resource file : files) {
      body.file("resources", file.name(), file.content());
      String rules = file.rules();
      if (rules != null)
        body.text("rules", "text/plain", files.size() == 1 ? rules : file.name() + "=" + rules);
    }
    var versions = new LinkedHashMap<Name, Integer>();
    var response = new io.skep.api.model.Deployment(api.send(body.postTo(path)));
    for (Deployed made : response.deployments()) {
      var process = made.processDefinition();
      var decisions = made.decisionRequirements();
      if (made.hasProcessDefinition())
        versions.put(
            Name.ofProcess(tenant, process.processDefinitionId()),
            process.processDefinitionVersion());
      if (made.hasDecisionRequirements())
        versions.put(
            new Name(Kind.DECISIONS, tenant, decisions.decisionRequirementsId()),
            decisions.version());
      if (made.hasForm())
        versions.put(new Name(Kind.FORM, tenant, made.form().formId()), made.form().version());
      if (made.hasResource())
        versions.put(
            new Name(Kind.OTHER, tenant, made.resource().resourceId()), made.resource().version());
    }
    ReleaseOutcome release = response.release();
    boolean isHeldBack = response.hasRelease() && !release.outcome().equals("STAGED");
    return new Sent(
        response.hasRelease() ? release.deploymentKey() : response.deploymentKey(),
        versions,
        response.unchangedKeys().isEmpty(),
        isHeldBack ? release : null);
  }

  private static Map<String, Integer> byId(Contents contents, Map<Name, Integer> versions) {
    var byId = new LinkedHashMap<String, Integer>();
    for (Name name : contents.defined())
      if ((name.kind() == Kind.PROCESS || name.kind() == Kind.FORM) && versions.containsKey(name))
        byId.put(name.id(), versions.get(name));
    return byId;
  }

  private static Placement refused(String tenantId, Resource file, List<String> faults) {
    return new Placement(tenantId, file, State.REFUSED, Map.of(), faults);
  }
}
