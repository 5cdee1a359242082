package io.skep.port.in.query;

import io.skep.domain.view.Entity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a change by a filter would select now.
///
/// @param count the number that an [ExpectedCount] is compared with
/// @param matches the first [#MAX_MATCHES] of them
public record Preview(int count, List<Match> matches) {
  /// How many matches a dry run lists.
  public static final int MAX_MATCHES = 1_000;

  /// One selected item.
  ///
  /// @param processInstanceKey `null` if it belongs to no instance
  /// @param processDefinitionId `null` if the item does not name one, or the caller may not read it
  /// @param reasons the fields and variables that matched, never with their values
  public record Match(
      Entity entity,
      String key,
      @Nullable Long processInstanceKey,
      @Nullable String processDefinitionId,
      List<String> reasons) {}
}
