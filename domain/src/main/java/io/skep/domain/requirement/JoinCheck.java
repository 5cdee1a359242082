package io.skep.domain.requirement;

import java.util.ArrayList;
import java.util.List;

/// Decides whether a node that starts has the guards that its cluster requires.
///
/// @param others the other brokers that are running
record JoinCheck(NodeRequirements own, List<Peer> others) {
  /// How long a majority of brokers that have all dropped a guard waits for the remaining ones.
  static final long ABSENCE_MS = 10_000;

  /// @param isDecided `false` while the node has to hear from more brokers
  /// @param missing the guards for which it is refused, or for which it waits
  record Verdict(boolean isDecided, List<Requirement> missing) {
    static final Verdict ACCEPT = new Verdict(true, List.of());
    static final Verdict WAIT = new Verdict(false, List.of());

    boolean accepts() {
      return isDecided && missing.isEmpty();
    }

    boolean refuses() {
      return isDecided && !missing.isEmpty();
    }
  }

  /// A gateway stores no policy, so it waits for the requirements of an accepted broker.
  Verdict ofGateway() {
    return hasAcceptedBroker() ? against(required()) : Verdict.WAIT;
  }

  /// Brokers that found a cluster together must each have the guards of the others.
  ///
  /// @param isReplicated whether this broker needs another broker to work
  Verdict ofNewBroker(boolean isReplicated) {
    if (hasAcceptedBroker()) return against(required());
    return others.isEmpty() && isReplicated ? Verdict.WAIT : against(active());
  }

  /// A broker that still has all guards of its stored policy needs no other node to start.
  ///
  /// @param self its ID
  /// @param brokers the IDs of all brokers of the cluster
  Verdict ofKnownBroker(StoredPolicy stored, String self, List<String> brokers, long waitedMs) {
    List<Requirement> dropped = own.missingOf(stored.required());
    if (dropped.isEmpty()) return Verdict.ACCEPT;
    var demanded = new ArrayList<>(required());
    for (Peer other : others)
      if (!other.isEnforced())
        other.active().stream().filter(dropped::contains).forEach(demanded::add);
    Verdict verdict = against(demanded);
    if (verdict.refuses() || hasAcceptedBroker()) return verdict;

    // No running broker has the guards: the whole cluster may be restarting without them.
    long heard =
        brokers.stream()
            .filter(id -> id.equals(self) || others.stream().anyMatch(o -> o.id().equals(id)))
            .count();
    boolean isAgreed =
        heard == brokers.size() || (heard > brokers.size() / 2 && waitedMs >= ABSENCE_MS);
    return isAgreed ? Verdict.ACCEPT : new Verdict(false, dropped);
  }

  boolean hasAcceptedBroker() {
    return others.stream().anyMatch(Peer::isAccepted);
  }

  List<Requirement> required() {
    return others.stream().flatMap(other -> other.required().stream()).toList();
  }

  private List<Requirement> active() {
    return others.stream().flatMap(other -> other.active().stream()).toList();
  }

  private Verdict against(List<Requirement> demanded) {
    return new Verdict(true, own.missingOf(demanded));
  }
}
