package io.skep.domain.engine.process.incident;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.ReleaseBindings;
import io.skep.domain.engine.process.deployment.rollout.RolloutCounting;
import io.skep.domain.engine.process.element.ElementCommand.ResumeElement;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.lifecycle.InputMappings;
import io.skep.domain.engine.process.element.limits.MemoryLimit;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.incident.IncidentEvent.*;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobEvent.JobRetriesUpdated;
import io.skep.domain.engine.process.job.Jobs;
import io.skep.domain.engine.process.variable.MappedSources;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ValueType;
import java.util.List;

/// Element instances that cannot go on without help, and how they go on.
public final class Incidents {
  /// In a message, this comes before the warnings of an evaluation, each on its own line.
  public static final String WARNINGS = " The evaluation reported the following warnings:";

  private Incidents() {}

  public static void process(IncidentCommand command, Turn turn) {
    switch (command) {
      case ResolveIncident(long key, boolean withCurrentInputs) ->
          resolve(key, withCurrentInputs, turn);
    }
  }

  private static void resolve(long key, boolean withCurrentInputs, Turn turn) {
    Incident incident = turn.sender().visible(turn.state().incidents().get(key));
    if (incident == null) {
      turn.reject(
          Reason.NOT_FOUND,
          "Expected to resolve incident with key '%d', but no such incident was found"
              .formatted(key));
      return;
    }
    IncidentCreated created = incident.created();
    if (withCurrentInputs) {
      resolveWithCurrentInputs(created, turn);
      return;
    }
    if (created.jobKey() != 0) {
      Job job = turn.state().jobs().get(created.jobKey());
      if (created.type() == Jobs.noRetries(job.origin().kind()) && job.retries() <= 0) {
        turn.reject(
            Reason.NOT_FOUND,
            "Expected job '%d' of incident '%d' to have retries, but it has %d: update its retries first"
                .formatted(job.key(), key, job.retries()));
        return;
      }
    }
    end(key, turn);
    chooseAgain(created, turn);
    if (created.jobKey() == 0) turn.then(new ResumeElement(created.elementInstanceKey()));
    turn.answer(new Answer.Done(key));
  }

  private static void resolveWithCurrentInputs(IncidentCreated incident, Turn turn) {
    ElementInstance self = turn.state().elements().get(incident.elementInstanceKey());
    boolean hasInputs = InputMappings.applyTo(self);
    if (hasInputs && !InputMappings.repeat(self, turn)) return;
    Job job = turn.state().jobs().get(incident.jobKey());
    if (job != null && job.retries() <= 0) turn.append(new JobRetriesUpdated(job.origin(), 1));
    end(incident.key(), turn);
    chooseAgain(incident, turn);
    if (job == null && hasInputs) Elements.resumeAfterInputs(self.key(), turn);
    else if (job == null) turn.then(new ResumeElement(self.key()));
    turn.answer(new Answer.Done(incident.key()));
  }

  private static void chooseAgain(IncidentCreated incident, Turn turn) {
    switch (incident.type()) {
      case DECISION_EVALUATION_ERROR, CALLED_DECISION_ERROR, CALLED_ELEMENT_ERROR ->
          ReleaseBindings.retry(turn.state().elements().get(incident.elementInstanceKey()), turn);
      default -> {}
    }
  }

  /// Stops an element instance where it is.
  public static void raise(ElementInstance self, IncidentType type, String message, Turn turn) {
    var created = new IncidentCreated(turn.nextKey(), type, message, self.key(), 0, self.place());
    raise(
        type.isOfExpression()
            ? created.quoting(turn.evaluator().lastVariables(self, turn.state()))
            : created,
        turn);
  }

  /// Stops an element instance with a message that quotes the results of expressions, such as the
  /// ID of a process that is not deployed.
  public static void raiseQuoting(
      ElementInstance self, IncidentType type, String message, List<Expression> quoted, Turn turn) {
    List<String> read = quoted.stream().flatMap(each -> each.variables().stream()).toList();
    var created = new IncidentCreated(turn.nextKey(), type, message, self.key(), 0, self.place());
    raise(created.quoting(MappedSources.including(read, self, turn.state())), turn);
  }

  private static void raise(IncidentCreated created, Turn turn) {
    turn.append(created);
    RolloutCounting.incidentRaised(created.place(), turn);
  }

  /// Stops a gateway none of whose flows can be taken.
  public static void raiseNoFlow(ElementInstance self, Turn turn) {
    String message =
        turn.replays(Replayed.OWN_INCIDENT_TEXTS)
            ? "Expected at least one condition to be true, or a default flow, but there is none"
            : "Expected at least one condition to evaluate to true, or to have a default flow";
    raise(self, IncidentType.CONDITION_ERROR, message, turn);
  }

  /// Stops a job where it is.
  public static void raise(Job job, IncidentType type, String message, Turn turn) {
    long elementInstanceKey = job.origin().elementInstanceKey();
    turn.append(
        new IncidentCreated(
            turn.nextKey(), type, message, elementInstanceKey, job.key(), job.origin().place()));
    RolloutCounting.incidentRaised(job.origin().place(), turn);
  }

  /// The incident is over, because it was resolved or because what it stopped has ended.
  public static void end(long key, Turn turn) {
    IncidentCreated of = turn.state().incidents().get(key).created();
    turn.append(
        new IncidentResolved(
            key, of.type(), of.message(), of.elementInstanceKey(), of.jobKey(), of.place()));
    MemoryLimit.release(turn.state().elements().get(of.elementInstanceKey()), key, turn);
  }

  /// Says why an expression did not give what was wanted.
  public static String describe(Expression expression, Evaluation evaluation, ValueType expected) {
    return describe(
        evaluation,
        "Expected result of the expression '%s' to be '%s', but was '%s'."
            .formatted(expression.text(), expected, type(evaluation)));
  }

  /// As above, where several types will do.
  public static String describe(
      Expression expression, Evaluation evaluation, List<ValueType> expected) {
    if (expected.size() == 1) return describe(expression, evaluation, expected.getFirst());
    return describe(
        evaluation,
        "Expected result of the expression '%s' to be one of '%s', but was '%s'."
            .formatted(expression.text(), expected, type(evaluation)));
  }

  /// @param problem with the value; if there is none, the failure says what is wrong
  public static String describe(Evaluation evaluation, String problem) {
    var text =
        new StringBuilder(
            evaluation instanceof Evaluation.Failure failure ? failure.message() : problem);
    List<String> warnings = evaluation.warnings();
    if (!warnings.isEmpty()) {
      text.append(WARNINGS);
      warnings.forEach(warning -> text.append('\n').append(warning));
    }
    return text.toString();
  }

  /// Of the value, `null` if there is none.
  public static ValueType type(Evaluation evaluation) {
    return evaluation instanceof Evaluation.Value value ? value.type() : null;
  }
}
