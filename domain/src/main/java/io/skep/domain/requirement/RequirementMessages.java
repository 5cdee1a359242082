package io.skep.domain.requirement;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes missing guards for the log, for `/health` and for refused clients.
final class RequirementMessages {
  static final String NO_BROKER =
      "Expected a broker to confirm the cluster's security settings, but none has answered yet";

  private static final int MAX_PATTERNS = 10;

  private RequirementMessages() {}

  static String refused(String id, List<Requirement> missing) {
    return "Expected %s to have the cluster's security settings, but it lacks %s. It is refused and serves no clients. %s"
        .formatted(node(id), keys(missing), remedy(missing));
  }

  static String waiting(String id, List<Requirement> missing) {
    return "Expected %s to have the cluster's security settings, but it lacks %s. It waits for the other brokers, and starts if they lack the same. %s"
        .formatted(node(id), keys(missing), remedy(missing));
  }

  /// Returns one message for each node that has fewer guards than the others.
  ///
  /// @param running this node and the others
  static List<String> findings(List<Peer> running) {
    List<Requirement> required =
        running.stream().flatMap(peer -> peer.required().stream()).toList();
    var expected = new TreeSet<>(required);
    for (Peer peer : running) if (peer.isAccepted()) expected.addAll(peer.active());
    boolean isEnforced = running.stream().anyMatch(Peer::isEnforced);

    var findings = new ArrayList<String>();
    for (Peer peer : running) {
      RequirementReport report = peer.report();
      List<Requirement> missing =
          report.guards().missingOf(report.isAccepted() ? expected : required);
      if (missing.isEmpty()) continue;
      findings.add(
          report.isAccepted()
              ? serving(peer.id(), missing, isEnforced)
              : refused(peer.id(), missing));
    }
    return findings;
  }

  private static String serving(String id, List<Requirement> missing, boolean isEnforced) {
    return "Expected %s to have the security settings of the other nodes, but it runs without %s. %s%s"
        .formatted(
            node(id),
            keys(missing),
            remedy(missing),
            isEnforced
                ? ""
                : ". To refuse such nodes, set %s=true on a broker"
                    .formatted(RequirementSettings.ENFORCE_KEY));
  }

  private static String node(String id) {
    String name = Peer.nameOf(id);
    name = name.substring(name.indexOf('/') + 1);
    return Peer.isBroker(id) ? "broker " + name : "gateway '" + name + "'";
  }

  private static String keys(List<Requirement> missing) {
    List<String> patterns =
        missing.stream()
            .filter(guard -> guard.kind() == Requirement.Kind.MASKS)
            .map(Requirement::pattern)
            .toList();
    String shown =
        patterns.stream().limit(MAX_PATTERNS).collect(Collectors.joining(","))
            + (patterns.size() > MAX_PATTERNS ? ",..." : "");
    return kinds(missing)
        .map(
            kind ->
                "%s (%s%s)"
                    .formatted(
                        kind.id(), kind.keys(), kind == Requirement.Kind.MASKS ? ": " + shown : ""))
        .collect(Collectors.joining(", "));
  }

  private static String remedy(List<Requirement> missing) {
    return "Restart that node with these keys, or with %s=%s if this is intended"
        .formatted(
            RequirementSettings.ALLOW_MISSING_KEY,
            kinds(missing).map(Requirement.Kind::id).collect(Collectors.joining(",")));
  }

  private static Stream<Requirement.Kind> kinds(List<Requirement> guards) {
    return guards.stream().map(Requirement::kind).distinct();
  }
}
