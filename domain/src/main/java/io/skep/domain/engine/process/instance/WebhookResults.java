package io.skep.domain.engine.process.instance;

import io.skep.domain.engine.process.variable.VariableFilter;
import io.skep.domain.json.JsonObject;

/// Says for which versions a gateway has mapped a webhook's request. The gateway cannot know which
/// version starts, so during a rollout it sends the results of both.
///
/// @param defaultKey of the version whose mapping has made the variables of the command
/// @param candidateKey of the candidate whose mapping was evaluated too; 0 if there is none, or if
///   it has the same mapping
/// @param candidateVariables the candidate's result; empty if there is none
/// @param hasFailed whether the candidate's mapping gave no usable result
public record WebhookResults(
    long defaultKey, long candidateKey, JsonObject candidateVariables, boolean hasFailed) {

  /// For a request that only the default version has mapped.
  public static WebhookResults ofDefault(long defaultKey) {
    return new WebhookResults(defaultKey, 0, JsonObject.empty(), false);
  }

  /// A copy with the result of a candidate.
  public WebhookResults with(long key, JsonObject variables) {
    return new WebhookResults(defaultKey, key, variables, false);
  }

  /// A copy that says that the mapping of a candidate has failed.
  public WebhookResults withFailure(long key) {
    return new WebhookResults(defaultKey, key, JsonObject.empty(), true);
  }

  WebhookResults filtered(VariableFilter filter) {
    return new WebhookResults(
        defaultKey, candidateKey, filter.filter(candidateVariables), hasFailed);
  }
}
