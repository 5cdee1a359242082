package io.skep.adapter.connector.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.domain.engine.process.element.model.ConnectorElement.Trigger;
import io.skep.http.Problem;
import io.skep.http.Response;
import java.util.List;

/// Chooses the element of one version that takes a request.
record Selection(WebhookRequest request, Formulas formulas, SenderCheck sender) {

  /// What a version makes of a request that it does not refuse.
  sealed interface Choice {}

  /// A provider's challenge is answered, and nothing else happens.
  record Verified(Response response) implements Choice {}

  /// No condition holds, and the sender gets 200 all the same.
  record Consumed(Response response) implements Choice {}

  record Chosen(Webhook webhook) implements Choice {}

  /// @param webhooks those of a listener that take the request's method; one at least
  /// @throws Problem if the request is refused
  /// @throws Unusable if that cannot be decided
  Choice choose(List<Webhook> webhooks) {
    ObjectNode scope = request.scope(Trees.MAPPER.createArrayNode());
    for (Webhook webhook : webhooks) {
      if (!webhook.verification().isSet()) continue;
      JsonNode answer = verify(webhook, scope);
      if (!answer.isNull())
        return new Verified(Responses.of(answer, webhook.verification().property()));
    }
    Webhook chosen = null;
    Problem refusal = null;
    boolean isConsumed = true;
    for (Webhook webhook : webhooks) {
      try {
        sender.check(webhook);
      } catch (Problem problem) {
        if (refusal == null) refusal = problem;
        continue;
      }
      isConsumed &= webhook.consumesUnmatched();
      if (!holds(webhook, scope)) continue;
      if (chosen == null) chosen = webhook;
      else if (!doTheSame(chosen, webhook)) throw ambiguous(chosen, webhook);
    }
    if (chosen != null) return new Chosen(chosen);
    // The request may be meant for the element that has refused it, so it is not consumed.
    if (refusal != null) throw refusal;
    if (isConsumed) {
      // Slack shows the response to a slash command to the user who typed it.
      boolean isSilent = webhooks.stream().anyMatch(Webhook::isFromSlack);
      return new Consumed(Responses.ofBody(isSilent ? Trees.MAPPER.nullNode() : Trees.object()));
    }
    throw Problem.of(
        422, "Expected a request that meets the webhook's activation condition, but it does not");
  }

  /// Slack signs its challenge too, and its expressions read `body` without `request.`.
  private JsonNode verify(Webhook webhook, ObjectNode scope) {
    if (!webhook.isFromSlack()) return formulas.evaluate(webhook.verification(), scope);
    try {
      sender.check(webhook);
    } catch (Problem _) {
      // Another element may accept the request. If none does, the caller reports this problem.
      return Trees.MAPPER.nullNode();
    }
    ObjectNode wider = Trees.object().setAll(scope);
    return formulas.evaluate(webhook.verification(), wider.set("body", request.body()));
  }

  private boolean holds(Webhook webhook, ObjectNode scope) {
    return !webhook.condition().isSet()
        || formulas.evaluate(webhook.condition(), scope).booleanValue();
  }

  /// As two elements do that wait for one message at different places of a process.
  static boolean doTheSame(Webhook one, Webhook other) {
    return one.trigger() != Trigger.NONE_START
        && one.messageName().equals(other.messageName())
        && one.correlationKey().equals(other.correlationKey())
        && one.messageId().equals(other.messageId())
        && one.mapping().equals(other.mapping());
  }

  private static Problem ambiguous(Webhook one, Webhook other) {
    return Problem.of(
        422,
        "Expected a request that meets the activation condition of one element, but it meets those of '%s' and '%s'"
            .formatted(one.elementId(), other.elementId()));
  }
}
