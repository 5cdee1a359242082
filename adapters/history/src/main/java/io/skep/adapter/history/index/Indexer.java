package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.ElementDictionary;
import io.skep.adapter.history.store.Removal;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.StoredValues;
import io.skep.adapter.history.store.copy.RowTransfer;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.TurnCause;
import io.skep.domain.engine.admin.audit.AuditEvent;
import io.skep.domain.engine.admin.backup.BackupEvent;
import io.skep.domain.engine.admin.clock.ClockEvent;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableEvent;
import io.skep.domain.engine.admin.directory.DirectoryEvent;
import io.skep.domain.engine.admin.document.DocumentEvent;
import io.skep.domain.engine.admin.erasure.ScrubChanged;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.engine.admin.history.HistoryEvent;
import io.skep.domain.engine.admin.idempotency.IdempotencyEvent;
import io.skep.domain.engine.admin.purge.PurgeEvent;
import io.skep.domain.engine.admin.savedview.SavedViewEvent;
import io.skep.domain.engine.admin.scale.ScaleEvent;
import io.skep.domain.engine.kernel.due.DueEvent;
import io.skep.domain.engine.kernel.outbox.OutboxEvent;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import io.skep.domain.engine.operation.batch.BatchEvent;
import io.skep.domain.engine.operation.modification.ModificationEvent;
import io.skep.domain.engine.operation.transfer.receipt.ReceiptChanged;
import io.skep.domain.engine.process.businessid.BusinessIdEvent;
import io.skep.domain.engine.process.compensation.CompensationEvent;
import io.skep.domain.engine.process.condition.ConditionEvent;
import io.skep.domain.engine.process.decision.DecisionEvent;
import io.skep.domain.engine.process.deployment.DeploymentEvent;
import io.skep.domain.engine.process.deployment.rollout.GuardEvent;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.incident.IncidentEvent;
import io.skep.domain.engine.process.instance.InstanceEvent;
import io.skep.domain.engine.process.instance.note.NoteEvent;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.job.quota.QuotaEvent;
import io.skep.domain.engine.process.job.type.JobTypeEvent;
import io.skep.domain.engine.process.message.MessageEvent;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent;
import io.skep.domain.engine.process.signal.SignalEvent;
import io.skep.domain.engine.process.timer.StartPauseChanged;
import io.skep.domain.engine.process.timer.StartTimerEvent;
import io.skep.domain.engine.process.timer.TimerEvent;
import io.skep.domain.engine.process.usertask.TaskDraftSaved;
import io.skep.domain.engine.process.usertask.UserTaskEvent;
import io.skep.domain.engine.process.usertask.UserTaskWaiting;
import io.skep.domain.engine.process.variable.VariableEvent;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.view.Entity;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Converts a partition's events to row changes in a [Batch], by dispatching each event to the
/// classes that index its entities. The history's writer thread calls it for every committed event.
public final class Indexer {
  private static final Logger LOG = LoggerFactory.getLogger(Indexer.class);

  private long failedEvents;
  private final Set<Class<?>> failedKinds = new HashSet<>();
  private final Batch batch;
  private final ElementDictionary places;
  private final StoredItems known;
  private final Instances instances;
  private final VariableItems variables;
  private final PreviousValues formerValues;
  private final IncidentItems incidents;
  private final JobItems jobs;
  private final UserTaskItems userTasks;
  private final TaskEntryItems taskEntries;
  private final SubscriptionItems subscriptions;
  private final DefinitionItems definitions;
  private final DeploymentFacts deployments;
  private final DecisionItems decisions;
  private final BatchItems batches;
  private final ClusterVariableItems clusterVariables;
  private final EventItems events;
  private final TimerItems timers;
  private final MessageItems messages;
  private final MigratedItems migrated;
  private final AdoptedItems adopted;
  private final AuditItems audit;
  private final CauseItems causes;
  private final NoteItems notes;

