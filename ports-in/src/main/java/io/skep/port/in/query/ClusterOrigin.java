package io.skep.port.in.query;

import io.skep.domain.engine.process.deployment.UpgradeOrigin;
import java.util.concurrent.CompletionStage;

/// Reads the rules of the versions that have stored none. Needs no permission and no history. The
/// versions that [Queries] finds already have their effective rules.
public interface ClusterOrigin {
  /// Returns the origin as of a few seconds ago at most.
  ///
  /// Fails with a [ReadingException] if no partition responds and no earlier answer is known.
  CompletionStage<UpgradeOrigin> read();
}
