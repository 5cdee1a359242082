package io.skep.simulation;

import io.skep.domain.access.Grants;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.permission.Permissions;
import java.util.List;
import java.util.stream.Stream;

/// The permissions of workers. They are on all processes that there are, by their ids: so jobs and
/// their ends take the ways of limited callers, and all work gets done nevertheless.
final class Limits {
  private static final Grants FEW = grants(0);
  private static final Grants MANY = grants(Permissions.MOST_IDS);

  private Limits() {}

  /// Takes nothing of the run's randomness.
  static Grants of(long number) {
    return switch (Math.floorMod(number, 4)) {
      case 0 -> FEW;
      case 1 -> MANY;
      default -> Grants.ALL;
    };
  }

  private static Grants grants(int furtherIds) {
    var grants = new Grants.Builder();
    Stream.of(Models.ids(), Models.DRAWN, List.of(Models.FROM_BPMN))
        .flatMap(List::stream)
        .forEach(id -> grants.on(CommandPermits.UPDATE_INSTANCE, id));
    for (int i = 0; i < furtherIds; i++) grants.on(CommandPermits.UPDATE_INSTANCE, "unknown" + i);
    return grants.build("worker", List.of());
  }
}
