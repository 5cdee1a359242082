package io.skep.domain.requirement;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One node's state in the protocol that keeps the same [Requirement]s on all nodes: the check at
/// its start, the policy if it is a broker, and its findings about other nodes. A node that was
/// accepted is never stopped.
///
/// Times are monotonic milliseconds with an arbitrary origin. Not thread-safe.
public final class RequirementState {
  /// How long the reason for a refusal must be gone before the node is accepted. A broker that has
  /// just restarted does not require the guards of gateways until it has heard from them.
  static final long RECONSIDER_MS = 10_000;

  private final String id;
  private final RequirementSettings settings;
  private final boolean isReplicated;
  private final boolean turnsEnforcementOn;
  private final long startMs;

  /// The stored policy at startup; `null` on a gateway.
  private final @Nullable StoredPolicy initial;

  /// `null` on a gateway, and until a broker is accepted.
  private @Nullable RequirementPolicy policy;

  private boolean isAccepted;
  private boolean knowsCluster;
  private boolean isRefused;
  private long refusalEndsAtMs;
  private List<String> findings = List.of();

  private RequirementState(
      String id,
      RequirementSettings settings,
      @Nullable StoredPolicy stored,
      boolean isReplicated,
      long nowMs) {
    this.id = id;
    this.settings = settings;
    this.isReplicated = isReplicated;
    turnsEnforcementOn = stored != null && !stored.isEnforced() && settings.enforce();
    initial = stored != null && turnsEnforcementOn ? stored.enforcing() : stored;
    startMs = nowMs;
  }

  /// Creates the state of a standalone gateway.
  ///
  /// @param id see [Peer#id]
  public static RequirementState ofGateway(String id, RequirementSettings settings) {
    return new RequirementState(id, settings, null, false, 0);
  }

  /// Creates the state of a broker.
  ///
  /// @param id see [Peer#id]
  /// @param isReplicated whether the replication factor is more than 1
  public static RequirementState ofBroker(
      String id,
      RequirementSettings settings,
      StoredPolicy stored,
      boolean isReplicated,
      long nowMs) {
    return new RequirementState(id, settings, stored, isReplicated, nowMs);
  }

  /// Lets a broker with a new data directory decide: it has heard from enough brokers to found or
  /// join the cluster.
  public void clusterIsKnown() {
    knowsCluster = true;
  }

  /// Updates the state from the current cluster. Call it after changes, and about once a second.
  ///
  /// @param others the other nodes that are running
  /// @param brokers the IDs of all brokers of the cluster, running or not; unused on a gateway
  public void update(Collection<Peer> others, List<String> brokers, long nowMs) {
    if (!isAccepted) check(others, brokers, nowMs);
    if (!isAccepted) return;
    if (policy != null) policy.update(withSelf(others), brokers, nowMs);
    findings = RequirementMessages.findings(withSelf(others));
  }

  private List<Peer> withSelf(Collection<Peer> others) {
    var all = new ArrayList<>(others);
    all.add(new Peer(id, report()));
    all.sort(Comparator.comparing(Peer::id));
    return all;
  }

  private void check(Collection<Peer> others, List<String> brokers, long nowMs) {
    var check = new JoinCheck(settings.guards(), others.stream().filter(Peer::isBroker).toList());
    JoinCheck.Verdict verdict = verdict(check, brokers, nowMs);
    if (verdict.refuses()) {
      isRefused = true;
      findings = List.of(RequirementMessages.refused(id, verdict.missing()));
    } else if (!verdict.missing().isEmpty()) {
      findings = List.of(RequirementMessages.waiting(id, verdict.missing()));
    }
    if (!verdict.accepts()) refusalEndsAtMs = nowMs + RECONSIDER_MS;
    else if (!isRefused || nowMs >= refusalEndsAtMs) accept(check);
  }

  private JoinCheck.Verdict verdict(JoinCheck check, List<String> brokers, long nowMs) {
    if (initial == null) return check.ofGateway();
    if (!initial.isNew()) return check.ofKnownBroker(initial, id, brokers, nowMs - startMs);
    if (brokers.equals(List.of(id))) return check.ofNewBroker(false);
    return knowsCluster ? check.ofNewBroker(isReplicated) : JoinCheck.Verdict.WAIT;
  }

  private void accept(JoinCheck check) {
    isAccepted = true;
    if (initial == null) return;
    boolean joins = initial.isNew() && check.hasAcceptedBroker();
    // A broker that joins takes the enforcement from the others, in the next update.
    boolean isEnforced = joins ? settings.enforce() : initial.isEnforced();
    List<Requirement> kept =
        initial.required().stream().filter(guard -> !settings.guards().lacks(guard)).toList();
    policy = new RequirementPolicy(new StoredPolicy(isEnforced, kept, initial.nodes()));
    if (joins) policy.expectUnheardNodes(check.required());
    if (turnsEnforcementOn) policy.trustStoredGateways();
  }

  /// What to publish to the other nodes.
  public RequirementReport report() {
    StoredPolicy stored = stored();
    return stored == null
        ? new RequirementReport(settings.guards(), isAccepted, false, List.of())
        : new RequirementReport(settings.guards(), true, stored.isEnforced(), stored.required());
  }

  /// What to write to the data directory; `null` on a gateway, and until a broker is accepted.
  public @Nullable StoredPolicy stored() {
    return policy == null ? null : policy.stored();
  }

  /// What to log: why this node is not accepted, or else which nodes lack guards.
  public List<String> findings() {
    return findings;
  }

  /// What to show in `/health`, and whether this node may serve.
  public RequirementStatus status() {
    if (initial == null && !isAccepted && findings.isEmpty())
      return new RequirementStatus(false, RequirementMessages.NO_BROKER);
    return new RequirementStatus(isAccepted, String.join("; ", findings));
  }
}
