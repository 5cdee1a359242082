package io.skep.domain.engine.process.job;

import static io.skep.domain.engine.Rejection.Reason.INVALID_ARGUMENT;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.ElementEvent.JobWithheld;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.HandOutJobs;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.domain.engine.process.job.JobEvent.JobActivated;
import io.skep.domain.engine.process.job.JobEvent.JobBlocked;
import io.skep.domain.engine.process.job.secret.Secrets;
import io.skep.domain.engine.process.job.type.JobWaits;
import io.skep.domain.engine.process.queue.DelayCommand.OfferJob;
import io.skep.domain.engine.process.queue.Delays;
import io.skep.domain.engine.process.trace.Traces;
import io.skep.domain.engine.process.usertask.TaskListeners;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/// Hands jobs to workers.
final class JobActivations {
  /// How many jobs one turn looks at: their instances may have to be read from the disk, which
  /// takes 0.06 ms there, and nothing else goes on meanwhile. Whoever wants more is told to ask
  /// again.
  static final int MAX_LOOKS = 100;

  private JobActivations() {}

  static void activate(ActivateJobs command, Turn turn) {
    String problem = problemOf(command);
    if (problem != null) {
      turn.reject(INVALID_ARGUMENT, "Expected to activate job batch with %s".formatted(problem));
      return;
    }
    List<String> queues = command.queues();
    OnlyProcesses only = command.processes();
    if (only != null && only.isPartial()) {
      turn.answer(new Answer.ResourcesNeeded(turn.state().jobs().processesWithActivatable(queues)));
      return;
    }
    if (JobWaits.hasControls(turn.state())
        && ControlledActivations.isNeeded(queues, turn.state())) {
      ControlledActivations.activate(command, command.maxJobs(), turn);
      return;
    }
    var handout = new Handout(command, turn);
    int priority = Integer.MAX_VALUE;
    long position = 0;
    int looks = 0;
    while (handout.jobs.size() < command.maxJobs()) {
      if (looks++ == MAX_LOOKS) {
        handout.truncated =
            turn.state().jobs().nextActivatable(queues, only, Integer.MAX_VALUE, 0) != null;
        break;
      }
      Job job = turn.state().jobs().nextActivatable(queues, only, priority, position);
      if (job == null || !handout.add(job)) break;
      priority = job.priority();
      position = job.position();
    }
    handout.answer();
  }

  static void activate(StreamJobs command, Turn turn) {
    if (command.jobKeys().isEmpty() && !turn.replays(Replayed.NO_JOB_LIMITS)) {
      ControlledActivations.activate(command, StreamJobs.MOST_FETCHED, turn);
      return;
    }
    var handout = new Handout(command, turn);
    List<String> queues = command.queues();
    for (long key : command.jobKeys()) {
      Job job = turn.state().jobs().get(key);
      // Somebody who asked for jobs may have been quicker, or its instance has gone.
      if (job == null || !turn.state().jobs().isActivatable(job)) continue;
      if (!queues.contains(job.queue())) continue;
      // It was offered before its limit or pause was set.
      if (JobWaits.isControlled(job.origin(), turn.state())) continue;
      // It may have been migrated since it was offered.
      if (command.processes() != null && !command.processes().has(job.origin().processId()))
        continue;
      if (!handout.add(job)) break;
    }
    handout.answer();
  }

  private static String problemOf(ActivateJobs command) {
    if (command.type().isBlank()) return "type to be present, but it was blank";
    if (command.timeoutMs() < 1) {
      return "timeout to be greater than zero, but it was '%d'".formatted(command.timeoutMs());
    }
    if (command.maxJobs() < 1) {
      return "max jobs to activate to be greater than zero, but it was '%d'"
          .formatted(command.maxJobs());
    }
    return null;
  }

  /// What one worker is given at a time.
  static final class Handout {
    private final HandOutJobs command;
    private final Turn turn;
    private final List<ActivatedJob> jobs = new ArrayList<>();
    private int room;
    private boolean truncated;

    Handout(HandOutJobs command, Turn turn) {
      this.command = command;
      this.turn = turn;
      this.room = command.maxBytes();
    }

