package io.skep.domain.engine.process.job.secret;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementEvent.SecretsPlaced;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobEvent.JobBlocked;
import io.skep.domain.engine.process.job.JobEvent.JobFailed;
import io.skep.domain.engine.process.job.JobEvent.JobYielded;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobState;
import io.skep.domain.engine.process.job.secret.SecretCommand.Withheld;
import io.skep.domain.engine.process.job.secret.SecretCommand.WithholdJobs;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Records where an element's inputs refer to secrets, and passes these places to the gateway that
/// delivers its job. Variables are never searched for references, so user data cannot name a
/// secret.
public final class Secrets {
  /// The number of secret store failures at which a job gets an incident.
  private static final int MAX_FAILURES = 3;

  /// The backoff after the first failure; it doubles with each further one.
  private static final long FIRST_BACKOFF_MS = 1_000;

  private Secrets() {}

  /// Stores the places that input mappings have produced, and replaces those of an earlier attempt.
  ///
  /// @param inputs the result of the mappings
  public static void place(
      ElementInstance self, List<SecretPlace> places, JsonObject inputs, Turn turn) {
    var kept = places.stream().filter(place -> place.findIn(inputs) >= 0).toList();
    turn.append(new SecretsPlaced(self.key(), new SecretPlaces(kept, 0, 0)));
  }

  /// Adds the slots of its secrets to a job. Listeners get none, nor do variables that the worker
  /// has not asked for.
  ///
  /// @param stored the places of the job's element instance
  /// @return `null` if a place was overwritten: the job has an incident then
  public static @Nullable ActivatedJob mark(
      Job job, ActivatedJob handedOut, byte[] stored, Turn turn) {
    JobKind kind = handedOut.kind();
    if (kind != JobKind.BPMN_ELEMENT && kind != JobKind.AD_HOC_SUB_PROCESS) return handedOut;
    JsonObject variables = handedOut.variables();
    var slots = new ArrayList<SecretSlot>();
    for (SecretPlace place : SecretPlaces.of(stored).places()) {
      if (variables.indexOf(place.path().getFirst()) < 0) continue;
      int at = place.findIn(variables);
      if (at < 0) {
        block(job, overwritten(place), turn);
        return null;
      }
      for (SecretSlot slot : place.slots()) slots.add(slot.movedBy(at));
    }
    if (slots.isEmpty()) return handedOut;
    slots.sort(Comparator.comparingInt(SecretSlot::at));
    return handedOut.withSecrets(variables, List.copyOf(slots));
  }

  private static String overwritten(SecretPlace place) {
    return ("Expected variable '%s' to be as its input mapping has set it, since secret '%s' goes"
            + " into it, but it was changed. Set it back and resolve the incident, or activate the"
            + " element anew by a modification")
        .formatted(String.join(".", place.path()), place.slots().getFirst().name());
  }

  public static void process(SecretCommand command, Turn turn) {
    switch (command) {
      case WithholdJobs(List<Withheld> jobs) -> {
        for (Withheld each : jobs) withhold(each, turn);
        turn.answer(new Answer.Done(0));
      }
    }
  }

  private static void withhold(Withheld withheld, Turn turn) {
    Job job = turn.sender().visible(turn.state().jobs().get(withheld.jobKey()));
    if (job == null) return;
    // A short job timeout may have expired by now. Ignoring such a job would make it loop forever.
    boolean isSame = job.state() == JobState.ACTIVATED && job.dueAtMs() == withheld.deadlineMs();
    if (!isSame && job.state() != JobState.ACTIVATABLE) return;
    long holderKey = job.elementInstanceKey();
    byte[] stored = turn.state().elements().get(holderKey).secretPlaces();
    if (stored == null) return;
    SecretPlaces known = SecretPlaces.of(stored);
    int failures = (known.failedJobKey() == job.key() ? known.failures() : 0) + 1;
    // A job without retries has no back-off.
    boolean waits = withheld.isPassing() && failures < MAX_FAILURES && job.retries() > 0;
    turn.append(
        new SecretsPlaced(
            holderKey, new SecretPlaces(known.places(), job.key(), waits ? failures : 0)));
    if (waits) {
      long againAtMs = turn.after(FIRST_BACKOFF_MS << (failures - 1));
      turn.append(new JobFailed(job.origin(), job.retries(), againAtMs, withheld.problem()));
      return;
    }
    if (isSame) turn.append(new JobYielded(job.origin()));
    block(job, withheld.problem(), turn);
  }

  private static void block(Job job, String problem, Turn turn) {
    turn.append(new JobBlocked(job.origin()));
    Incidents.raise(job, IncidentType.SECRET_RESOLUTION_ERROR, problem, turn);
  }
}
