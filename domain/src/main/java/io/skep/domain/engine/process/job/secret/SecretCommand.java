package io.skep.domain.engine.process.job.secret;

import io.skep.domain.cluster.Destination;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import java.util.List;

/// Commands with which gateways report jobs whose secrets they could not resolve.
public sealed interface SecretCommand extends Command {

  /// Takes back activated jobs of one partition that never reached a worker. Each job is withheld
  /// for a backoff, or until an incident is resolved. Its retries do not change.
  record WithholdJobs(List<Withheld> jobs) implements SecretCommand {
    private static final CommandKind KIND =
        CommandKind.to(null, null, WithholdJobs::partition)
            .roleOnly()
            .notAudited()
            .runsWhileSuspended()
            .sizeNotCounted()
            .byKey()
            .endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }

    private Destination partition() {
      if (jobs.isEmpty())
        throw new IllegalArgumentException("Expected jobs to withhold, but there are none");
      return new Destination.Fixed(Routing.ofKey(jobs.getFirst().jobKey()));
    }
  }

  /// One job, and why it is withheld.
  ///
  /// @param deadlineMs identifies the activation; a later activation is not affected
  /// @param problem the incident message, which never contains the value of a secret
  /// @param isPassing whether the secret store failed, so that a retry may succeed
  record Withheld(long jobKey, long deadlineMs, String problem, boolean isPassing) {}
}
