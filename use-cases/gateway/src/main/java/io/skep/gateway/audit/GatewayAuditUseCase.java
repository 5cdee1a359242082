package io.skep.gateway.audit;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.Topology;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.audit.Actor;
import io.skep.domain.engine.admin.audit.Attempt;
import io.skep.domain.engine.admin.audit.AuditCommand.NoteAttempts;
import io.skep.domain.engine.admin.audit.Failure;
import io.skep.domain.engine.admin.envelope.CommandContext;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.AuditAction;
import io.skep.domain.engine.kernel.audit.AuditActions;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.port.in.AuditSettings;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.GatewaySettings;
import io.skep.port.in.access.GatewayAudit;
import io.skep.port.in.access.Refusal;
import io.skep.port.out.Membership;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/// Writes audit log entries for calls that a gateway refuses. The first of several equal refusals
/// is written within a second, and the number of repeats after a minute. Entries that a partition
/// does not accept are retried with the next minute's. Successful calls go to [SucceededCalls].
@Singleton
final class GatewayAuditUseCase implements GatewayAudit, ForbiddenCommands {
  static final long SOON_MS = 1_000;
  static final long PERIOD_MS = 60_000;

  private static final long CONFIGURED_TIMEOUT = 0;

  /// The most attempts in one command.
  private static final int AT_ONCE = 20;

  private final AuditSettings settings;
  private final Provider<CommandGateway> commands;
  private final Membership membership;
  private final Scheduler scheduler;

  private final SucceededCalls succeeded;
  private final AttemptCounts counts = new AttemptCounts();
  private boolean isSoonDue;
  private boolean isInPeriod;

  @Inject
  GatewayAuditUseCase(
      GatewaySettings settings,
      Provider<CommandGateway> commands,
      Membership membership,
      Scheduler scheduler,
      OperatorLog log) {
    succeeded = new SucceededCalls(commands::get, scheduler, log);
    this.settings = settings.audit();
    this.commands = commands;
    this.membership = membership;
    this.scheduler = scheduler;
  }

  @Override
  public void refused(Refusal refusal) {
    Caller caller = refusal.caller();
    if (caller.name() == null) return;
    note(actorOf(caller), RefusedActs.of(refusal), Failure.FORBIDDEN);
  }

  @Override
  public void failedSignIn(String username) {
    Act act = AuditAction.SIGN_IN.on(username, "");
    note(new Actor(username, false, List.of()), act, Failure.UNAUTHENTICATED);
  }

  @Override
  public void succeeded(Caller caller, List<Act> acts, Runnable then) {
    List<Attempt> entries =
        acts.stream()
            .filter(act -> isRecorded(act, settings.of(caller.isClient())))
            .map(act -> new Attempt(actorOf(caller), act, null, 1))
            .toList();
    List<NoteAttempts> notes = notesOf(entries);
    if (notes.isEmpty()) then.run();
    var unwritten = new AtomicInteger(notes.size());
    for (NoteAttempts note : notes)
      succeeded.write(
          note.partitionId(),
          note.attempts(),
          () -> {
            if (unwritten.decrementAndGet() == 0) then.run();
          });
  }

  /// Access to personal data is also recorded wherever access to secrets is, as for clients.
  private static boolean isRecorded(Act act, int subjects) {
    return act.subject().isIn(subjects)
        || (AuditAction.PERSONAL_DATA_ACCESS.isOf(act) && Subject.AUTHORIZATION.isIn(subjects));
  }

  private Actor actorOf(Caller caller) {
    return caller.name() == null
        ? Actor.UNKNOWN
        : new Actor(caller.name(), caller.isClient(), caller.tenants(), caller.tool());
  }

  @Override
  public void forbidden(Command sent) {
    CommandContext context = CommandContext.of(sent);
    note(
        new Actor(context.username(), context.isClient(), context.tenantIds(), context.tool()),
        AuditActions.tried(sent.itself()),
        Failure.FORBIDDEN);
  }

  private synchronized void note(Actor actor, Act act, Failure failure) {
    if (!act.subject().isIn(settings.of(actor.isClient()))) return;
    if (count(new Attempt(actor, act, failure, 1)) && !isSoonDue) {
      isSoonDue = true;
      scheduler.schedule(SOON_MS, () -> write(takeNew()));
    }
  }

  private synchronized boolean count(Attempt attempt) {
    if (!isInPeriod) {
      isInPeriod = true;
      scheduler.schedule(PERIOD_MS, () -> write(takeAll()));
    }
    return counts.add(attempt);
  }

  private synchronized List<Attempt> takeNew() {
    isSoonDue = false;
    return counts.takeNew();
  }

  private synchronized List<Attempt> takeAll() {
    isInPeriod = false;
    return counts.takeAll();
  }

  private void write(List<Attempt> attempts) {
    notesOf(attempts).forEach(this::send);
  }

  private List<NoteAttempts> notesOf(List<Attempt> attempts) {
    Topology topology = membership.topology();
    var notes = new ArrayList<NoteAttempts>();
    attempts.stream()
        .collect(Collectors.groupingBy(attempt -> partitionOf(attempt.act(), topology)))
        .forEach(
            (partitionId, its) -> {
              for (int from = 0; from < its.size(); from += AT_ONCE)
                notes.add(
                    new NoteAttempts(
                        partitionId,
                        List.copyOf(its.subList(from, Math.min(its.size(), from + AT_ONCE)))));
            });
    return notes;
  }

  /// The partition that holds the attempt's target, and so knows its process and tenant.
  private static int partitionOf(Act act, Topology topology) {
    int own = act.key() > 0 ? topology.historyOf(act.key()) : 0;
    return own >= 1 && own <= topology.partitionCount() ? own : Routing.DEPLOYMENT_PARTITION;
  }

  private void send(NoteAttempts note) {
    commands
        .get()
        .send(
            note,
            CONFIGURED_TIMEOUT,
            reply -> {
              if (reply instanceof Reply.Refused refused && refused.reason().isCertainlyNotRun())
                note.attempts().forEach(this::count);
            });
  }
}
