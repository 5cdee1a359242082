package io.skep.adapter.connector.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.ConnectorFunctions;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.adapter.connector.webhook.Webhook.Formula;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.deployment.InboundVersion;
import io.skep.domain.engine.process.element.model.ConnectorElement.Trigger;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAtOnce;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.http.Problem;

/// Makes the command that triggers an element, and the `correlation` of its answer.
record Triggers(ConnectorCore core, Formulas formulas) {

  /// The command for an element with a message.
  ///
  /// @param scope what the expressions see
  /// @throws Problem if the request lacks what they need, or the variables are too large
  Command message(InboundVersion version, Webhook webhook, ObjectNode scope) {
    String tenantId = version.tenantId();
    String key = text(webhook.correlationKey(), scope, true);
    if (webhook.isSynchronous())
      return new CorrelateAtOnce(webhook.messageName(), key, variables(webhook, scope), tenantId);
    String id = text(webhook.messageId(), scope, false);
    // Such a message starts its instance at once or never, so to keep it would only take room.
    boolean isOfNoUseLater =
        webhook.trigger() == Trigger.MESSAGE_START && key.isEmpty() && id.isEmpty();
    return new PublishMessage(
        webhook.messageName(),
        key,
        isOfNoUseLater ? 0 : webhook.ttlMs(),
        id,
        variables(webhook, scope),
        tenantId);
  }

  /// A string, or a whole number as a subscription writes it; empty if the model asks for none.
  private String text(Formula formula, ObjectNode scope, boolean isNeeded) {
    if (!formula.isSet()) return "";
    JsonNode value = formulas.evaluate(formula, scope);
    if (value.isNull() && !isNeeded) return "";
    String text = value.isNumber() ? Json.integerDigits(Trees.bytes(value)) : value.textValue();
    if (text != null) return text;
    throw Problem.of(
        422,
        "Expected a request in which the webhook's '%s' finds a string or a whole number, but it finds %s"
            .formatted(formula.property(), value.isNull() ? "nothing" : "something else"));
  }

  private JsonObject variables(Webhook webhook, ObjectNode scope) {
    return variables(webhook, scope, functions());
  }

  /// The functions for one evaluation of a mapping.
  ConnectorFunctions functions() {
    return new ConnectorFunctions(core.documents(), formulas.tenantId());
  }

  /// The result of a webhook's mapping.
  ///
  /// @throws Problem if the mapping fails, or the variables are too large
  JsonObject variables(Webhook webhook, ObjectNode scope, ConnectorFunctions functions) {
    JsonObject variables;
    try {
      ObjectNode mapped =
          webhook.mapping().variables(scope, core.feel().by(webhook.rules()), functions);
      variables = Trees.variables(withoutAllValues(mapped, webhook.mapping().resultVariable()));
    } catch (ConnectorException e) {
      throw Problem.of(422, "Expected to make variables of the request, but: " + e.getMessage());
    }
    int maxBytes = core.settings().maxMessageBytes();
    if (variables.text().length > maxBytes) {
      throw Problem.of(
          413,
          "Expected variables of at most %d bytes, but those of this request have %d"
              .formatted(maxBytes, variables.text().length));
    }
    Trees.checkLimits(variables);
    return variables;
  }

  /// The result variable would otherwise contain each field twice.
  private static ObjectNode withoutAllValues(ObjectNode variables, String resultVariable) {
    if (variables.get(resultVariable) instanceof ObjectNode result) {
      ObjectNode copy = Trees.object().setAll(result);
      variables.set(resultVariable, copy.without(WebhookRequest.ALL_VALUES));
    }
    return variables;
  }

  /// What response expressions see as `correlation`.
  static ObjectNode correlation(Answer answer, String tenantId) {
    ObjectNode correlation = Trees.object();
    // A duplicate message has caused nothing.
    if (answer instanceof Rejection) return correlation;
    switch (answer) {
      case Answer.Done(long key) -> correlation.put("messageKey", key);
      case Answer.MessageTaken taken ->
          correlation
              .put("messageKey", taken.messageKey())
              .put("processInstanceKey", taken.processInstanceKey());
      case Answer.InstanceCreated created ->
          correlation.put("processInstanceKey", created.processInstanceKey());
      case Answer.InstanceCompleted completed ->
          correlation
              .put("processInstanceKey", completed.instance().processInstanceKey())
              .set("variables", Trees.of(completed.variables()));
      default ->
          throw new IllegalStateException("Expected the answer to a trigger, but got " + answer);
    }
    return correlation.put("tenantId", tenantId);
  }
}
