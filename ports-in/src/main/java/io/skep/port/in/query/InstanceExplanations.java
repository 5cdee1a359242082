package io.skep.port.in.query;

import io.skep.domain.view.value.IncidentErrorType;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Explains what happened in a process instance. Everything is computed on request from the
/// history: no command is sent, and nothing is stored.
///
/// The returned stages fail like [Queries#one] for the instance, and with a [ReadingException]
/// while too many explanations are being computed.
public interface InstanceExplanations {
  /// Evaluates the expressions of elements again, with the variables as they were then.
  ///
  /// @param elementInstanceKey 0 for all elements that have an expression or an incident
  CompletionStage<Explanation> explain(
      TenantScope scope, long processInstanceKey, long elementInstanceKey);

  /// The steps of an instance in their order. Fails with a [QueryRejectedException] if the instance
  /// has too many.
  CompletionStage<List<Step>> steps(TenantScope scope, long processInstanceKey);

  /// Evaluates a FEEL expression in a scope, which may have ended. Fails with a
  /// [QueryRejectedException] if it has a syntax error, or if there is no such step or element.
  ///
  /// @param expression with or without the leading `=`
  /// @param elementInstanceKey 0 for the scope of the process instance
  /// @param step an index into [#steps]; negative for the end of the scope, or now if it is active
  CompletionStage<Evaluated> evaluate(
      TenantScope scope,
      long processInstanceKey,
      long elementInstanceKey,
      int step,
      String expression);

  /// The explained elements of an instance.
  ///
  /// @param elements in the order in which they started
  /// @param isTruncated whether elements were left out; those with an incident are left out last
  record Explanation(List<ExplainedElement> elements, boolean isTruncated) {}

  /// An element instance with its incidents and expressions.
  ///
  /// @param elementName its name. For an unnamed gateway or event a description such as `gateway
  ///   after 'Check'`, and otherwise the ID
  /// @param incidents the active ones
  /// @param notes why a result may differ from what the engine had, or why there is none
  /// @param inputs the mapped variables that a plain retry keeps; empty unless it is active. With
  ///   an incident, also those of enclosing scopes whose source has changed
  record ExplainedElement(
      long elementInstanceKey,
      String elementId,
      String elementName,
      List<Cause> incidents,
      List<Evaluated> expressions,
      List<String> notes,
      List<Input> inputs,
      boolean canRetryWithCurrentInputs) {}

  /// A variable that an input mapping sets.
  ///
  /// @param elementId of the element instance `scopeKey`, which has the mapping
  /// @param elementName as in [ExplainedElement]
  /// @param value JSON, abbreviated if long, or the mask; `null` if the variable does not exist
  /// @param currentValue what the mapping gives now; `null` if that is unknown
  /// @param changedSources the variables that it reads and that changed after it was set
  /// @param problem why the mapping fails now
  record Input(
      String name,
      long scopeKey,
      String elementId,
      String elementName,
      InputState state,
      @Nullable String value,
      @Nullable String currentValue,
      List<String> changedSources,
      @Nullable String problem) {}

  /// How the value of an [Input] relates to what its mapping gives now.
  enum InputState {
    CURRENT,
    SOURCE_CHANGED,
    /// The variable was set directly, or its mapping depends on time or chance.
    DIFFERENT,
    FAILED,
    /// A value is masked or unreadable, or the request has used up its budget.
    UNKNOWN
  }

  /// The cause of an incident.
  ///
  /// @param text one or two sentences, which begin with the variables at fault if those are known
  /// @param facts the expressions and values involved that the text does not name
  /// @param flowIds the sequence flows whose conditions have failed or are false
  /// @param coversMessage whether the incident's error message says nothing more
  record Cause(
      long incidentKey,
      IncidentErrorType errorType,
      String text,
      List<Fact> facts,
      List<String> flowIds,
      boolean coversMessage) {}

  /// A value with its label.
  record Fact(String name, String value) {}

  /// An expression with its result.
  ///
  /// @param label what the expression is for, such as `Job type`
  /// @param text as in the model: FEEL starts with `=`
  /// @param result JSON, abbreviated if long; `null` unless there is one that the caller may see
  /// @param problem why the evaluation failed, or why the engine cannot use the result
  /// @param notes the warnings of the evaluation, and why its result may differ from the engine's
  /// @param isOutdated whether the variable that it has set got another value later
  record Evaluated(
      String label,
      String text,
      Outcome outcome,
      @Nullable String result,
      @Nullable String problem,
      List<Read> reads,
      List<String> notes,
      boolean isOutdated) {

    /// Creates a result that is not outdated.
    public Evaluated(
        String label,
        String text,
        Outcome outcome,
        @Nullable String result,
        @Nullable String problem,
        List<Read> reads,
        List<String> notes) {
      this(label, text, outcome, result, problem, reads, notes, false);
    }
  }

  /// How an evaluation ended.
  enum Outcome {
    EVALUATED,
    FAILED,
    /// It reads or sets a variable that is masked for the caller.
    MASKED,
    /// The element has not reached it, or the request has used up its budget.
    NOT_EVALUATED
  }

  /// A variable or property that an expression has read.
  ///
  /// @param name such as `order.total`; if it is missing, up to the first part that does not exist
  /// @param value JSON, abbreviated if long; `null` unless it is [ReadState#FOUND]
  /// @param closestName a similar name that exists, if this one is missing
  record Read(String name, ReadState state, @Nullable String value, @Nullable String closestName) {}

  /// Whether a [Read] has a value.
  enum ReadState {
    FOUND,
    MISSING,
    MASKED,
    SECRET
  }

  /// Something that happened in an instance.
  ///
  /// @param timeMs epoch milliseconds; 0 if the history does not have it
  /// @param actor the user, client or worker, if known
  /// @param flowIds the sequence flows by which a started element may have been reached
  /// @param incidentKey the incident that this step raises; 0 for other kinds
  /// @param resolvedIncidentKeys the incidents that were open at the previous step, and are no
  ///   longer
  record Step(
      StepKind kind,
      long timeMs,
      long elementInstanceKey,
      String elementId,
      @Nullable String actor,
      List<String> flowIds,
      List<Change> changes,
      long incidentKey,
      List<Long> resolvedIncidentKeys) {}

  /// What a [Step] is.
  enum StepKind {
    STARTED,
    INCIDENT,
    COMPLETED,
    TERMINATED,
    /// Variables changed while no element started or ended.
    VARIABLES_SET
  }

  /// A new value of a variable.
  ///
  /// @param value JSON, abbreviated if long, or the mask
  /// @param isInferred whether its step is only the most likely one
  record Change(long variableKey, long scopeKey, String name, String value, boolean isInferred) {}
}
