package io.skep.domain.engine.process.instance;

import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.rollout.MappingFallbacks;
import io.skep.domain.engine.process.deployment.rollout.WebhookPairs;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.json.JsonObject;
import org.jspecify.annotations.Nullable;

/// Keeps a webhook from starting a version with the variables that another version has mapped.
final class WebhookStarts {
  private WebhookStarts() {}

  /// The default version if the command has variables for it. Otherwise the default has changed
  /// since the gateway took the request, and the version that the gateway knew starts.
  ///
  /// @return `null` if the command was rejected
  static @Nullable ProcessDefinition defaultFor(
      CreateProcessInstance command, ProcessDefinition latest, Turn turn) {
    WebhookResults results = command.webhook();
    if (results == null || hasResultFor(latest, results, turn)) return latest;
    ProcessDefinition known = turn.state().processes().get(results.defaultKey());
    if (known == null)
      turn.reject(
          Reason.NOT_FOUND,
          "The default version of process '%s' has changed during the request. Try again."
              .formatted(latest.bpmnProcessId()));
    return known;
  }

  /// The version that a rollout has chosen if the command has variables for it, or else the
  /// default. The rollout's status reports the latter.
  static ProcessDefinition chosenOrDefault(
      CreateProcessInstance command,
      ProcessDefinition chosen,
      ProcessDefinition current,
      Turn turn) {
    if (chosen.key() == current.key() || turn.replays(Replayed.NO_RELEASES)) return chosen;
    WebhookResults results = command.webhook();
    if (results == null && isOfEarlierGateway(command, current))
      results = WebhookResults.ofDefault(current.key());
    if (results == null || hasResultFor(chosen, results, turn)) return chosen;
    MappingFallbacks.count(chosen, turn);
    return current;
  }

  /// The variables with which a version starts that one of the other methods has returned.
  static JsonObject variablesFor(ProcessDefinition version, CreateProcessInstance command) {
    WebhookResults results = command.webhook();
    return results != null && results.candidateKey() == version.key()
        ? results.candidateVariables()
        : command.variables();
  }

  /// A webhook of 0.5 sends no [WebhookResults]. It gives the key -1 with the process ID, whereas
  /// the REST API and the gRPC clients give 0.
  private static boolean isOfEarlierGateway(
      CreateProcessInstance command, ProcessDefinition current) {
    return command.processDefinitionKey() == -1
        && command.isPlain()
        && WebhookPairs.onNoneStart(current) != null;
  }

  private static boolean hasResultFor(
      ProcessDefinition version, WebhookResults results, Turn turn) {
    if (version.key() == results.defaultKey()) return true;
    if (version.key() == results.candidateKey()) return !results.hasFailed();
    ProcessDefinition mapped = turn.state().processes().get(results.defaultKey());
    return mapped != null && WebhookPairs.haveSameStartMapping(mapped, version);
  }
}
