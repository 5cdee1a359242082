package io.skep.adapter.connector.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.ConnectorFunctions;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.JsonFeel;
import io.skep.adapter.connector.core.Redaction;
import io.skep.adapter.connector.core.ResultMapping;
import io.skep.adapter.connector.core.Trees;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.JobOutcome;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.LimitExceededException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/// Uses a job's task headers to convert a connector's result or failure to an outcome for the
/// engine. Values of secrets can pass only in the variables of a completed job.
final class Outcomes {
  /// Models compare `error.type` with the names of Camunda's classes.
  private static final String TYPES = "io.camunda.connector.api.error.";

  /// In characters; the engine keeps no more.
  private static final int MAX_MESSAGE = 10_000;

  private static final int ROOM_FOR_THE_REST = 4 << 10;

  private final ActivatedJob job;
  private final Input headers;
  private final JsonFeel feel;
  private final ConnectorFunctions functions;
  private final Redaction redaction;
  private final CallProgress progress;
  private final FailureRule rule;
  private final int maxBytes;
  private final AdHocStep step = new AdHocStep();

  /// @param maxBytes of a command
  Outcomes(
      ActivatedJob job,
      JsonFeel feel,
      ConnectorFunctions functions,
      Redaction redaction,
      CallProgress progress,
      FailureRule rule,
      int maxBytes) {
    this.job = job;
    this.headers = new Input("", Trees.of(job.customHeaders()));
    this.feel = feel;
    this.functions = functions;
    this.redaction = redaction;
    this.progress = progress;
    this.rule = rule;
    this.maxBytes = maxBytes - ROOM_FOR_THE_REST;
  }

  AdHocStep step() {
    return step;
  }

  /// For how long the model wants the job held; zero if it does not say.
  ///
  /// @throws InputException if any header is wrong, so that nothing is called whose result would be
  ///   lost
  Duration checkHeaders() {
    for (String name : new String[] {"resultExpression", "errorExpression"})
      if (!headers.text(name).isBlank()) feel.check(headers.text(name));
    var _ = headers.duration("retryBackoff", Duration.ZERO);
    return headers.duration("jobTimeout", Duration.ZERO);
  }

  /// Whether the task allows its call at most once.
  ///
  /// @throws InputException if the header is wrong, or the job is not that of a task or an event
  boolean isAtMostOnce() {
    boolean isSet = headers.flag(CallMark.HEADER);
    if (isSet && job.kind() != JobKind.BPMN_ELEMENT)
      throw headers.wrong(CallMark.HEADER, "left out for a listener or an ad-hoc sub-process");
    return isSet;
  }

  /// Runs the connector, and returns the job's outcome.
  ///
  /// @throws ConnectorException if the error expression fails, or its outcome is too large
  JobOutcome of(Supplier<JsonNode> connector) {
    var mapping =
        new ResultMapping(headers.text("resultVariable"), headers.text("resultExpression"));
    JsonNode result;
    ObjectNode variables;
    try {
      result = connector.get();
      if (!step.isLast()) return completion(Trees.object());
      variables = mapping.variables(result, feel, functions);
    } catch (ErrorInResultException e) {
      ObjectNode seen = Trees.object().setAll(e.result());
      seen.setAll(mappedIfPossible(mapping, e.result()));
      return decide(seen.set("error", error(e)), false, () -> failure(e));
    } catch (ConnectorException e) {
      return decide(Trees.object().set("error", error(e)), true, () -> failure(e));
    }
    ObjectNode seen = Trees.object();
    if (result instanceof ObjectNode members) seen.setAll(members);
    return decide(seen.setAll(variables), false, () -> completion(variables));
  }

  private ObjectNode mappedIfPossible(ResultMapping mapping, JsonNode result) {
    if (headers.text("errorExpression").isBlank()) return Trees.object();
    try {
      return mapping.variables(result, feel, functions);
    } catch (ConnectorException _) {
      // The result expression expects a success, and the server's error says more.
      return Trees.object();
    }
  }

  private CompleteJob completion(ObjectNode variables) {
    if (job.kind() != JobKind.AD_HOC_SUB_PROCESS)
      return new CompleteJob(job.key(), checked(variables));
    JsonObject all = checked(step.variables().setAll(variables), step.activationBytes());
    return new CompleteJob(job.key(), all, step.result());
  }

  /// An ad-hoc sub-process completes too. It would otherwise wait without a job.
  private CompleteJob ignored(ObjectNode variables) {
    return job.kind() == JobKind.AD_HOC_SUB_PROCESS
        ? new CompleteJob(job.key(), checked(variables), new JobResult(List.of(), true, true))
        : new CompleteJob(job.key(), checked(variables));
  }

