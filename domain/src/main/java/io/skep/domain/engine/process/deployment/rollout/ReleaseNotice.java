package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.encoding.Numbered;

/// What a deployment has done to a release or a rollout.
///
/// @param deploymentKey of the release that it is about; 0 for the rollout of a single process
/// @param bpmnProcessId of that process; otherwise empty
/// @param message for people; names the command to run next
public record ReleaseNotice(Kind kind, long deploymentKey, String bpmnProcessId, String message) {

  /// What has happened.
  public enum Kind implements Numbered {
    /// The files are a release, as the request has asked. It may have existed before.
    STAGED(1),
    /// A plain deployment was staged, because of a policy or a protected file.
    STAGED_INSTEAD(2),
    /// A plain deployment has changed nothing, because it has the files of a protected release.
    IGNORED(3),
    /// The new default versions have ended a rollout.
    ROLLOUT_ENDED(4);

    private final int number;

    Kind(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }
  }
}
