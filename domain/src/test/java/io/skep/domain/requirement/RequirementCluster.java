package io.skep.domain.requirement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Nodes that exchange their reports without a network. A name with a number alone is a broker.
final class RequirementCluster {
  private final List<String> brokers;
  private final Map<String, RequirementState> running = new LinkedHashMap<>();
  private final Map<String, String> ids = new HashMap<>();
  private final Map<String, StoredPolicy> disks = new HashMap<>();
  private long nowMs;
  private int starts;

  RequirementCluster(int size) {
    brokers = IntStream.range(0, size).mapToObj(id -> "broker/" + id).toList();
  }

  RequirementCluster upgraded() {
    brokers.forEach(id -> disks.put(id, StoredPolicy.UPGRADED));
    return this;
  }

  /// Starts or restarts nodes at the same time.
  ///
  /// @param configuration words: `auth`, `tenants`, `enforce`, `noGateway`, `allow:KIND`, or a mask
  RequirementCluster start(String configuration, String... names) {
    for (String name : names) launch(configuration, name);
    return pass(0);
  }

  /// Starts a node that hears nothing before the next [#pass].
  RequirementCluster launch(String configuration, String name) {
    RequirementSettings settings = settings(configuration);
    boolean isBroker = name.matches("\\d+");
    String id = isBroker ? "broker/" + name : "gateway/" + name + "/" + starts++;
    StoredPolicy stored = disks.getOrDefault(id, StoredPolicy.NEW);
    RequirementState state =
        isBroker
            ? RequirementState.ofBroker(id, settings, stored, brokers.size() > 1, nowMs)
            : RequirementState.ofGateway(id, settings);
    state.update(List.of(), brokers, nowMs);
    ids.put(name, id);
    running.put(name, state);
    return this;
  }

  private static RequirementSettings settings(String configuration) {
    List<String> words = List.of(configuration.split(" "));
    var active = new ArrayList<Requirement>();
    var exempt = new ArrayList<Requirement.Kind>();
    for (String word : words) {
      if (word.equals("auth")) active.add(Requirement.of(Requirement.Kind.AUTHENTICATION));
      else if (word.equals("tenants")) active.add(Requirement.of(Requirement.Kind.MULTI_TENANCY));
      else if (word.startsWith("allow:")) exempt.add(Requirement.Kind.of(word.substring(6)));
      else if (!word.matches("|enforce|noGateway")) active.add(Requirement.mask(word));
    }
    return new RequirementSettings(
        new NodeRequirements(active, exempt, !words.contains("noGateway")),
        words.contains("enforce"));
  }

  RequirementCluster stop(String... names) {
    for (String name : names) running.remove(name);
    return pass(0);
  }

  RequirementCluster loseDisk(String name) {
    stop(name).disks.remove(ids.get(name));
    return this;
  }

  /// Lets time pass, and then all nodes hear of each other.
  RequirementCluster pass(long ms) {
    nowMs += ms;
    for (int round = 0; round < 3; round++) running.forEach(this::update);
    return this;
  }

  private void update(String name, RequirementState state) {
    var others = new ArrayList<Peer>();
    running.forEach(
        (other, its) -> {
          if (!other.equals(name)) others.add(new Peer(ids.get(other), its.report()));
        });
    state.clusterIsKnown();
    state.update(others, brokers, nowMs);
    if (state.stored() != null) disks.put(ids.get(name), state.stored());
  }

  /// The names of the running nodes that may not serve, in order.
  List<String> notAccepted() {
    return running.keySet().stream()
        .filter(name -> !running.get(name).status().isAccepted())
        .sorted()
        .toList();
  }

  String problem(String name) {
    return running.get(name).status().problem();
  }
}
