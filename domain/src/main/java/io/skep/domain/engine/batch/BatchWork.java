package io.skep.domain.engine.batch;

import io.skep.domain.engine.instance.ModificationCommand.Mapping;
import io.skep.domain.engine.instance.ModificationCommand.Move;
import java.util.List;

/// What is to be done to all items alike. Changes by the rule of
/// [io.skep.domain.engine.store.RecordForm].
///
/// @param targetDefinitionKey for migrations, else 0
/// @param mappings for migrations
/// @param moves for modifications
public record BatchWork(
    BatchType type, long targetDefinitionKey, List<Mapping> mappings, List<Move> moves) {

  /// Work that needs no more than its type.
  public static BatchWork of(BatchType type) {
    return new BatchWork(type, 0, List.of(), List.of());
  }
}
