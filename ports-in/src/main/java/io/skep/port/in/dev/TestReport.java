package io.skep.port.in.dev;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The results of a folder's scenarios, and what they cover in one model file. The texts are those
/// of `skep test`.
///
/// @param summary such as `2 passed, 1 failed`
/// @param coverage of the file's processes of which an instance has run
public record TestReport(
    String summary, List<Outcome> scenarios, List<Coverage> coverage, List<String> warnings) {
  /// The result of a scenario.
  ///
  /// @param name `null` for a file that cannot run
  /// @param details why it has failed, in several lines; empty if it has passed
  /// @param visits how often it has reached the model file's elements and flows, by ID
  public record Outcome(
      String fileName, @Nullable String name, String details, Map<String, Integer> visits) {}

  /// What the scenarios reach of one process.
  ///
  /// @param summary such as `6 of 7 elements, 5 of 8 sequence flows`
  /// @param visits of all elements and flows, by ID; 0 for those that no scenario has reached
  public record Coverage(String processId, String summary, Map<String, Integer> visits) {}
}
