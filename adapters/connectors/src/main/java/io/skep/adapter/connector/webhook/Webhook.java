package io.skep.adapter.connector.webhook;

import io.skep.adapter.connector.core.ResultMapping;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.element.model.ConnectorElement.Trigger;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The checked properties of one element. An expression that the model does not give is empty.
///
/// @param messageName empty for a none start event
/// @param methods in upper case
/// @param signature `null` if requests are not signed
/// @param consumesUnmatched whether a request that meets no condition gets 200
/// @param ttlMs how long its message is kept
/// @param withSecrets the credentials and the references in expressions that name secrets
/// @param rules those of its process version
record Webhook(
    String elementId,
    Trigger trigger,
    String messageName,
    List<String> methods,
    Authentication authentication,
    @Nullable Signature signature,
    Formula verification,
    Formula condition,
    boolean consumesUnmatched,
    Formula correlationKey,
    Formula messageId,
    long ttlMs,
    ResultMapping mapping,
    boolean isSynchronous,
    Formula response,
    Formula responseBody,
    List<String> withSecrets,
    ModelRules rules) {

  /// The FEEL of a property.
  ///
  /// @param property its name, for messages
  /// @param rules by which it is evaluated. One request can reach versions with different ones
  record Formula(String property, String text, ModelRules rules) {
    boolean isSet() {
      return !text.isBlank();
    }

    Formula orElse(String defaultText) {
      return isSet() ? this : new Formula(property, defaultText, rules);
    }
  }

  boolean isFromSlack() {
    return signature != null && signature.scheme() == ProviderScheme.SLACK;
  }

  /// Whether an instance or the sender can learn of the request's documents. If not, they are not
  /// stored, because they could never be deleted.
  boolean usesDocuments() {
    String result = mapping.resultExpression();
    return !mapping.resultVariable().isBlank()
        || result.contains("documents")
        || result.contains("response")
        || response.text().contains("documents")
        || responseBody.text().contains("documents");
  }
}
