package io.skep.bootstrap;

import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.rollout.ReleaseNotice;
import io.skep.port.in.DeploymentWarnings;
import io.skep.port.in.DeploymentWarnings.Warning;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes warnings of what a deployment has done to releases and rollouts. It also logs them,
/// because applications ignore warnings, and gRPC cannot return them.
@NullMarked
final class LoggedReleaseNotices implements DeploymentWarnings {
  private static final Logger LOG = LoggerFactory.getLogger(LoggedReleaseNotices.class);

  @Override
  public CompletionStage<List<Warning>> of(List<Resource> files, ResourcesDeployed deployed) {
    var warnings = new ArrayList<Warning>();
    for (ReleaseNotice notice : deployed.notices()) {
      if (notice.kind() == ReleaseNotice.Kind.STAGED) continue;
      LOG.warn("{}", notice.message().replaceAll("\\p{Cc}", " "));
      warnings.add(new Warning(notice.bpmnProcessId(), "", notice.message()));
    }
    return CompletableFuture.completedFuture(warnings);
  }
}
