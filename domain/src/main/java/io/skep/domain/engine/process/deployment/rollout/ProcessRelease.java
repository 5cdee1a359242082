package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.engine.Tenants;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The withheld versions of a process, and its rollout. Its default version is the newest one that
/// is not withheld.
///
/// @param withheld by ascending version
/// @param rollout `null` if there is none
public record ProcessRelease(
    String tenantId,
    String bpmnProcessId,
    List<WithheldVersion> withheld,
    @Nullable Rollout rollout) {

  /// The process ID, qualified with its tenant.
  public String name() {
    return Tenants.qualify(bpmnProcessId, tenantId);
  }

  /// The entry of a version; `null` if it is not withheld.
  public @Nullable WithheldVersion find(int version, long deploymentKey) {
    for (WithheldVersion each : withheld.reversed()) {
      if (each.version() < version) break;
      if (each.version() == version && each.deploymentKey() == deploymentKey) return each;
    }
    return null;
  }

  /// The rollout; `null` if there is none, or the guard has stopped it.
  public @Nullable Rollout running() {
    return rollout != null && rollout.isRunning() ? rollout : null;
  }

  /// The rollout, running or stopped, if a version is its candidate; otherwise `null`.
  public @Nullable Rollout rolloutOf(long processDefinitionKey) {
    return rollout != null && rollout.candidateKey() == processDefinitionKey ? rollout : null;
  }

  /// The key of the release that its rollout belongs to; 0 if it has none, or one of its own.
  public long releaseKey() {
    return rollout == null ? 0 : rollout.deploymentKey();
  }

  /// A copy with another rollout, or with none.
  public ProcessRelease with(@Nullable Rollout other) {
    return new ProcessRelease(tenantId, bpmnProcessId, withheld, other);
  }

  /// A copy in which a withheld version is [rolled back][WithheldVersion#isRolledBack], or is not.
  public ProcessRelease marking(int version, boolean isRolledBack) {
    return withholding(
        withheld.stream()
            .map(
                each ->
                    each.version() == version
                        ? new WithheldVersion(
                            version,
                            each.deploymentKey(),
                            each.wasReleased(),
                            isRolledBack,
                            each.isOutdated())
                        : each)
            .toList());
  }

  /// A copy with other withheld versions.
  public ProcessRelease withholding(List<WithheldVersion> versions) {
    return new ProcessRelease(tenantId, bpmnProcessId, versions, rollout);
  }
}
