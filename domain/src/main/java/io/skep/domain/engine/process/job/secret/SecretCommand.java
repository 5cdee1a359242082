package io.skep.domain.engine.process.job.secret;

import io.skep.domain.cluster.Destination;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.Feature;
import java.util.List;

/// What gateways tell of jobs whose secrets they could not fill in.
public sealed interface SecretCommand extends Command {

  /// Takes back jobs of one partition that no worker has got, and keeps them from the next: for a
  /// while, or until an incident is resolved. Their retries stay as they are.
  record WithholdJobs(List<Withheld> jobs) implements SecretCommand {
    private static final CommandKind KIND =
        CommandKind.to(null, null, WithholdJobs::partition)
            .roleOnly()
            .notAudited()
            .runsWhileSuspended()
            .sizeNotCounted()
            .byKey()
            .endingWork()
            .needing(Feature.SECRETS);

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
  /// @param deadlineMs of the activation; a later one is left alone
  /// @param problem for the incident. Never has the value of a secret
  /// @param isPassing whether the store has failed, so that another try may succeed
  record Withheld(long jobKey, long deadlineMs, String problem, boolean isPassing) {}
}
