package io.skep.domain.expression;

import io.skep.domain.engine.deployment.ResourceKind;
import io.skep.domain.engine.element.ProcessModel;
import java.util.List;

/// Turns a deployed file into models that the engine can run, or says what else it is. A pure
/// function: the same bytes give the same.
@FunctionalInterface
public interface ProcessReader {

  /// @param resourceName the file's name, whose ending tells the language
  Reading read(String resourceName, byte[] content);

  /// Reads a value as it may stand in a model.
  ///
  /// @param text an expression if it begins with `=`, else a text
  /// @throws IllegalArgumentException if it cannot be evaluated; the message says why
  default Expression readExpression(String text) {
    return StaticText.string(text);
  }

  /// What came of it.
  sealed interface Reading {}

  /// @param processes the executable processes of the file in document order, one at least
  /// @param objection why the file is not deployed any more, text as in [Unreadable]; empty for
  ///   nearly all. What was deployed from it before goes on
  /// @param isLater whether logic version 1 refuses the file
  record Readable(List<ProcessModel> processes, String objection, boolean isLater)
      implements Reading {
    public Readable(List<ProcessModel> processes) {
      this(processes, "", false);
    }
  }

  record Decisions(DecisionModel model) implements Reading {}

  /// A file that the engine keeps without running it.
  ///
  /// @param versionTag empty if it has none
  record Document(ResourceKind kind, String id, String versionTag) implements Reading {}

  /// @param problems text for the person who deployed it: each problem with the id of its element
  record Unreadable(String problems) implements Reading {}
}
