package io.skep.domain.protocol;

import io.skep.domain.encoding.SealedForm;
import io.skep.domain.engine.Answer;

/// The response to a [PartitionRequest]: an [Answer] of the engine, or a [QueryResult]. Any request
/// may get a rejection, and one without a result gets `Done`.
public sealed interface PartitionResponse permits Answer, QueryResult {

  /// The binary encoding between members. An answer is encoded as by [Answer#FORM].
  SealedForm<PartitionResponse> FORM = new SealedForm<>(PartitionResponse.class, "Answer");
}
