package io.skep.mover.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Endpoint;
import io.skep.api.Json;
import io.skep.api.Refusal;
import io.skep.api.model.Release;
import io.skep.api.model.ReleaseList;
import io.skep.api.model.ReleaseMember;
import io.skep.api.model.ReleaseRollout;
import io.skep.api.model.Rollout;
import io.skep.api.model.RolloutRequest;
import io.skep.api.model.RolloutStatus;
import io.skep.api.model.RolloutStatusList;
import io.skep.api.model.StagingPolicyList;
import io.skep.api.model.WithheldVersion;
import io.skep.mover.deploy.Catalog.Entry;
import io.skep.mover.deploy.Name.Kind;
import io.skep.mover.source.ReleaseState;
import io.skep.mover.source.ReleaseState.State;
import io.skep.mover.source.StagingPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The rollouts, releases and staging policies of a Skep at one moment.
final class ClusterReleases {
  private static final Release NO_RELEASE = new Release(MissingNode.getInstance());
  private static final ReleaseRollout NO_ROLLOUT = new ReleaseRollout(MissingNode.getInstance());

  /// By the key of each member.
  private final Map<Long, Release> releases = new HashMap<>();

  /// By the key of the process definition.
  private final Map<Long, State> withheld = new HashMap<>();

  private final Map<Long, ReleaseRollout> ownRollouts = new HashMap<>();
  private final Map<String, Set<Name>> running = new LinkedHashMap<>();
  private final List<StagingPolicy> policies = new ArrayList<>();
  private final List<String> unread = new ArrayList<>();

  /// @param api at `/v2`
  ClusterReleases(Endpoint api) {
    new RolloutStatusList(read(api, "rollouts")).items().forEach(this::addProcess);
    var list = new ReleaseList(read(api, "releases"));
    list.items().forEach(this::addRelease);
    if (list.hasMore()) unread.add("the oldest releases");
    for (var policy : new StagingPolicyList(read(api, "staging-policies")).items())
      policies.add(new StagingPolicy(policy.tenantId(), policy.processDefinitionId()));
  }

  private JsonNode read(Endpoint api, String list) {
    try {
      return api.get("/" + list);
    } catch (Refusal e) {
      if (e.status() != 403) throw e;
      unread.add("the " + list.replace('-', ' '));
      return MissingNode.getInstance();
    }
  }

  private void addProcess(RolloutStatus process) {
    for (WithheldVersion version : process.withheldVersions())
      withheld.put(Long.valueOf(version.processDefinitionKey()), State.valueOf(version.state()));
    Rollout rollout = process.rollout();
    if (!process.hasRollout() || rollout.isOfRelease()) return;
    // It has all properties of a release's rollout.
    var own = new ReleaseRollout(rollout.json());
    ownRollouts.put(Long.valueOf(rollout.processDefinitionKey()), own);
    Name name = Name.ofProcess(process.tenantId(), process.processDefinitionId());
    if (isRunning(own))
      running.put(
          "version %d of %s".formatted(rollout.version(), Name.label(name.tenantId(), name.id())),
          Set.of(name));
  }

  private void addRelease(Release release) {
    var names = new HashSet<Name>();
    for (ReleaseMember member : release.members()) {
      releases.put(Long.valueOf(member.key()), release);
      Kind kind =
          switch (member.type()) {
            case "PROCESS" -> Kind.PROCESS;
            case "DECISION_REQUIREMENTS" -> Kind.DECISIONS;
            case "FORM" -> Kind.FORM;
            default -> Kind.OTHER;
          };
      names.add(new Name(kind, release.tenantId(), member.id()));
    }
    if (isRunning(wholeRollout(release))) running.put("release " + release.deploymentKey(), names);
  }

  /// A release also shows the rollout of a single process as its own.
  private ReleaseRollout wholeRollout(Release release) {
    for (ReleaseMember member : release.members())
      if (ownRollouts.containsKey(Long.valueOf(member.key()))) return NO_ROLLOUT;
    return release.rollout();
  }

  private static boolean isRunning(ReleaseRollout rollout) {
    return rollout.state().equals("RUNNING");
  }

  /// The members of each running rollout, by its name in a message.
  Map<String, Set<Name>> running() {
    return running;
  }

  List<StagingPolicy> policies() {
    return policies;
  }

  boolean hasPolicy(Name name) {
    return name.kind() == Kind.PROCESS
        && policies.contains(new StagingPolicy(name.tenantId(), name.id()));
  }

  /// What the caller may not read, or the cluster has left out, such as "the rollouts".
  List<String> unread() {
    return unread;
  }

  /// Whether the guard has stopped a version, and no rollback has confirmed that.
  boolean isStopped(Entry version) {
    ReleaseRollout rollout =
        ownRollouts.getOrDefault(version.key(), wholeRollout(releaseOf(version)));
    return rollout.hasState() && !isRunning(rollout);
  }

  private Release releaseOf(Entry version) {
    return releases.getOrDefault(version.key(), NO_RELEASE);
  }

  /// The state of the deployment with these versions.
  ReleaseState stateOf(List<Entry> together, Catalog catalog) {
    var processes = new HashMap<String, State>();
    var rollouts = new HashMap<String, RolloutRequest>();
    Release release = NO_RELEASE;
    boolean withholdsFile = false;
    boolean hasOnlyVersion = false;
    for (Entry each : together) {
      if (releases.containsKey(each.key())) release = releaseOf(each);
      Entry latest = catalog.latest(each.name());
      String id = each.name().id();
      if (each.name().kind() != Kind.PROCESS) {
        withholdsFile |= each.isWithheld();
        hasOnlyVersion |= latest == null;
      } else if (each.isWithheld()) {
        processes.put(id, withheld.getOrDefault(each.key(), State.STAGED));
        RolloutRequest terms = termsOf(ownRollouts.getOrDefault(each.key(), NO_ROLLOUT));
        if (terms != null) rollouts.put(id, terms);
      } else if (!each.isActive() && latest != null && latest.version() < each.version()) {
        // A deleted version is carried for its instances, and must not become the default again.
        processes.put(id, State.ROLLED_BACK);
      }
    }
    String shown = release.state();
    boolean isWhole =
        withholdsFile || processes.size() == together.size() || shown.equals("ROLLED_BACK");
    boolean isRolledBack =
        processes.isEmpty()
            ? shown.matches("ROLLED_BACK|STOPPED_BY_GUARD")
            : !processes.containsValue(State.STAGED);
    State state = !isWhole ? State.RELEASED : isRolledBack ? State.ROLLED_BACK : State.STAGED;
    return new ReleaseState(
        state,
        release.isProtected(),
        state == State.ROLLED_BACK && hasOnlyVersion,
        processes,
        termsOf(wholeRollout(release)),
        rollouts);
  }

  /// The body of the request that starts the same rollout; `null` unless it is running.
  private static @Nullable RolloutRequest termsOf(ReleaseRollout rollout) {
    if (!isRunning(rollout)) return null;
    ObjectNode terms = Json.object().put("percent", rollout.percent());
    if (rollout.hasCondition()) terms.put("condition", rollout.condition());
    if (rollout.hasGuard()) terms.set("guard", rollout.guard().json());
    return new RolloutRequest(terms);
  }
}
