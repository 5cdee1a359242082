package io.skep.domain.cluster.reach;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Finds broken links from this member's probes and the reports of the other members.
///
/// A broker that starts, stops or is overloaded is silent toward everyone. A link therefore counts
/// as broken early only if both of its ends work otherwise: another member reaches the broker, and
/// this member reaches another broker. Probes are counted rather than timed, so that a pause of
/// this process accuses no broker.
///
/// Has no clock, thread or network. Not thread-safe.
public final class Links {
  /// The shortest time between two calls of [#round], in milliseconds.
  public static final long ROUND_MS = 1_000;

  /// A broker that has left this many probes in a row unanswered is no longer reported as reached.
  private static final int DOUBT_PROBES = 2;

  /// After this many, it is silent, and the link is broken if both ends work otherwise.
  static final int BROKEN_PROBES = 5;

  /// After this many, the link is broken in any case. A starting broker needs less time to open its
  /// port, unless its state is very large.
  static final int LONE_PROBES = 30;

  /// A link still counts as broken for this long after its last report, so that leadership does not
  /// follow a flapping link, or a member that gossip briefly considers dead.
  static final long HOLD_MS = 15_000;

  private final String selfId;
  private final int self;
  private final Map<Integer, Probes> probes = new TreeMap<>();
  private final Map<String, Reporter> reporters = new TreeMap<>();
  private final Map<Ends, Held> held =
      new TreeMap<>(Comparator.comparing(Ends::member).thenComparingInt(Ends::to));

  private record Reporter(int nodeId, LinkReport report) {}

  private record Ends(String member, int to) {}

  private record Held(BrokenLink link, long reportedAtMs) {}

  /// The probes of one broker since its last response.
  private static final class Probes {
    boolean hasResponded;
    int unanswered;

    /// How many of the latest ones were unanswered while both ends worked otherwise.
    int suspicious;

    boolean isBroken;

    boolean isReached() {
      return hasResponded && unanswered < DOUBT_PROBES;
    }
  }

  /// Begins without any broker.
  ///
  /// @param selfId this member's ID
  /// @param self its node ID, or [BrokenLink#GATEWAY]
  public Links(String selfId, int self) {
    this.selfId = selfId;
    this.self = self;
  }

  /// Records another member's report.
  ///
  /// @param nodeId of that member, or [BrokenLink#GATEWAY]
  public void heard(String member, int nodeId, LinkReport report) {
    reporters.put(member, new Reporter(nodeId, report));
  }

  /// Forgets the report of a member that has left or is dead.
  public void gone(String member) {
    reporters.remove(member);
  }

  /// Records a response to any earlier probe.
  public void responded(int nodeId) {
    if (!probes.containsKey(nodeId)) return;
    var fresh = new Probes();
    fresh.hasResponded = true;
    probes.put(nodeId, fresh);
  }

  /// The result of a round.
  ///
  /// @param report to be published if it has changed
  public record Round(LinkReport report, Reachability reachability) {}

  /// Evaluates the earlier probes. The caller then sends one more to each of the brokers.
  ///
  /// @param brokers node IDs of the other brokers that are alive and should respond
  /// @param nowMs monotonic
  public Round round(Collection<Integer> brokers, long nowMs) {
    probes.keySet().retainAll(brokers);
    for (int nodeId : brokers) probes.computeIfAbsent(nodeId, _ -> new Probes());
    List<Integer> reached = select(Probes::isReached);
    probes.forEach((nodeId, each) -> judge(nodeId, each, !reached.isEmpty()));
    var report = new LinkReport(reached, select(each -> each.isBroken));
    List<Integer> silent = select(each -> each.unanswered >= BROKEN_PROBES);
    probes.values().forEach(each -> each.unanswered++);

    reporters.put(selfId, new Reporter(self, report));
    reporters.forEach((member, reporter) -> hold(member, reporter, nowMs));
    held.values().removeIf(each -> nowMs - each.reportedAtMs() >= HOLD_MS);
    List<BrokenLink> own =
        held.values().stream()
            .filter(each -> each.reportedAtMs() == nowMs)
            .map(Held::link)
            .filter(link -> link.member().equals(selfId) || link.to() == self)
            .toList();
    List<BrokenLink> recent = held.values().stream().map(Held::link).toList();
    return new Round(report, new Reachability(silent, own, recent));
  }

  private void judge(int nodeId, Probes of, boolean reachesAny) {
    boolean isSuspicious = of.unanswered > 0 && reachesAny && isReachedBesides(selfId, nodeId);
    of.suspicious = isSuspicious ? of.suspicious + 1 : 0;
    if (of.suspicious >= BROKEN_PROBES || of.unanswered >= LONE_PROBES) of.isBroken = true;
  }

  private void hold(String member, Reporter reporter, long nowMs) {
    for (int to : reporter.report().unreachable()) {
      var ends = new Ends(member, to);
      Held before = held.get(ends);
      boolean isPartial =
          (before != null && before.link().isPartial())
              || isReachedBesides(member, to)
              || (!reporter.report().reached().isEmpty() && !hasWitness(member, to));
      held.put(ends, new Held(new BrokenLink(member, reporter.nodeId(), to, isPartial), nowMs));
    }
  }

  /// Whether a third member reports whom it reaches.
  private boolean hasWitness(String member, int nodeId) {
    return reporters.entrySet().stream()
        .filter(each -> !each.getKey().equals(member))
        .map(Map.Entry::getValue)
        .anyMatch(each -> each.nodeId() != nodeId && !each.report().reached().isEmpty());
  }

  private boolean isReachedBesides(String member, int nodeId) {
    return reporters.entrySet().stream()
        .anyMatch(
            each ->
                !each.getKey().equals(member)
                    && each.getValue().report().reached().contains(nodeId));
  }

  private List<Integer> select(Predicate<Probes> condition) {
    return probes.entrySet().stream()
        .filter(each -> condition.test(each.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }
}
