package io.skep.domain.engine.operation.batch;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.operation.batch.VariableUpdates.Accepted;
import io.skep.domain.engine.process.element.ElementEvent.CauseQueued;
import io.skep.domain.engine.process.element.ElementEvent.FollowUpsLeft;
import io.skep.domain.engine.process.element.ElementEvent.StepsQueued;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.lifecycle.InputMappings;
import io.skep.domain.engine.process.element.task.JobTask;
import io.skep.domain.engine.process.incident.IncidentEvent.IncidentCreated;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobEvent.JobCreated;
import io.skep.domain.engine.process.variable.MappedSources;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.ValueType;
import io.skep.domain.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Sets the variable of a [VariableUpdate] for one incident, retries it, and judges the result. A
/// batch item and its dry run both do this. The engine takes everything back after a failure, and
/// always after a dry run.
///
/// @param commands runs a command with its follow-ups, and returns its answer
/// @param events those of these commands so far
public record RepairRun(
    VariableUpdate update,
    long incidentKey,
    Function<Command, @Nullable Answer> commands,
    Supplier<List<Event>> events,
    Turn turn) {

  /// What has come of it.
  ///
  /// @param failure empty after a success. It quotes no value, like a [VariableUpdates.Refused]
  /// @param remarks the details of a failure, or warnings. Only a dry run shows them
  /// @param jobKey of the next job that a worker gets because of the retry; 0 if there is none
  public record Result(String failure, List<String> remarks, long jobKey) {
    static Result failed(String reason) {
      return new Result(reason, List.of(), 0);
    }
  }

  /// Runs the commands of an accepted update.
  public Result of(Accepted accepted) {
    IncidentCreated incident = turn.state().incidents().get(incidentKey).created();
    Command change = accepted.change();
    if (change != null && commands.apply(change) instanceof Rejection rejection)
      return Result.failed(rejection.message());
    if (turn.state().incidents().get(incidentKey) == null)
      return new Result("", List.of("The new value triggers an event that ends the incident."), 0);
    List<KeptCopy> copies = KeptCopy.allOf(elementOf(incident), accepted, turn);
    if (!update.retries()) return new Result("", warnings(copies, incident, accepted), 0);
    for (Command each : Batches.resolve(incidentKey, accepted.withCurrentInputs(), turn.state()))
      if (commands.apply(each) instanceof Rejection rejection)
        return rejected(rejection, elementOf(incident), accepted);
    return retried(incident, copies, accepted);
  }

  private ElementInstance elementOf(IncidentCreated incident) {
    return turn.state().elements().get(incident.elementInstanceKey());
  }

  /// The rejection of a mapping refers to an explanation, which does not have the new value.
  private Result rejected(Rejection rejection, ElementInstance self, Accepted accepted) {
    if (accepted.withCurrentInputs()
        && InputMappings.preview(self, turn) instanceof Evaluation.Failure failure)
      return failed(
          "Expected the input mappings of element '%s' to work with the new value, but they fail"
              .formatted(self.element().id()),
          failure.message());
    return Result.failed(rejection.message());
  }

  private Result retried(IncidentCreated incident, List<KeptCopy> copies, Accepted accepted) {
    for (IncidentCreated again : raised(incident))
      if (again.elementInstanceKey() == incident.elementInstanceKey())
        return failed(
            "Expected the retry to succeed, but the element '%s' gets an incident again. To correct several variables, set all but the last without a retry"
                .formatted(again.place().element().id()),
            again.message());
    Job job = nextJob(incident);
    boolean isOwn =
        job != null && job.origin().elementInstanceKey() == incident.elementInstanceKey();
    if (isOwn && !copies.isEmpty()) {
      KeptCopy first = copies.getFirst();
      return Result.failed(
          "Expected the worker to receive the new value, but %s: set '%s' instead, or set '%s' without a retry"
              .formatted(first.describe(), first.copy(), first.source()));
    }
    if (keepsJobType(incident, accepted))
      return Result.failed(
          "Expected the job to reach the worker for the new value, but it keeps the type that it got from '%s': set the variable without a retry, and restart the element '%s' with a modification"
              .formatted(accepted.path(), incident.place().element().id()));
    return new Result("", warnings(copies, incident, accepted), job == null ? 0 : job.key());
  }

  /// Whether the incident's job would get another type from the updated variable if it were new.
  private boolean keepsJobType(IncidentCreated incident, Accepted accepted) {
    Job job =
        incident.type() == IncidentType.JOB_NO_RETRIES
            ? turn.state().jobs().get(incident.jobKey())
            : null;
    if (job == null || !(incident.place().element() instanceof JobTask task)) return false;
    ElementInstance self = elementOf(incident);
    List<String> read = MappedSources.including(task.jobType().variables(), self, turn.state());
    return read.contains(accepted.path().variable())
        && turn.evaluator().evaluateWithoutEffect(task.jobType(), self, List.of())
            instanceof Evaluation.Value type
        && type.type() == ValueType.STRING
        && !Json.unquote(type.json()).equals(job.type());
  }

  /// @param detail may quote any variable
  private Result failed(String reason, String detail) {
    return new Result(reason, update.masked().isEmpty() ? List.of(detail) : List.of(), 0);
  }

  /// Only in the incident's own process instance, because the sender may not read others.
  private List<IncidentCreated> raised(IncidentCreated incident) {
    var raised = new ArrayList<IncidentCreated>();
    for (Event event : events.get())
      if (event instanceof IncidentCreated created
          && created.place().processInstanceKey() == incident.place().processInstanceKey()
          && turn.state().incidents().get(created.key()) != null) raised.add(created);
    return raised;
  }

  private @Nullable Job nextJob(IncidentCreated incident) {
    if (incident.jobKey() != 0) return turn.state().jobs().get(incident.jobKey());
    for (Event event : events.get()) {
      Job job = event instanceof JobCreated ? turn.state().jobs().get(event.key()) : null;
      if (job != null
          && job.origin().place().processInstanceKey() == incident.place().processInstanceKey())
        return job;
    }
    return null;
  }

  private List<String> warnings(
      List<KeptCopy> copies, IncidentCreated incident, Accepted accepted) {
    var warnings = new ArrayList<String>();
    for (KeptCopy each : copies) warnings.add("Afterward, %s.".formatted(each.describe()));
    if (keepsJobType(incident, accepted))
      warnings.add("Afterward, the job keeps the type that it got from the former value.");
    for (IncidentCreated each : raised(incident))
      warnings.add(
          "Afterward, the element '%s' gets an incident.".formatted(each.place().element().id()));
    if (events.get().stream()
        .anyMatch(
            e ->
                e instanceof StepsQueued || e instanceof CauseQueued || e instanceof FollowUpsLeft))
      warnings.add("Further steps follow later, and were not tried.");
    return warnings;
  }
}
