package io.skep.port.in.draft;

import io.skep.domain.engine.process.decision.DecisionResult;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.InstanceExplanations.Cause;
import io.skep.port.in.query.InstanceScenarios.ScenarioFile;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Runs models that are not deployed, in memory. Nothing is kept between two calls.
public interface DraftRuns {
  /// What a step does.
  enum Action {
    /// Completes a job or a user task.
    COMPLETE,
    /// Fails a job without retries.
    FAIL,
    /// Throws a BPMN error from a job. The argument is its code.
    THROW,
    /// Publishes a message. The argument is its correlation key, if it is not that of the oldest
    /// subscription.
    PUBLISH,
    BROADCAST,
    /// Fires a timer without moving the clock.
    FIRE,
    /// Sets variables of the instance, or those that the target sees.
    SET,
    /// Resolves an incident.
    RETRY,
    /// Activates an activity of an ad-hoc sub-process. The argument is its ID.
    ACTIVATE,
    /// Like [#ACTIVATE], as the result of the sub-process's job.
    CHOOSE,
    /// Completes the job of an ad-hoc sub-process, and ends the sub-process.
    FINISH
  }

  /// One input of a run.
  ///
  /// @param target an element as a scenario names it, or the name of a message or signal; empty to
  ///   set variables of the instance
  /// @param index among the targets of this name, oldest first, from 1
  /// @param argument see [Action]; `null` for none
  /// @param formFields for [Action#COMPLETE]: the fields that the task's form must still have, as
  ///   paths with dots
  record Step(
      Action action,
      String target,
      int index,
      @Nullable String argument,
      JsonObject variables,
      List<String> formFields) {

    /// A step that expects nothing of a form.
    public Step(
        Action action, String target, int index, @Nullable String argument, JsonObject variables) {
      this(action, target, index, argument, variables, List.of());
    }
  }

  /// How an instance starts, and what happens to it.
  ///
  /// @param startEventId empty for the none start event, or else the only start event
  /// @param formFields those that the start form must still have, as paths with dots
  /// @param timeMs of the virtual clock, epoch milliseconds
  /// @param scenarioName of the scenario to write; `null` for none
  record Script(
      String processId,
      String startEventId,
      JsonObject variables,
      List<String> formFields,
      long timeMs,
      List<Step> steps,
      @Nullable String scenarioName) {}

  /// What can wait for a step.
  enum Kind {
    INCIDENT,
    USER_TASK,
    JOB,
    AD_HOC_SUB_PROCESS,
    MESSAGE,
    SIGNAL,
    TIMER
  }

  /// Something that waits, with the steps that it accepts.
  ///
  /// @param elementName its ID if it has no name
  /// @param detail an incident's message, a job's type, the name of a message or signal, or a
  ///   timer's due date in ISO 8601; empty for other kinds
  /// @param formId of a user task's linked form; otherwise empty
  /// @param variables those that a job, a user task or the element of an incident sees
  /// @param cause of an incident; `null` for other kinds
  record Wait(
      Kind kind,
      String processId,
      String elementId,
      String elementName,
      String detail,
      String formId,
      JsonObject variables,
      List<Step> steps,
      @Nullable Cause cause) {}

  /// A problem that did not stop an evaluation, such as a missing variable that was taken for null.
  ///
  /// @param subject the name of the element or decision
  /// @param expression empty for input and output mappings
  record EvaluationWarning(String subject, String expression, String message) {}

  /// The result of a decision.
  ///
  /// @param warnings the first 20 different ones
  record Evaluation(DecisionResult result, List<EvaluationWarning> warnings) {}

  /// An element or sequence flow that the run has reached.
  ///
  /// @param visits how often it was entered or taken
  /// @param active its element instances that have not ended
  /// @param incidents unresolved ones
  record Reached(String processId, String id, int visits, int active, int incidents) {}

  /// A step that could not be taken.
  ///
  /// @param index in the script, from 0
  record Misfit(int index, String message) {}

  /// The states of the started instance.
  enum State {
    ACTIVE,
    COMPLETED,
    TERMINATED
  }

  /// The situation after the last step, or before the step that does not fit.
  ///
  /// @param waiting at most 100, and at most 10 for one element
  /// @param waitingCount including those that are not listed
  /// @param scenario `null` if the script has no name for it, or if there is a misfit
  /// @param warnings about files and cluster variables that were left out
  /// @param evaluationWarnings the first 20 different ones that no incident explains
  record Result(
      State state,
      JsonObject variables,
      List<Reached> reached,
      List<Wait> waiting,
      int waitingCount,
      @Nullable Misfit misfit,
      @Nullable ScenarioFile scenario,
      List<String> warnings,
      List<EvaluationWarning> evaluationWarnings) {}

  /// Runs a script as `skep test` would run its scenario.
  ///
  /// Fails with a [io.skep.domain.search.QueryRejectedException] if the first file cannot be
  /// deployed, the instance cannot start, or the run needs too many events, too much time or too
  /// much memory.
  ///
  /// @param files the draft, and then the files that it may refer to
  CompletionStage<Result> run(TenantScope scope, DraftFiles files, Script script);

  /// Evaluates a decision. Takes its files and fails as [#run] does.
  ///
  /// @param timeMs of the virtual clock, epoch milliseconds
  CompletionStage<Evaluation> evaluate(
      TenantScope scope, DraftFiles files, String decisionId, JsonObject variables, long timeMs);
}
