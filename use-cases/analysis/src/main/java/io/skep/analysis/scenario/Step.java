package io.skep.analysis.scenario;

import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Something that happens to the instances of a scenario.
public sealed interface Step {

  /// The line in the scenario's file, from 1; 0 if it has no file.
  int line();

  /// Starts an instance. The time of `start` has no effect.
  record Create(int line, Scenario.Start start) implements Step {}

  /// Until this step, the worker of this name takes no jobs.
  record StartWorker(int line, String name) implements Step {}

  /// Responds to a job or completes a user task.
  ///
  /// @param input variables that the job or task is expected to see
  /// @param formFields those that the task's form must have, as paths with dots
  record Work(int line, Target target, JsonObject input, Response response, List<String> formFields)
      implements Step {

    /// A step that expects nothing of a form.
    public Work(int line, Target target, JsonObject input, Response response) {
      this(line, target, input, response, List.of());
    }
  }

  /// Publishes a message. Without a time to live, a subscription must take it.
  ///
  /// @param correlationKey `null` for that of the oldest subscription to the message
  record Publish(
      int line,
      String name,
      @Nullable String correlationKey,
      JsonObject variables,
      @Nullable Long timeToLiveMs)
      implements Step {}

  /// Broadcasts a signal.
  record Broadcast(int line, String name, JsonObject variables) implements Step {}

  /// Lets time pass.
  record Wait(int line, long durationMs) implements Step {}

  /// Lets time pass until an instant, in epoch milliseconds.
  record WaitUntil(int line, long timeMs) implements Step {}

  /// Fires the timer of an event without moving the clock.
  record Fire(int line, Target event) implements Step {}

  /// Sets variables.
  ///
  /// @param scope the element that gets them; `null` for the tested instance
  /// @param isLocal if not, each goes to the nearest scope that has it, or else to the instance
  record SetVariables(int line, @Nullable Target scope, JsonObject variables, boolean isLocal)
      implements Step {}

  /// Resolves an incident. A job without retries gets one.
  record Retry(int line, Target element) implements Step {}

  /// Assigns a user task.
  record Assign(int line, Target task, String assignee) implements Step {}

  /// Activates activities in an ad-hoc sub-process.
  record Activate(int line, Target subProcess, List<Activity> activities, boolean cancelsRemaining)
      implements Step {}

  /// Cancels the tested instance.
  record Cancel(int line) implements Step {}

  /// Checks the state between two steps.
  record Expect(int line, List<Check> checks) implements Step {}
}
