package io.skep.domain.engine.deployment;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.deployment.DeploymentEvent.StartSubscriptionClosed;
import io.skep.domain.engine.deployment.DeploymentEvent.StartSubscriptionOpened;
import io.skep.domain.engine.timer.StartTimers;

/// Which start events wait: those of the newest version of each process.
final class StartSubscriptions {
  private StartSubscriptions() {}

  /// Another version has become the newest, or there is none any more.
  ///
  /// @param version any of the process
  /// @param again whether it was the newest before
  static void renew(ProcessDefinition version, boolean again, Turn turn) {
    String id = version.bpmnProcessId();
    String tenantId = version.tenantId();
    for (StartSubscription subscription : turn.state().startSubscriptions().of(id, tenantId))
      turn.append(new StartSubscriptionClosed(subscription));
    ProcessDefinition latest = turn.state().processes().latest(id, tenantId);
    StartTimers.renew(id, tenantId, latest, again, turn);
    if (latest == null) return;
    for (int start : latest.model().triggeredStarts()) {
      turn.append(
          new StartSubscriptionOpened(new StartSubscription(turn.nextKey(), latest, start)));
    }
  }
}
