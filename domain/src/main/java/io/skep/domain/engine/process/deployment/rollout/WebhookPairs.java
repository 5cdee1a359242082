package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import io.skep.domain.engine.process.element.model.ConnectorElement.Trigger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Compares the webhooks of two versions of a process by the texts of their properties. Logs depend
/// on the comparisons of mappings and correlation keys.
public final class WebhookPairs {
  private static final List<String> NO_MAPPING = List.of("", "");

  /// What decides whether a request starts an instance, and when it is answered.
  private static final List<Aspect> OF_DEFAULT =
      List.of(
          new Aspect("path", ConnectorElement::context),
          new Aspect("method", WebhookPairs::methodOf),
          new Aspect("authentication", WebhookPairs::credentialsOf),
          new Aspect("verification expression", one -> text(one, "inbound.verificationExpression")),
          new Aspect(
              "activation condition",
              one -> either(one, "activationCondition", "inbound.activationCondition")),
          new Aspect(
              "response mode",
              one ->
                  either(one, "synchronousResponse", "inbound.synchronousResponse")
                      .equalsIgnoreCase("true")));

  private record Aspect(String name, Function<ConnectorElement, Object> value) {}

  private WebhookPairs() {}

  /// The webhook on the none start event of a version; `null` if there is none.
  public static @Nullable ConnectorElement onNoneStart(ProcessDefinition version) {
    for (ConnectorElement each : webhooksOf(version))
      if (each.trigger() == Trigger.NONE_START) return each;
    return null;
  }

  /// Whether the none start events make the same variables of a request. One without a webhook
  /// makes none.
  public static boolean haveSameStartMapping(ProcessDefinition one, ProcessDefinition other) {
    return mappingOf(onNoneStart(one)).equals(mappingOf(onNoneStart(other)));
  }

  /// The first webhook of the candidate whose message the default version publishes too, but never
  /// with this mapping and correlation key; `null` if there is none.
  public static @Nullable ConnectorElement changedMessage(
      ProcessDefinition current, ProcessDefinition candidate) {
    for (ConnectorElement changed : webhooksOf(candidate)) {
      if (changed.messageName().isEmpty()) continue;
      Set<List<Object>> before = contentsOf(changed.messageName(), current);
      if (!before.isEmpty() && !before.contains(contentOf(changed))) return changed;
    }
    return null;
  }

  /// Sentences about the candidate's changes to webhooks that a rollout does not apply.
  static List<String> warnings(ProcessDefinition current, ProcessDefinition candidate) {
    var warnings = new ArrayList<String>();
    for (ConnectorElement changed : webhooksOf(candidate)) {
      ConnectorElement old = counterpart(changed, current);
      if (old != null) {
        List<String> names =
            OF_DEFAULT.stream()
                .filter(each -> !each.value.apply(old).equals(each.value.apply(changed)))
                .map(Aspect::name)
                .toList();
        if (!names.isEmpty())
          warnings.add(
              "Webhook '%s' keeps these settings of version %d until version %d is promoted: %s."
                  .formatted(
                      changed.elementId(),
                      current.version(),
                      candidate.version(),
                      String.join(", ", names)));
      } else if (changed.trigger() == Trigger.NONE_START) {
        warnings.add(
            "Webhook '%s' receives no requests before version %d is promoted."
                .formatted(changed.elementId(), candidate.version()));
      }
    }
    ConnectorElement start = onNoneStart(current);
    if (start != null
        && onNoneStart(candidate) == null
        && !haveSameStartMapping(current, candidate))
      warnings.add(
          "Webhook '%s' is missing in version %d, so all its requests start version %d."
              .formatted(start.elementId(), candidate.version(), current.version()));
    // A new rollout is refused for this, but one that an earlier release has started continues.
    ConnectorElement message = changedMessage(current, candidate);
    if (message != null)
      warnings.add(
          "Webhook '%s' has another mapping or correlation key in version %d, whose instances get message '%s' as version %d publishes it."
              .formatted(
                  message.elementId(),
                  candidate.version(),
                  message.messageName(),
                  current.version()));
    return warnings;
  }

  /// The default version's webhook that takes the requests for one of the candidate. The
  /// candidate's running instances receive requests at another path themselves.
  private static @Nullable ConnectorElement counterpart(
      ConnectorElement webhook, ProcessDefinition current) {
    ConnectorElement found = null;
    for (ConnectorElement each : webhooksOf(current)) {
      if (each.trigger() != webhook.trigger()
          || !each.messageName().equals(webhook.messageName())
          || (each.trigger() == Trigger.MESSAGE_CATCH && !each.context().equals(webhook.context())))
        continue;
      if (found == null || each.elementId().equals(webhook.elementId())) found = each;
    }
    return found;
  }

  private static List<ConnectorElement> webhooksOf(ProcessDefinition version) {
    return version.model().connectors().stream()
        .filter(each -> each.isInbound() && !each.context().isEmpty())
        .toList();
  }

  private static Set<List<Object>> contentsOf(String messageName, ProcessDefinition version) {
    var contents = new HashSet<List<Object>>();
    for (ConnectorElement each : webhooksOf(version))
      if (each.messageName().equals(messageName)) contents.add(contentOf(each));
    return contents;
  }

  private static List<Object> contentOf(ConnectorElement webhook) {
    boolean hasNoKey =
        webhook.trigger() == Trigger.MESSAGE_START
            && text(webhook, "correlationRequired").equals("notRequired");
    return List.of(mappingOf(webhook), hasNoKey ? "" : text(webhook, "correlationKeyExpression"));
  }

  private static List<String> mappingOf(@Nullable ConnectorElement webhook) {
    if (webhook == null) return NO_MAPPING;
    return List.of(
        text(webhook, "resultVariable"),
        either(webhook, "resultExpression", "inbound.variableMapping"));
  }

  private static String methodOf(ConnectorElement webhook) {
    String method = text(webhook, "inbound.method").toLowerCase(Locale.ROOT);
    return method.isEmpty() ? "any" : method;
  }

  private static Map<String, String> credentialsOf(ConnectorElement webhook) {
    var values = new TreeMap<String, String>();
    for (ConnectorElement.Property each : webhook.properties()) {
      String value = text(webhook, each.name());
      boolean isOff = value.isEmpty() || value.equalsIgnoreCase("none") || value.equals("disabled");
      if (!isOff && each.name().matches("inbound\\.(auth|hmac|shouldValidateHmac|slack).*"))
        values.put(each.name(), value);
    }
    return values;
  }

  /// Older templates have the second name.
  private static String either(ConnectorElement webhook, String name, String formerName) {
    String value = text(webhook, name);
    return value.isEmpty() ? text(webhook, formerName) : value;
  }

  private static String text(ConnectorElement webhook, String name) {
    String value = webhook.property(name).strip();
    return value.equals("=") ? "" : value;
  }
}