  /// Creates an indexer.
  ///
  /// @param batch receives the row changes
  /// @param stored reads rows that are already written
  public Indexer(Batch batch, ElementDictionary places, StoredValues stored, ProcessReader reader) {
    this.batch = batch;
    this.places = places;
    known = new StoredItems(batch, stored);
    instances = new Instances(batch, places, known);
    variables = new VariableItems(batch);
    formerValues = new PreviousValues(batch, known);
    incidents = new IncidentItems(batch, places, known);
    jobs = new JobItems(batch, places, known);
    userTasks = new UserTaskItems(batch, places, known);
    taskEntries = new TaskEntryItems(batch, known);
    subscriptions = new SubscriptionItems(batch, places, known);
    definitions = new DefinitionItems(batch, reader);
    deployments = new DeploymentFacts(batch);
    decisions = new DecisionItems(batch);
    batches = new BatchItems(batch);
    clusterVariables = new ClusterVariableItems(batch);
    events = new EventItems(batch, places);
    timers = new TimerItems(batch, places);
    messages = new MessageItems(batch, places, known, stored.lastMessageEnd());
    migrated = new MigratedItems(batch, places, events);
    adopted = new AdoptedItems(batch, places, known);
    audit = new AuditItems(batch);
    causes = new CauseItems(batch, places, known);
    notes = new NoteItems(batch);
  }

  /// Sets whether a survey is still filling in the running items from the engine's state.
  public void surveying(boolean isSurveying) {
    known.isSurveying = isSurveying;
  }

  /// Links the instances that were called during a survey to their parents and roots. Call it after
  /// the survey's last event.
  public void surveyEnded() {
    definitions.forgetFile();
    instances.linkEarlyCalls();
  }

  /// Announces the events of a command. [#end] must follow them.
  ///
  /// @param timeMs the time of its log entry, epoch milliseconds
  /// @param firstNumber the number of its first event
  public void begin(List<TurnCause> inputs, int logicVersion, long timeMs, long firstNumber) {
    causes.begin(inputs, logicVersion, timeMs, firstNumber);
  }

  /// Indexes the causes of the events since [#begin]. Fails as [#apply] does.
  ///
  /// @return whether they were indexed
  public boolean end() {
    definitions.forgetFile();
    try {
      causes.end();
      return true;
    } catch (RuntimeException e) {
      if (e.getCause() instanceof SQLException) throw e;
      failed(TurnCause.class, e);
      return false;
    }
  }

  /// Indexes the next event. An event that cannot be indexed is logged and skipped: it would fail
  /// on each retry and on each replica, and stop the history permanently.
  ///
  /// @param timeMs the time of its turn, epoch milliseconds; [Row#UNKNOWN_TIME] for a survey
  /// @param number identifies the event across all partitions
  /// @return whether the event was indexed
  /// @throws RuntimeException if stored rows cannot be read; a retry may succeed
  public boolean apply(Event event, long timeMs, long number) {
    try {
      causes.advanceTo(number);
      index(event, timeMs, number);
      causes.apply(event, number);
      return true;
    } catch (RuntimeException e) {
      if (e.getCause() instanceof SQLException) throw e;
      causes.fail();
      failed(event.getClass(), e);
      return false;
    }
  }

  /// Indexes an event of a survey, but only for timers, messages and message start events.
  public void supplement(Event event) {
    switch (event) {
      case TimerEvent e -> timers.apply(e);
      case StartTimerEvent e -> timers.apply(e);
      case MessageEvent e -> messages.apply(e, Row.UNKNOWN_TIME);
      case DeploymentEvent e -> messages.apply(e);
      default -> {}
    }
  }

  private void failed(Class<?> kind, RuntimeException cause) {
    long count = ++failedEvents;
    // A bug may hit every instance: after the first of each kind, only each doubling is logged.
    if (!failedKinds.add(kind) && Long.bitCount(count) != 1) return;
    LOG.error(
        "Could not index a {}. The history has a gap there; {} events have failed so far",
        kind.getSimpleName(),
        count,
        cause);
  }

