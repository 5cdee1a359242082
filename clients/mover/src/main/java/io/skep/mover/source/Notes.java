package io.skep.mover.source;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// What a user should know of how one instance was read. Its elements, variables, jobs and the like
/// are counted from the instance itself, and need no note.
public final class Notes {
  public enum Kind {
    /// Reported by the source, and worth mentioning.
    READ,
    /// Derived, because the source does not report it.
    WORKED_OUT,
    /// Present or possibly present at the source, but missing in the target.
    LOST
  }

  /// One line of the dry run.
  ///
  /// @param elementId in the model; empty if the note is about the whole instance
  /// @param text a sentence without its full stop
  public record Note(Kind kind, String elementId, String text) {}

  private final List<Note> all = new ArrayList<>();
  private final Set<String> assumedFlows = new HashSet<>();

  public Notes read(String elementId, String text) {
    return add(new Note(Kind.READ, elementId, text));
  }

  public Notes workedOut(String elementId, String text) {
    return add(new Note(Kind.WORKED_OUT, elementId, text));
  }

  /// The number of tokens that wait on a flow to a join is a guess.
  ///
  /// @param sourceId the element that the flow leaves
  public Notes assumedTaken(String sourceId, String flowId) {
    assumedFlows.add(flowId);
    return workedOut(
        sourceId,
        "Flow '%s' is assumed to be taken each time. The source reports only that it was taken at least once"
            .formatted(flowId));
  }

  /// The flows of [#assumedTaken].
  public Set<String> assumedFlows() {
    return Set.copyOf(assumedFlows);
  }

  public Notes lost(String elementId, String text) {
    return add(new Note(Kind.LOST, elementId, text));
  }

  public Notes add(Note note) {
    all.add(note);
    return this;
  }

  /// In the order in which they were made, without repeats.
  public List<Note> of(Kind kind) {
    return all.stream().filter(note -> note.kind() == kind).distinct().toList();
  }
}
