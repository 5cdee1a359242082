package io.skep.domain.engine.operation.modification;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;

/// Events that record the instructions of a modification or a migration. They change no state.
public sealed interface ModificationEvent extends Event {
  /// An instance was modified. Other events carry the resulting changes.
  ///
  /// @param instructions with moves and element IDs resolved to element instance keys
  record InstanceModified(long key, ModifyProcessInstance instructions)
      implements ModificationEvent {}

  /// An instance was migrated. Other events carry the resulting changes.
  record InstanceMigrated(long key, MigrateProcessInstance instructions)
      implements ModificationEvent {}
}
