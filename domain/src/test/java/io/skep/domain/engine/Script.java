package io.skep.domain.engine;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The schedule of external actions on the instances of a [ScriptedProfile], by the ids of
/// elements. Every cue waits for a state that the instance keeps until the cue is given, so nothing
/// races.
final class Script {
  /// Elements whose ids begin so wait until something terminates them.
  static final String STUCK = "stuck";

  /// Elements whose ids begin so may or may not run: they are no part of the outcome.
  static final String MAYBE = "maybe";

  private final Map<String, Cue> cues = new HashMap<>();

  /// An element instance is *still* when all that lives in it is stuck.
  sealed interface Cue {}

  /// The event occurs once, at any time. Work within its holder waits for that.
  record Soon() implements Cue {}

  /// The event occurs once its holder is still.
  record WhenStill() implements Cue {}

  /// The event occurs, or the job is completed, after another cue has been given in a scope.
  record After(String scopeId, String otherId) implements Cue {}

  /// The job ends once all else in a scope around it is still.
  record Last(String scopeId, boolean throwsError) implements Cue {}

  /// Once the activity is still, a modification terminates it.
  ///
  /// @param targetId where its token goes; empty for nowhere
  record Modified(String targetId) implements Cue {}

  /// The process instance is cancelled once it is still.
  record Cancelled() implements Cue {}

  /// The worker of an ad-hoc sub-process begins activities, and then says that all is done.
  ///
  /// @param replacement in between, once it is still, this activity takes the place of the others;
  ///   empty if none does
  record Chosen(List<String> activities, String replacement) implements Cue {}

  void cue(String elementId, Cue cue) {
    cues.put(elementId, cue);
  }

  /// `null` if the element has none.
  Cue of(String elementId) {
    return cues.get(elementId);
  }
}
