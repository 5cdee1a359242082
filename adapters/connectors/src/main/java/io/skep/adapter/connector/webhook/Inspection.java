package io.skep.adapter.connector.webhook;

import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.adapter.connector.http.HttpSettings;
import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import io.skep.domain.engine.process.deployment.InboundVersion;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Webhooks.Item;
import io.skep.port.in.query.Webhooks.State;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.hc.core5.http.HttpHost;
import org.jspecify.annotations.Nullable;

/// Reports which webhooks listen, and why others do not. Blocks until the cluster responds, and
/// throws a [io.skep.http.Problem] if it does not.
record Inspection(ConnectorCore core, Registry registry, WebhookReader reader) {
  private static final Comparator<Item> TROUBLE_FIRST =
      Comparator.comparing((Item item) -> item.state() == State.LISTENING)
          .thenComparing(Item::context)
          .thenComparing(Item::processDefinitionKey, Comparator.reverseOrder());

  /// Those of default versions, and of others that listen, as far as the caller may read them.
  List<Item> list(TenantScope scope) {
    Reach readable =
        scope
            .grants()
            .reach(ResourceType.PROCESS_DEFINITION, PermissionType.READ_PROCESS_DEFINITION);
    Predicate<InboundVersion> isSeen =
        version -> scope.sees(version.tenantId()) && readable.has(version.bpmnProcessId());
    Catalog catalog = registry.catalog();
    List<Item> items = items(catalog, version -> version.isLatest() && isSeen.test(version));
    List<Context> seen =
        catalog.contexts().stream().filter(context -> isSeen.test(context.holder())).toList();
    Set<Long> running =
        registry.running(
            seen.stream().flatMap(context -> context.olderKeys().stream()).distinct().toList());
    for (Context context : seen) {
      for (Listener listener : context.listeners(running::contains))
        if (!listener.version().isLatest())
          addItems(catalog, listener.version(), listener.elements(), items);
    }
    items.sort(TROUBLE_FIRST);
    return items;
  }

  /// The webhooks of some process definitions.
  List<Item> of(Collection<Long> definitionKeys) {
    return items(registry.catalog(), version -> definitionKeys.contains(version.key()));
  }

  private List<Item> items(Catalog catalog, Predicate<InboundVersion> isWanted) {
    var items = new ArrayList<Item>();
    for (InboundVersion version : catalog.versions())
      if (isWanted.test(version)) addItems(catalog, version, reader.webhooksOf(version), items);
    return items;
  }

  /// @param webhook `null` if the properties cannot be read
  /// @param problem empty if there is none
  private record Reading(ConnectorElement element, @Nullable Webhook webhook, String problem) {}

  private void addItems(
      Catalog catalog, InboundVersion version, List<ConnectorElement> elements, List<Item> items) {
    List<Reading> readings = elements.stream().map(element -> read(version, element)).toList();
    for (Reading reading : readings) {
      String taken = takenBy(catalog.context(reading.element().context()), version);
      String problem =
          reading.problem().isEmpty() ? amongOthers(reading, readings) : reading.problem();
      State state =
          !taken.isEmpty()
              ? State.CONTEXT_TAKEN
              : problem.isEmpty() ? State.LISTENING : State.BROKEN;
      Webhook webhook = reading.webhook();
      items.add(
          new Item(
              reading.element().context(),
              version.tenantId(),
              version.bpmnProcessId(),
              version.version(),
              version.key(),
              reading.element().elementId(),
              webhook == null ? List.of() : webhook.methods(),
              webhook == null ? "" : webhook.authentication().type(),
              webhook != null && webhook.signature() != null,
              state,
              taken.isEmpty() ? problem : taken));
    }
  }

  private Reading read(InboundVersion version, ConnectorElement element) {
    Webhook webhook = null;
    try {
      webhook = reader.read(element);
      var formulas = new Formulas(core.feel(), core.secrets(), version.tenantId());
      webhook.withSecrets().forEach(formulas::fill);
      Signature signature = webhook.signature();
      if (signature != null) {
        // Throws if the secret does not have the provider's format.
        var _ = signature.scheme().key(formulas.fill(signature.secret()));
      }
      if (webhook.authentication() instanceof Authentication.Jwt jwt)
        checkKeysAddress(formulas.fillAddress(jwt.jwkUrl()));
      return new Reading(element, webhook, "");
    } catch (InputException | Unusable e) {
      return new Reading(element, webhook, String.valueOf(e.getMessage()));
    }
  }

  /// Calls nothing, and does not quote the address: it may be a secret.
  private void checkKeysAddress(String url) {
    String name = "inbound.auth.jwt.jwkUrl";
    HttpHost target;
    try {
      target = GuardedHttp.hostOf(new URI(url));
    } catch (URISyntaxException | InputException _) {
      throw ElementProperties.wrong(
          name, "must be an address that begins with https:// or http://.");
    }
    String host = target.getHostName().toLowerCase(Locale.ROOT);
    int port = target.getPort();
    if (core.settings().http().allowedHosts().stream().noneMatch(each -> each.mayAllow(host, port)))
      throw ElementProperties.wrong(
          name,
          "has a host that is not allowed. Add it to " + HttpSettings.ALLOWED_HOSTS_KEY + ".");
  }

  /// Why an element cannot work beside the others of its context; empty if it can.
  private static String amongOthers(Reading own, List<Reading> all) {
    Webhook webhook = own.webhook();
    for (Reading each : all) {
      if (webhook == null || each.element().elementId().equals(webhook.elementId())) continue;
      if (!each.element().context().equals(own.element().context())) continue;
      Webhook other = each.webhook();
      if (other == null) {
        return "The element '%s' has the same context and does not work. Correct it first."
            .formatted(each.element().elementId());
      }
      if (takeTheSameRequests(webhook, other) && !Selection.doTheSame(webhook, other)) {
        return "The element '%s' accepts the same requests. Add an 'activationCondition' that distinguishes them."
            .formatted(other.elementId());
      }
    }
    return "";
  }

  private static boolean takeTheSameRequests(Webhook one, Webhook other) {
    return one.condition().text().equals(other.condition().text())
        && one.methods().equals(other.methods())
        && one.authentication().equals(other.authentication())
        && Objects.equals(one.signature(), other.signature());
  }

  /// Empty unless another process holds the context. Names nothing of another tenant.
  private static String takenBy(@Nullable Context context, InboundVersion version) {
    if (context == null || context.isHeldBy(version)) return "";
    InboundVersion holder = context.holder();
    return holder.tenantId().equals(version.tenantId())
        ? "The context '%s' is taken: process '%s' holds it. Choose another, or delete all versions of that process that use it."
            .formatted(context.name(), holder.bpmnProcessId())
        : "The context '%s' is taken: a process of another tenant holds it. Choose another."
            .formatted(context.name());
  }
}
