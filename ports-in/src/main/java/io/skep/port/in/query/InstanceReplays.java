package io.skep.port.in.query;

import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Runs ended process instances in the default versions and in changed models, in memory, and
/// compares the two runs. A replay changes nothing.
public interface InstanceReplays {
  /// The largest [Request#limit].
  int MAX_PAGE = 1_000;

  /// The number of examples in a group.
  int MAX_EXAMPLES = 5;

  /// The most entries of [Request#accepted], and the most characters of each.
  int MAX_ACCEPTED = 1_000;

  /// The most entries of [Request#answers].
  int MAX_ANSWERS = 1_000;

  /// Replays one page of instances, the latest end first. A page ends early after a few seconds.
  ///
  /// Fails with a [QueryRejectedException] if a deployment would refuse the files, if the cursor, a
  /// worker or a mock is malformed or matches nothing, and with a [ReadingException] if too many
  /// replays are waiting.
  CompletionStage<Result> replay(TenantScope scope, Request request);

  /// Asks for one page of a replay.
  ///
  /// @param files the changed BPMN, DMN and form files
  /// @param workers as in a scenario file; they respond where the history has no input
  /// @param mocks as in a scenario file, for processes and decisions that an instance did not use
  /// @param answers apply where neither the history nor a worker has an input. One that matches
  ///   nothing is ignored
  /// @param processId the process of the instances; `null` for the only process in the files
  /// @param version only instances of this version; 0 for all
  /// @param tenantId only instances of this tenant; `null` for all of the caller's tenants
  /// @param endedFromMs epoch milliseconds, inclusive
  /// @param endedBeforeMs epoch milliseconds, exclusive
  /// @param instanceKeys only these instances; empty for all
  /// @param accepted IDs of intended differences and of new models; `*` stands for any text
  /// @param limit 1 to [#MAX_PAGE]
  /// @param after the [Result#endCursor] of the previous page; `null` for the first page
  record Request(
      List<Resource> files,
      JsonObject workers,
      JsonObject mocks,
      List<Answer> answers,
      @Nullable String processId,
      int version,
      @Nullable String tenantId,
      long endedFromMs,
      long endedBeforeMs,
      List<Long> instanceKeys,
      List<String> accepted,
      int limit,
      @Nullable String after) {}

  /// One page of a replay.
  ///
  /// @param groups each instance once, by its first difference
  /// @param differences each distinct difference, with all instances that have it
  /// @param unusedModels those that no instance of this page has used
  /// @param unusedAcceptances the entries of [Request#accepted] that match nothing on this page
  /// @param endCursor `null` if this is the last page
  record Result(
      String processId,
      List<Group> groups,
      List<DistinctDifference> differences,
      List<Change> changes,
      List<UnrecordedInput> unrecordedInputs,
      List<UnusedModel> unusedModels,
      List<String> unusedAcceptances,
      @Nullable String endCursor) {}

  /// What an element waits for.
  ///
  /// @param elementId behind an event-based gateway, that of the event
  record Awaited(String processId, String elementId, InputKind kind) {}

  /// The kinds of inputs that an [Answer] can give.
  enum InputKind {
    JOB,
    LISTENER,
    USER_TASK,
    MESSAGE,
    SIGNAL
  }

  /// An input for all instances whose history lacks it.
  ///
  /// @param errorCode of the BPMN error that a job throws; `null` if it completes
  record Answer(Awaited input, JsonObject variables, @Nullable String errorCode) {}

  /// An input that runs have needed, and that the history lacks.
  ///
  /// @param name of the element as in descriptions; its ID if it has none
  /// @param count the instances that needed it
  record UnrecordedInput(Awaited input, String name, AnswerSource source, int count) {}

  /// Where an [UnrecordedInput] came from.
  enum AnswerSource {
    /// The run has stopped there.
    NONE,
    /// The default versions wait for it too, so both runs got it without variables.
    ASSUMED,
    /// One of [Request#answers].
    ANSWER,
    /// One of [Request#workers].
    WORKER
  }

