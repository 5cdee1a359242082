package io.skep.adapter.connector.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.ConnectorFunctions;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.deployment.InboundVersion;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.ResultRequest;
import io.skep.domain.engine.process.instance.WebhookResults;
import io.skep.domain.json.JsonObject;
import io.skep.domain.problem.ProblemCode;
import io.skep.http.Problem;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One request for a none start event. The engine chooses the version, so during a rollout the
/// request is mapped for the default version and for the candidate.
final class NoneStart {
  private final Triggers triggers;
  private final WebhookRequest request;
  private final RequestDocuments documents;
  private final Consumer<String> complaints;
  private final InboundVersion version;
  private final Webhook ofDefault;
  private final ConnectorFunctions defaultFunctions;
  private final ConnectorFunctions candidateFunctions;

  private long candidateKey;

  /// `null` unless the candidate can start.
  private @Nullable Webhook ofCandidate;

  /// @param version the default version, which has accepted the request
  /// @param complaints receives warnings for operators
  NoneStart(
      Triggers triggers,
      WebhookRequest request,
      RequestDocuments documents,
      Consumer<String> complaints,
      InboundVersion version,
      Webhook ofDefault) {
    this.triggers = triggers;
    this.request = request;
    this.documents = documents;
    this.complaints = complaints;
    this.version = version;
    this.ofDefault = ofDefault;
    defaultFunctions = triggers.functions();
    candidateFunctions = triggers.functions();
  }

  /// Evaluates the mappings. Call it once.
  ///
  /// @param candidate the none start event of the rollout's candidate; `null` if there is none
  /// @throws Problem if the default version's mapping fails, or its variables are too large
  CreateProcessInstance command(@Nullable Listener candidate) {
    JsonObject variables = triggers.variables(ofDefault, scopeOf(ofDefault), defaultFunctions);
    ResultRequest result = ofDefault.isSynchronous() ? new ResultRequest(List.of()) : null;
    // A start by ID lets a rollout choose its candidate.
    var command =
        new CreateProcessInstance(
            version.bpmnProcessId(), -1, -1, variables, result, version.tenantId());

    WebhookResults results = WebhookResults.ofDefault(version.key());
    return command.mapped(candidate == null ? results : add(candidate, results, variables));
  }

  private WebhookResults add(Listener candidate, WebhookResults results, JsonObject others) {
    candidateKey = candidate.version().key();
    try {
      Webhook webhook = candidate.webhooks().getFirst();
      WebhookResults both =
          hasOwnMapping(webhook) ? results.with(candidateKey, map(webhook, others)) : results;
      ofCandidate = webhook;
      return both;
    } catch (Problem | Unusable e) {
      complaints.accept(
          "Version %d cannot map a request, so version %d starts instead: %s"
              .formatted(candidate.version().version(), version.version(), e.getMessage()));
      documents.discard(candidateFunctions.createdDocuments(), complaints);
      return results.withFailure(candidateKey);
    }
  }

  private boolean hasOwnMapping(Webhook webhook) {
    return !webhook.mapping().equals(ofDefault.mapping()) || webhook.rules() != ofDefault.rules();
  }

  private JsonObject map(Webhook webhook, JsonObject others) {
    JsonObject variables = triggers.variables(webhook, scopeOf(webhook), candidateFunctions);
    long bytes = (long) variables.textLength() + others.textLength();
    int maxBytes = triggers.core().settings().maxMessageBytes();
    if (bytes <= maxBytes) return variables;
    throw Problem.of(
        413,
        "Expected the variables of both versions to have at most %d bytes together, but they have %d"
            .formatted(maxBytes, bytes));
  }

  private ObjectNode scopeOf(Webhook webhook) {
    return request.scope(documents.of(webhook));
  }

  /// The command to send next if the request would have been accepted without the [WebhookResults];
  /// otherwise `null`.
  static @Nullable CreateProcessInstance after(
      Rejection rejection, CreateProcessInstance rejected, Consumer<String> complaints) {
    WebhookResults results = rejected.webhook();
    if (results == null) return null;
    // All brokers are upgraded, but this partition has not switched yet.
    if (rejection.code() == ProblemCode.UPGRADE_PENDING) return rejected.mapped(null);
    // The brokers can have a lower limit than this gateway.
    if (rejection.reason() != Rejection.Reason.EXCEEDED_BATCH_RECORD_SIZE
        || results.candidateVariables().isEmpty()) return null;
    complaints.accept(
        "The variables of both versions are too large together, so the default version starts: "
            + rejection.message());
    return rejected.mapped(results.withFailure(results.candidateKey()));
  }

  /// Deletes the documents that only the other version needed.
  ///
  /// @param answer to the command, which has started an instance
  /// @param isAlone whether the request has no other command, which may refer to its parts
  /// @return the webhook whose response expression applies
  Webhook started(Answer answer, boolean isAlone) {
    Answer.InstanceCreated instance =
        answer instanceof Answer.InstanceCompleted completed
            ? completed.instance()
            : (Answer.InstanceCreated) answer;
    Webhook candidate = ofCandidate == null ? ofDefault : ofCandidate;
    boolean isCandidate = instance.processDefinitionKey() == candidateKey;
    Webhook mapping = isCandidate && hasOwnMapping(candidate) ? candidate : ofDefault;
    Webhook responding = isCandidate && mayRespond(candidate) ? candidate : ofDefault;
    if (hasOwnMapping(candidate))
      documents.discard(
          (isCandidate ? defaultFunctions : candidateFunctions).createdDocuments(), complaints);
    if (isAlone && !mapping.usesDocuments() && !responding.usesDocuments())
      documents.discard(complaints);
    return responding;
  }

  /// A response can contain secrets, so it is only for a sender that its own version would accept.
  private boolean mayRespond(Webhook candidate) {
    return candidate.isSynchronous() == ofDefault.isSynchronous()
        && candidate.authentication().equals(ofDefault.authentication())
        && Objects.equals(candidate.signature(), ofDefault.signature());
  }
}