  private void index(Event event, long timeMs, long number) {
    formerValues.apply(event, timeMs, number);
    switch (event) {
      case ElementEvent e -> {
        instances.apply(e, timeMs);
        if (e instanceof ElementEvent.LifeEvent life) events.apply(life);
        events.followCatchUp(e);
        if (e instanceof ElementEvent.ElementMigrated moved) migrated.apply(moved);
      }
      case VariableEvent e -> variables.apply(e);
      case IncidentEvent e -> {
        incidents.apply(e, timeMs);
        jobs.apply(e);
      }
      case JobEvent e -> {
        jobs.apply(e, timeMs);
        taskEntries.apply(e, number);
      }
      case UserTaskEvent e -> {
        userTasks.apply(e, timeMs);
        taskEntries.apply(e, number);
        jobs.apply(e);
      }
      case TaskDraftSaved e -> taskEntries.apply(e);
      case NoteEvent e -> notes.apply(e);
      case HistoryEvent.EndedNoteChanged e -> notes.apply(e);
      case ProcessSubscriptionEvent e -> subscriptions.apply(e, timeMs, number);
      case MessageEvent e -> {
        subscriptions.apply(e, timeMs, number);
        messages.apply(e, timeMs);
      }
      case DeploymentEvent e -> {
        definitions.apply(e);
        deployments.apply(e, timeMs);
        messages.apply(e);
      }
      case SettingChanged<?> e -> {
        if (e.value() instanceof Rollouts rollouts) batch.withhold(rollouts);
      }
      case PurgeEvent _ -> {
        batch.purge();
        batch.delete(Removal.Kind.ENDED_BY, timeMs);
        places.purge();
      }
      case HistoryEvent.HistoryExpired(_, Expiry expiry) -> batch.expire(expiry);
      case HistoryEvent.HistoryAdopted(_, byte[] rows) -> {
        adopted.apply(RowTransfer.read(rows));
        batch.noteAdoption(timeMs);
      }
      case HistoryEvent.SegmentClosed(_, long beforeMs) ->
          batch.closeSegment(number - Routing.key(Routing.ofKey(number), 0), beforeMs);
      case ScrubChanged(_, var mark) -> {
        if (mark.paddedBytes() == 0) batch.scrub();
      }
      case HistoryEvent.MessagesErased(_, var keys) ->
          keys.forEach(key -> batch.erase(Entity.MESSAGE, key));
      case AuditEvent e -> audit.apply(e, timeMs, number);
      case BatchEvent e -> batches.apply(e, timeMs);
      case ClusterVariableEvent e -> clusterVariables.apply(e);
      case TimerEvent e -> {
        events.apply(e);
        timers.apply(e);
      }
      case StartTimerEvent e -> timers.apply(e);
      case SignalEvent e -> events.apply(e);
      case ConditionEvent e -> events.apply(e);
      case DecisionEvent e -> decisions.apply(e, timeMs);
      case InstanceEvent.InstanceRestarted e -> instances.apply(e);
      // Element events already carry everything that searches show of an instance.
      case InstanceEvent.InstanceCreated _,
          InstanceEvent.BusinessIdAssigned _,
          ModificationEvent _,
          InstanceEvent.ResultAwaited _,
          InstanceEvent.ResultGiven _ -> {}
      // No entity shows these. There is no default, so a new event type must be handled here.
      case CompensationEvent _,
          UserTaskWaiting _,
          DueEvent _,
          StartPauseChanged _,
          OutboxEvent _,
          ClockEvent _,
          JobTypeEvent _,
          QuotaEvent _,
          GuardEvent _,
          BusinessIdEvent _,
          BackupEvent _,
          ReceiptChanged _,
          IdempotencyEvent _,
          DocumentEvent _,
          SavedViewEvent _,
          DirectoryEvent _,
          ScaleEvent _ -> {}
    }
  }
}