  /// A difference, wherever it comes among those of an instance.
  ///
  /// @param id such as `order/pay/variable/amount`. It does not depend on instances or values
  record DistinctDifference(String id, boolean isAccepted, Group group) {}

  /// A part in which the files differ from the default versions.
  ///
  /// @param modelId of the process, decision or form
  /// @param id of the element, flow or rule; `modelId` for the other kinds
  /// @param name its label; empty if it has none
  /// @param count the instances that reached it; 0 if it was not tested
  record Change(PartKind kind, ChangeType type, String modelId, String id, String name, int count) {
    public Change withCount(int reached) {
      return new Change(kind, type, modelId, id, name, reached);
    }
  }

  /// What a [Change] concerns.
  enum PartKind {
    PROCESS,
    ELEMENT,
    FLOW,
    DECISION,
    RULE,
    FORM
  }

  /// How the files differ from the default version.
  enum ChangeType {
    ADDED,
    CHANGED,
    REMOVED
  }

  /// Instances with the same [Difference].
  ///
  /// @param examples the first [#MAX_EXAMPLES] instances
  /// @param paths of the first example
  record Group(Difference difference, int count, List<Example> examples, Paths paths) {}

  /// One instance of a group.
  ///
  /// @param detail what applies to this instance only, such as values or an incident's message
  record Example(long processInstanceKey, @Nullable String detail) {}

  /// The IDs of the elements and flows that an instance passed in the process of a [Difference].
  ///
  /// @param processDefinitionKey the default version of that process; 0 if there is none
  /// @param recorded in that version
  /// @param replayed in the files
  record Paths(long processDefinitionKey, List<String> recorded, List<String> replayed) {}

  /// A point at which the run in the files differs from the run in the default versions.
  ///
  /// @param description one or two sentences; equal differences have equal descriptions
  /// @param processId the process that has the elements, which may be a called one
  /// @param elementId where the paths part, or where a value is set; `null` if nothing differs
  /// @param recordedNextId the element that followed only in the default version
  /// @param replayedNextId the element that followed only in the files
  /// @param stoppedAtId the element of `processId` that has the incident or lacks the input
  /// @param unusedModels empty unless the obstacle is [Obstacle#UNUSED_FILE]
  record Difference(
      Outcome outcome,
      @Nullable Obstacle obstacle,
      String description,
      String processId,
      @Nullable String elementId,
      @Nullable String recordedNextId,
      @Nullable String replayedNextId,
      @Nullable String stoppedAtId,
      @Nullable String variableName,
      List<UnusedModel> unusedModels) {}

  /// A process, decision or form of the files that replaces nothing, and that is not used.
  ///
  /// @param similarId of a deployed model that the files lack, if `id` looks like a typo of it
  /// @param isAccepted whether [Request#accepted] matches `ID/new`
  record UnusedModel(String fileName, String id, @Nullable String similarId, boolean isAccepted) {}

  /// What the changed models would have done. If several apply, the first one counts.
  enum Outcome {
    NEW_INCIDENT,
    MISSING_INPUT,
    DIFFERENT_PATH,
    DIFFERENT_RESULT,
    NOT_REPLAYABLE,
    SAME
  }

  /// Why an instance is [Outcome#NOT_REPLAYABLE].
  enum Obstacle {
    MASKED,
    MODIFIED,
    MIGRATED,
    IMPORTED,
    NO_START_EVENT,
    INCOMPLETE_HISTORY,
    MODEL_UNAVAILABLE,
    TOO_LARGE,
    NOT_REPRODUCED,
    /// With [Outcome#SAME]: the instance uses none of the changed processes and decisions.
    CHANGE_NOT_REACHED,
    /// With [Outcome#SAME]: a model in the files replaces nothing, and the instance has not called
    /// it.
    UNUSED_FILE,
    /// With [Outcome#SAME]: the default versions and the files stop at the same place, before the
    /// end of the instance.
    PARTLY_COMPARED
  }
}
