package io.skep.adapter.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.JobResultCorrections;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import java.util.stream.Stream;

/// Reads the result that a worker sends with the completion of a job.
final class JobResults {
  private JobResults() {}

  static Command complete(CompleteJobRequest request) {
    var variables = Requests.variables(request.getVariablesBytes());
    return new CompleteJob(
        request.getJobKey(),
        variables,
        request.hasResult() ? result(request) : null,
        LaterField.COMPLETION_LEASE.text(request),
        LaterField.COMPLETION_BUSINESS_ID.text(request));
  }

  private static JobResult result(CompleteJobRequest request) {
    var result = request.getResult();
    if (result.getActivateElementsCount() > 0) {
      Requests.checkTogether(
          Stream.concat(
              Stream.of(request.getVariablesBytes()),
              result.getActivateElementsList().stream().map(each -> each.getVariablesBytes())));
    }
    return new JobResult(
        result.getDenied(),
        result.getDeniedReason(),
        corrections(result.getCorrections()),
        result.getActivateElementsList().stream()
            .map(
                each ->
                    new Activity(each.getElementId(), Requests.variables(each.getVariablesBytes())))
            .toList(),
        result.getIsCompletionConditionFulfilled(),
        result.getIsCancelRemainingInstances());
  }

  /// What is not given stays as it is.
  private static JsonObject corrections(JobResultCorrections given) {
    var corrections = new JsonObject.Builder();
    if (given.hasAssignee()) corrections.append("assignee", Json.quote(given.getAssignee()));
    if (given.hasCandidateGroups())
      corrections.append(
          "candidateGroups", JsonArray.ofTexts(given.getCandidateGroups().getValuesList()));
    if (given.hasCandidateUsers())
      corrections.append(
          "candidateUsers", JsonArray.ofTexts(given.getCandidateUsers().getValuesList()));
    if (given.hasDueDate()) corrections.append("dueDate", Json.quote(given.getDueDate()));
    if (given.hasFollowUpDate())
      corrections.append("followUpDate", Json.quote(given.getFollowUpDate()));
    if (given.hasPriority())
      corrections.append("priority", Integer.toString(given.getPriority()).getBytes(UTF_8));
    return corrections.build();
  }
}