  private JobOutcome decide(ObjectNode seen, boolean hasFailed, Supplier<JobOutcome> otherwise) {
    String expression = headers.text("errorExpression");
    if (expression.isBlank()) return otherwise.get();
    ObjectNode scope = ResultMapping.scopeOf(seen);
    scope
        .putObject("job")
        .put("retries", job.retries())
        .put("key", job.key())
        .put("type", job.type())
        .put("processInstanceKey", job.processInstanceKey())
        .put("elementId", job.elementId())
        .put("tenantId", job.tenantId());
    JsonNode value = feel.evaluate(expression, scope, functions);
    if (value.isNull() || (value.isObject() && value.isEmpty())) return otherwise.get();
    var decision = new Input("", value instanceof ObjectNode fields ? fields : Trees.object());
    return switch (decision.text("errorType")) {
      case "bpmnError" -> bpmnError(decision);
      case "jobError" -> jobError(decision, hasFailed);
      case "ignoreError" -> ignored(decision.context("variables").fields());
      default ->
          throw new InputException(
              "Expected the error expression to give null, bpmnError(..), jobError(..) or"
                  + " ignoreError(..), but it gives something else");
    };
  }

  /// Up to 8.7 the entries were `code` and `message`.
  private static String either(Input decision, String name, String former) {
    return decision.has(former) && !decision.has(name) ? former : name;
  }

  private JobOutcome bpmnError(Input decision) {
    return new ThrowError(
        job.key(),
        shown(decision.required(either(decision, "errorCode", "code"))),
        shown(decision.text(either(decision, "errorMessage", "message"))),
        checked(redaction.of(decision.context("variables").fields(), 1)));
  }

  /// An expression that retries every error must not repeat a change that the server has made. One
  /// that asks for a retry after a result without an error is polling, and is obeyed.
  private JobOutcome jobError(Input decision, boolean hasFailed) {
    String text = decision.text(either(decision, "errorMessage", "message"));
    if (hasFailed && rule.forbidsRetry()) text = CallProgress.IN_DOUBT + text;
    String message = shown(hasFailed ? progress.explain(text) : text);
    JsonNode retries = decision.value("retries");
    if (decision.has("retries")
        && !(retries.canConvertToExactIntegral() && retries.canConvertToInt()))
      throw decision.wrong("retries", "a whole number");
    ObjectNode variables = Trees.object().put("error", message);
    return new FailJob(
        job.key(),
        hasFailed && (progress.hasChangedSomething() || rule.forbidsRetry())
            ? 0
            : Math.max(0, retries.asInt()),
        backoffMs(decision),
        message,
        checked(variables.setAll(redaction.of(decision.context("variables").fields(), 1))));
  }

  private long backoffMs(Input source) {
    long wantedMs = source.duration("retryBackoff", Duration.ZERO).toMillis();
    return Math.max(wantedMs, progress.retryAfterMs());
  }

  /// Fails the job as the [FailureRule] decides.
  FailJob failure(ConnectorException e) {
    // An invalid header is itself reported with this method.
    Duration backoff =
        e instanceof InputException
            ? Duration.ZERO
            : headers.duration("retryBackoff", Duration.ZERO);
    FailureRule.Failure failure = rule.failure(e, backoff.toMillis());
    ObjectNode error = error(e);
    JsonObject variables;
    try {
      variables = checked(Trees.object().set("error", error));
    } catch (ConnectorException _) {
      variables = Trees.variables(Trees.object().set("error", error.without("variables")));
    }
    String message = shown(failure.note() + progress.explain(String.valueOf(e.getMessage())));
    return new FailJob(job.key(), failure.retries(), failure.backoffMs(), message, variables);
  }

  private ObjectNode error(ConnectorException e) {
    ObjectNode error = Trees.object();
    if (e.code() != null) error.put("code", e.code());
    error.put(
        "type",
        TYPES + (e instanceof InputException ? "ConnectorInput" : "Connector") + "Exception");
    String text = String.valueOf(e.getMessage());
    error.put(
        "message", shown(e instanceof ErrorInResultException ? text : progress.explain(text)));
    if (e.variables() != null) error.set("variables", redaction.of(e.variables(), 2));
    return error;
  }

  /// Cut after the secrets are out: the first half of one would not be found.
  private String shown(String text) {
    String shown = redaction.of(text);
    int most = Math.min(MAX_MESSAGE, maxBytes / 16);
    if (shown.length() <= most) return shown;
    return shown.substring(0, Character.isHighSurrogate(shown.charAt(most - 1)) ? most - 1 : most);
  }

  /// Within what the APIs take of any worker.
  private JsonObject checked(ObjectNode tree) {
    return checked(tree, 0);
  }

  /// @param otherBytes of further variables in the same command
  private JsonObject checked(ObjectNode tree, int otherBytes) {
    JsonObject variables = Trees.variables(tree);
    if (variables.text().length + otherBytes > maxBytes) {
      throw new InputException(
          ("Expected variables of at most %d bytes, but they have %d: map less of the result, or"
                  + " keep it as a document")
              .formatted(maxBytes, variables.text().length + otherBytes));
    }
    try {
      Trees.checkLimits(variables);
    } catch (LimitExceededException e) {
      throw new InputException(String.valueOf(e.getMessage()));
    }
    return variables;
  }
}
