package io.skep.domain.engine.admin.rollout;

import io.skep.domain.engine.Sender;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.audit.Actor;
import io.skep.domain.engine.admin.audit.Attempt;
import io.skep.domain.engine.admin.audit.AuditEvent;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.process.audit.Context;
import io.skep.domain.engine.process.deployment.RolloutEffects;
import io.skep.domain.engine.process.deployment.rollout.ReleaseNotice;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;

/// Distributes and audits what a deployment or a deletion does to releases and rollouts.
public final class DeploymentEffects implements RolloutEffects {
  public static final RolloutEffects INSTANCE = new DeploymentEffects();

  private DeploymentEffects() {}

  @Override
  public void publish(Rollouts value, Turn turn) {
    RolloutChanges.publish(value, turn);
  }

  /// Also for an application, whose deployments are not recorded by default.
  @Override
  public void audit(ReleaseNotice notice, String tenantId, Turn turn) {
    Sender sender = turn.sender();
    String id = notice.bpmnProcessId();
    Act act =
        Act.on(Subject.RESOURCE, Verb.UPDATE, id.isEmpty() ? "" + notice.deploymentKey() : id)
            .described(notice.message());
    var actor = new Actor(sender.username(), sender.isClient(), sender.tenantIds(), sender.tool());
    var owner = new Context.OfSetting(tenantId, id);
    turn.append(new AuditEvent(new Attempt(actor, act, null, 1), owner, 0, null));
  }
}
