package io.skep.adapter.connector.webhook;

import static java.util.stream.Collectors.groupingBy;

import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.deployment.InboundVersion;
import io.skep.domain.engine.process.deployment.InboundVersion.Claim;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The deployed webhooks at one time, by their contexts.
///
/// @param fingerprint as reported by partition 1; 0 for [#UNKNOWN]
/// @param versions by ascending key
/// @param candidates see [#candidateFor]; by qualified process ID
record Catalog(
    long fingerprint,
    List<InboundVersion> versions,
    Map<String, Context> byName,
    Map<String, Listener> candidates) {
  static final Catalog UNKNOWN = new Catalog(0, List.of(), Map.of(), Map.of());

  /// A context belongs to the process that has named it first, also for another type of connector:
  /// its next version could else take the context with that older claim.
  ///
  /// @param maxRate requests a second for each context
  static Catalog of(
      long fingerprint, List<InboundVersion> versions, WebhookReader reader, int maxRate) {
    // The versions of one process have the same age of a claim, and no two processes have.
    var earliest = new HashMap<String, Long>();
    var held = new HashMap<String, List<Listener>>();
    for (InboundVersion version : versions.reversed()) {
      Map<String, List<ConnectorElement>> byContext =
          reader.webhooksOf(version).stream().collect(groupingBy(ConnectorElement::context));
      for (Claim claim : version.claims()) {
        List<ConnectorElement> elements = byContext.getOrDefault(claim.context(), List.of());
        if (!WebhookReader.isContext(claim.context())) continue;
        long before = earliest.getOrDefault(claim.context(), Long.MAX_VALUE);
        if (claim.sinceKey() > before) continue;
        if (claim.sinceKey() < before) held.remove(claim.context());
        earliest.put(claim.context(), claim.sinceKey());
        held.computeIfAbsent(claim.context(), _ -> new ArrayList<>())
            .add(new Listener(version, elements, reader));
      }
    }
    var byName = new HashMap<String, Context>();
    held.forEach((name, listeners) -> byName.put(name, new Context(name, listeners, maxRate)));
    return new Catalog(fingerprint, versions, byName, candidatesOf(versions, reader));
  }

  private static Map<String, Listener> candidatesOf(
      List<InboundVersion> versions, WebhookReader reader) {
    var candidates = new HashMap<String, Listener>();
    for (InboundVersion version : versions)
      for (ConnectorElement element : reader.webhooksOf(version))
        if (element.trigger() == ConnectorElement.Trigger.NONE_START && element.isOfCandidate())
          candidates.put(processOf(version), new Listener(version, List.of(element), reader));
    return candidates;
  }

  private static String processOf(InboundVersion version) {
    return Tenants.qualify(version.bpmnProcessId(), version.tenantId());
  }

  /// The none start event of the candidate that is rolled out for a version's process; `null` if
  /// there is none, or it has no webhook.
  @Nullable Listener candidateFor(InboundVersion version) {
    return candidates.get(processOf(version));
  }

  @Nullable Context context(String name) {
    return byName.get(name);
  }

  Collection<Context> contexts() {
    return byName.values();
  }
}
