package io.skep.adapter.connector.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Cluster;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.job.FailureRule;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.Outbound;
import io.skep.adapter.connector.job.Verdict;
import io.skep.adapter.connector.job.Work;
import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAtOnce;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.json.JsonObject;
import io.skep.port.out.Reply;
import java.time.Duration;
import java.util.List;

/// Publishes or correlates a message, for message throw events and send tasks.
public final class SendMessage implements Outbound {
  /// That of Camunda's clients.
  private static final Duration TIME_TO_LIVE = Duration.ofHours(1);

  private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);

  private final Cluster cluster;

  public SendMessage(Cluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public String type() {
    return ConnectorSettings.SEND_MESSAGE;
  }

  @Override
  public List<String> inputs() {
    return List.of(
        "messageName",
        "correlationKey",
        "variables",
        "tenantId",
        "requestTimeout",
        "correlationType");
  }

  @Override
  public boolean storesInput() {
    return true;
  }

  @Override
  public JsonNode run(Work work) {
    Input input = work.input();
    // Who may deploy for one tenant has no rights in another.
    if (input.has("tenantId") && !Tenants.same(input.text("tenantId"), work.tenantId()))
      throw input.wrong("tenantId", "the tenant of the process, '%s'".formatted(work.tenantId()));
    long timeoutMs =
        Math.min(
            input.duration("requestTimeout", Duration.ZERO).toMillis(), LONGEST_WAIT.toMillis());
    Command command = command(work);
    Command traced = cluster.traced(command, work::header);
    // The ID of a buffered message makes a second publication harmless.
    boolean isRepeatable =
        command instanceof PublishMessage publish
            && publish.timeToLiveMs() > 0
            && !work.rule().isAtMostOnce();
    var request = new FailureRule.Request(type(), isRepeatable, false);
    JsonNode result = work.rule().call(request, () -> send(work, traced, timeoutMs));
    if (!isRepeatable) work.progress().succeeded(200, false);
    return result;
  }

  private JsonNode send(Work work, Command command, long timeoutMs) {
    // This stands if the gateway stops before the reply.
    work.progress().answered(Verdict.UNKNOWN, null);
    Reply reply = Cluster.await(cluster.send(command, work.tenantId(), timeoutMs));
    work.progress().answered(verdictOf(reply), null);
    ObjectNode result = Trees.object().putNull("messageKey").put("tenantId", work.tenantId());
    return switch (reply) {
      case Reply.Answered(Answer.Done(long key)) -> result.put("messageKey", key);
      case Reply.Answered(Answer.MessageTaken taken) ->
          result
              .put("messageKey", taken.messageKey())
              .put("processInstanceKey", taken.processInstanceKey());
      case Reply.Answered(Rejection rejection) ->
          switch (rejection.reason()) {
            // It is there, which is all that the job is for.
            case ALREADY_EXISTS -> result;
            case INVALID_ARGUMENT -> throw new InputException(rejection.message());
            default -> throw new ConnectorException(rejection.reason().name(), rejection.message());
          };
      default -> throw new ConnectorException("UNAVAILABLE", Cluster.reasonOf(reply));
    };
  }

  private static Verdict verdictOf(Reply reply) {
    return switch (reply) {
      case Reply.Answered(Answer.Done _), Reply.Answered(Answer.MessageTaken _) -> Verdict.SUCCESS;
      case Reply.Answered(Rejection rejection) ->
          switch (rejection.reason()) {
            case ALREADY_EXISTS -> Verdict.SUCCESS;
            case NOT_FOUND -> Verdict.FAILED;
            default -> Verdict.PERMANENT;
          };
      case Reply.Refused refused when refused.reason().isCertainlyNotRun() -> Verdict.DEFERRED;
      default -> Verdict.UNKNOWN;
    };
  }

  private static Command command(Work work) {
    Input input = work.input();
    String name = input.required("messageName");
    String key = input.text("correlationKey");
    JsonObject variables = Trees.variables(input.context("variables").fields());
    Input how = input.context("correlationType");
    if (how.choice("type", "publish", "publish", "correlate").equals("correlate"))
      return new CorrelateAtOnce(name, key, variables, work.tenantId());
    // With an id a job that runs a second time, as after a crash, publishes nothing new.
    String id = how.has("messageId") ? how.text("messageId") : "job-" + work.jobKey();
    long timeToLiveMs = how.duration("timeToLive", TIME_TO_LIVE).toMillis();
    return new PublishMessage(name, key, timeToLiveMs, id, variables, work.tenantId());
  }
}