    /// Adds a job, or raises an incident if it does not fit in by itself.
    ///
    /// @return whether more may fit in
    boolean add(Job job) {
      if (withholds(job)) return !truncated;
      long least = leastBytesIfLarge(job);
      if (least > command.maxBytes()) {
        block(job, least, command.maxBytes(), turn);
        return !truncated;
      }
      JobOrigin origin = job.origin();
      if (command.leases(origin)) origin = origin.withLease(Leases.next(origin, turn.nowMs()));
      ActivatedJob handedOut = describe(job, origin);
      byte[] places = turn.state().elements().get(origin.elementInstanceKey()).secretPlaces();
      if (places != null) handedOut = Secrets.mark(job, handedOut, places, turn);
      if (handedOut == null) return !truncated;
      int bytes = handedOut.answerBytes();
      if (bytes > command.maxBytes()) {
        block(job, bytes, command.maxBytes(), turn);
      } else if (bytes > room) {
        truncated = true;
      } else {
        room -= bytes;
        turn.append(new JobActivated(origin, command.worker(), handedOut.deadlineMs()));
        jobs.add(withRulesIfFetched(handedOut, origin));
      }
      return !truncated;
    }

    /// The causes that wait in a job's instance may still change its variables, or cancel it.
    private boolean withholds(Job job) {
      if (turn.gateIfNeeded() == null) return false;
      ElementInstance at = turn.state().elements().get(job.elementInstanceKey());
      if (!Delays.withholdsJobs(at, turn)) return false;
      turn.append(new JobWithheld(job.key(), true));
      Delays.queue(at, Delays.arrival(at, turn), new OfferJob(job.key()), turn);
      return true;
    }

    private ActivatedJob withRulesIfFetched(ActivatedJob job, JobOrigin origin) {
      if (!command.fetchVariables().contains(ActivatedJob.FETCH_RULES)) return job;
      return job.withRules(
          turn.rulesOf(origin.place().definition().deployed().rules()),
          Retries.ofType(origin, turn) != null);
    }

    int size() {
      return jobs.size();
    }

    /// There are more jobs than the turn may look at.
    void truncate() {
      truncated = true;
    }

    void answer() {
      turn.answer(new Answer.JobsActivated(jobs, truncated));
    }

    /// To join the variables of a large instance takes more heap than they do themselves.
    ///
    /// @return 0 if the instance is small, or a listener is shown other values than it has
    private long leastBytesIfLarge(Job job) {
      if (turn.replays(Replayed.FIXED_LIMITS) || job.origin().kind().isTaskListener()) return 0;
      long scopeKey = job.origin().elementInstanceKey();
      if (Variables.mostVisibleBytes(scopeKey, turn) <= command.maxBytes()) return 0;
      return Variables.visibleBytes(scopeKey, command.fetchVariables(), turn);
    }

    private ActivatedJob describe(Job job, JobOrigin origin) {
      ProcessDefinition definition = origin.place().definition();
      JsonObject variables =
          origin.kind().isTaskListener()
              ? TaskListeners.visible(origin.elementInstanceKey(), command.fetchVariables(), turn)
              : Variables.visible(origin.elementInstanceKey(), command.fetchVariables(), turn);
      InstanceDetails instance =
          turn.state().elements().detailed().of(origin.place().processInstanceKey());
      // It takes room, and so decides how many jobs fit into an answer.
      String businessId =
          turn.replays(Replayed.NO_BUSINESS_IDS) ? "" : instance.businessIdOf(job.key());
      return new ActivatedJob(
          job.key(),
          job.type(),
          origin.place().processInstanceKey(),
          definition.bpmnProcessId(),
          definition.version(),
          definition.key(),
          origin.place().element().id(),
          origin.elementInstanceKey(),
          turn.isTracing()
              ? Traces.headers(origin.headers(), origin.place(), turn)
              : origin.headers(),
          command.worker(),
          job.retries(),
          turn.after(command.timeoutMs()),
          variables,
          definition.tenantId(),
          origin.kind(),
          instance.tags(),
          ActivatedJob.Extras.of(origin.priority(), origin.leaseToken(), businessId));
    }
  }

  private static void block(Job job, long bytes, int maxBytes, Turn turn) {
    turn.append(new JobBlocked(job.origin()));
    String advice =
        turn.replays(Replayed.FIXED_LIMITS)
            ? ""
            : ". Have its worker fetch only the variables that it needs, or set large ones to null. Then resolve the incident.";
    Incidents.raise(
        job,
        IncidentType.MESSAGE_SIZE_EXCEEDED,
        "Expected job '%d' to fit into a message of %d bytes, but with its variables and headers it takes about %d%s"
            .formatted(job.key(), maxBytes, bytes, advice),
        turn);
  }
}
