package io.skep.adapter.connector.webhook;

import io.skep.domain.engine.process.deployment.InboundVersion;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import io.skep.domain.engine.process.element.model.ConnectorElement.Trigger;
import io.skep.policy.rate.TokenBucket;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;

/// One address, and the versions of the process that holds it. Thread-safe.
final class Context {
  /// A staged or rolled-back version is newer than the default, but must not take its messages.
  private static final Comparator<Listener> DEFAULT_FIRST =
      Comparator.comparing(listener -> !listener.version().isLatest());

  private final String name;
  private final InboundVersion holder;
  private final List<Listener> candidates;
  private final TokenBucket requests;
  private final TokenBucket complaints = TokenBucket.oneEach(60_000_000_000L);

  /// @param all of the holder that name the context, the newest first; one at least
  /// @param maxRate requests a second
  Context(String name, List<Listener> all, int maxRate) {
    this.name = name;
    holder = all.getFirst().version();
    requests = TokenBucket.perSecond(maxRate);
    candidates = new ArrayList<>();
    var ofLatest = new HashSet<String>();
    for (Listener listener : all.stream().sorted(DEFAULT_FIRST).toList()) {
      Listener left = listener.version().isLatest() ? listener : without(ofLatest, listener);
      if (!left.elements().isEmpty()) candidates.add(left);
      if (listener.version().isLatest()) addMessages(listener, ofLatest);
    }
  }

  String name() {
    return name;
  }

  /// A version of the process that holds it.
  InboundVersion holder() {
    return holder;
  }

  boolean isHeldBy(InboundVersion version) {
    return holder.tenantId().equals(version.tenantId())
        && holder.bpmnProcessId().equals(version.bpmnProcessId());
  }

  TokenBucket requests() {
    return requests;
  }

  /// For lines in the log, which any sender can cause.
  TokenBucket complaints() {
    return complaints;
  }

  /// Whether a version that may listen came with one of these deployments.
  boolean isOfAny(List<Long> deploymentKeys) {
    return candidates.stream()
        .anyMatch(listener -> deploymentKeys.contains(listener.version().deploymentKey()));
  }

  /// The keys of the versions beside the default, which listen while they have instances.
  List<Long> olderKeys() {
    return candidates.stream()
        .map(Listener::version)
        .filter(version -> !version.isLatest())
        .map(InboundVersion::key)
        .toList();
  }

  /// Those that listen: the default version, and then the newest first.
  ///
  /// A message reaches the instances of every version that waits for its name. So only the first
  /// version with that name may send it, or a guard could be passed by a later, weaker one.
  ///
  /// @param hasInstances by process definition key
  List<Listener> listeners(LongPredicate hasInstances) {
    var listeners = new ArrayList<Listener>();
    var sent = new HashSet<String>();
    for (Listener candidate : candidates) {
      InboundVersion version = candidate.version();
      if (!version.isLatest() && !hasInstances.test(version.key())) continue;
      Listener left = version.isLatest() ? candidate : without(sent, candidate);
      if (!left.elements().isEmpty()) listeners.add(left);
      addMessages(left, sent);
    }
    return listeners;
  }

  /// What running instances wait for, but for these messages.
  private static Listener without(Set<String> messageNames, Listener older) {
    return older.with(
        older.elements().stream()
            .filter(element -> element.trigger() == Trigger.MESSAGE_CATCH)
            .filter(element -> !messageNames.contains(element.messageName()))
            .toList());
  }

  private static void addMessages(Listener listener, Set<String> names) {
    for (ConnectorElement element : listener.elements()) names.add(element.messageName());
  }
}
