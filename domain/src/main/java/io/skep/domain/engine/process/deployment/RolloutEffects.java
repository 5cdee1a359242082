package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.rollout.ReleaseNotice;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import org.jspecify.annotations.NullMarked;

/// What deployments and deletions need from the layer above, which distributes settings and writes
/// the audit log.
@NullMarked
public interface RolloutEffects {

  /// Changes the setting on all partitions, ahead of the next messages.
  void publish(Rollouts value, Turn turn);

  /// Records that a deployment did something else, or more, than its sender has asked for.
  void audit(ReleaseNotice notice, String tenantId, Turn turn);
}
