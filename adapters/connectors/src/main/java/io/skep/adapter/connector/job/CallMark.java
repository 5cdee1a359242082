package io.skep.adapter.connector.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Cluster;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.variable.Expectation;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.port.out.Reply;
import java.util.List;

/// Records in the log that the call of a task with [#HEADER] has begun, so that a later activation
/// of its job does not repeat it. For the job's thread.
///
/// The mark is the task's local variable `{number, isOpen}`. A compare-and-set opens it before the
/// request, so only one of two activations that have read the same value sends. The command that
/// fails the job closes it, and any other outcome ends its scope.
final class CallMark {
  static final String HEADER = "skep.atMostOnce";
  static final String VARIABLE = "skepCall";

  /// The error code for a call that an earlier activation has left open.
  static final String OUTCOME_UNKNOWN = "OUTCOME_UNKNOWN";

  private static final String NOT_RECORDED = "Expected to record the start of the call, but: ";

  private final ActivatedJob job;
  private final Cluster cluster;

  /// Whether this activation has opened the mark or reports it, and so may close it.
  private boolean isOwn;

  private long number;

  /// The value that the job has brought; empty if there is none.
  private String expected = "";

  /// The mark cannot be written just now, and nothing was sent.
  static final class UnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnavailableException(String reason) {
      super(NOT_RECORDED + reason, null, false, false);
    }
  }

  CallMark(ActivatedJob job, Cluster cluster) {
    this.job = job;
    this.cluster = cluster;
  }

  /// Reads the job's mark. To be called before [#open].
  ///
  /// @throws ConnectorException with [#OUTCOME_UNKNOWN] if an earlier activation has left it open
  void check(CallProgress progress) {
    JsonNode found = Trees.of(job.variables()).path(VARIABLE);
    if (!found.path("number").isIntegralNumber()) return;
    number = found.path("number").asLong();
    expected = found.toString();
    if (!found.path("isOpen").asBoolean()) return;
    isOwn = true;
    progress.interrupted();
    throw new ConnectorException(
        OUTCOME_UNKNOWN,
        "A gateway began the call and did not report a result, for example because it crashed."
            + " Check the other system, and then retry the job or skip the task");
  }

  /// Waits until the mark is committed, unless this activation has opened it before.
  ///
  /// @throws UnavailableException if the partition does not confirm it
  /// @throws InputException if the instance has no room for it, or another activation has changed
  ///   it
  void open() {
    if (isOwn) return;
    ObjectNode variables = Trees.object().set(VARIABLE, value(number + 1, true));
    var unchanged = new Expectation(List.of(new Expectation.Value(VARIABLE, expected)), null);
    var command =
        new SetVariables(job.elementInstanceKey(), Trees.variables(variables), true, unchanged);
    Reply reply = Cluster.await(cluster.sendUnnamed(command, 0));
    if (reply instanceof Reply.Answered(Rejection rejection))
      throw new InputException(NOT_RECORDED + rejection.message());
    if (reply instanceof Reply.Refused refused) throw new UnavailableException(refused.message());
    number++;
    isOwn = true;
  }

  /// The failure with the variable that closes the mark, if this activation may close it.
  FailJob closedBy(FailJob failure) {
    if (!isOwn) return failure;
    ObjectNode variables = Trees.of(failure.variables()).set(VARIABLE, value(number, false));
    return new FailJob(
        failure.jobKey(),
        failure.retries(),
        failure.backoffMs(),
        failure.errorMessage(),
        Trees.variables(variables));
  }

  private static ObjectNode value(long number, boolean isOpen) {
    return Trees.object().put("number", number).put("isOpen", isOpen);
  }
}
