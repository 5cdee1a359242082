package io.skep.domain.engine;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.admin.audit.AuditEvent;
import io.skep.domain.engine.admin.backup.BackupEvent;
import io.skep.domain.engine.admin.backup.BackupMark;
import io.skep.domain.engine.admin.clock.ClockEvent;
import io.skep.domain.engine.admin.clock.ClockSetting;
import io.skep.domain.engine.admin.clock.Clocks;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableEvent;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableTable;
import io.skep.domain.engine.admin.directory.DirectoryEvent;
import io.skep.domain.engine.admin.directory.DirectoryTable;
import io.skep.domain.engine.admin.document.DocumentEvent;
import io.skep.domain.engine.admin.document.DocumentTable;
import io.skep.domain.engine.admin.envelope.CommandNumbers;
import io.skep.domain.engine.admin.erasure.ScrubChanged;
import io.skep.domain.engine.admin.erasure.ScrubTable;
import io.skep.domain.engine.admin.history.HistoryEvent;
import io.skep.domain.engine.admin.idempotency.IdempotencyEvent;
import io.skep.domain.engine.admin.idempotency.IdempotencyTable;
import io.skep.domain.engine.admin.notification.NotificationProgress;
import io.skep.domain.engine.admin.purge.PurgeCommand;
import io.skep.domain.engine.admin.purge.PurgeEvent.PartitionPurged;
import io.skep.domain.engine.admin.savedview.SavedViewEvent;
import io.skep.domain.engine.admin.savedview.SavedViewTable;
import io.skep.domain.engine.admin.scale.ScaleEvent;
import io.skep.domain.engine.admin.scale.ScaleTable;
import io.skep.domain.engine.admin.setting.ClusterSettings;
import io.skep.domain.engine.kernel.due.DueEvent;
import io.skep.domain.engine.kernel.due.DueIndex;
import io.skep.domain.engine.kernel.outbox.MailboxTable;
import io.skep.domain.engine.kernel.outbox.OutboxEvent;
import io.skep.domain.engine.kernel.outbox.PartialMessages;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import io.skep.domain.engine.kernel.setting.SettingTable;
import io.skep.domain.engine.kernel.store.Aggregates;
import io.skep.domain.engine.kernel.store.Fingerprints;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.trace.Sampling;
import io.skep.domain.engine.operation.batch.BatchEvent;
import io.skep.domain.engine.operation.batch.BatchTable;
import io.skep.domain.engine.operation.modification.ModificationEvent;
import io.skep.domain.engine.operation.transfer.receipt.ReceiptChanged;
import io.skep.domain.engine.operation.transfer.receipt.ReceiptTable;
import io.skep.domain.engine.process.businessid.BusinessIdEvent;
import io.skep.domain.engine.process.businessid.ClaimTable;
import io.skep.domain.engine.process.compensation.CompensationEvent;
import io.skep.domain.engine.process.compensation.CompensationTable;
import io.skep.domain.engine.process.condition.ConditionEvent;
import io.skep.domain.engine.process.condition.ConditionTable;
import io.skep.domain.engine.process.decision.DecisionEvent;
import io.skep.domain.engine.process.deployment.DeploymentEvent;
import io.skep.domain.engine.process.deployment.DistributionTable;
import io.skep.domain.engine.process.deployment.ProcessTable;
import io.skep.domain.engine.process.deployment.ResourceTable;
import io.skep.domain.engine.process.deployment.StartSubscriptionTable;
import io.skep.domain.engine.process.deployment.rollout.GuardEvent;
import io.skep.domain.engine.process.deployment.rollout.GuardTable;
import io.skep.domain.engine.process.deployment.rollout.MappingFallbacks;
import io.skep.domain.engine.process.deployment.rollout.RolloutCounts;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.incident.IncidentEvent;
import io.skep.domain.engine.process.incident.IncidentTable;
import io.skep.domain.engine.process.instance.AwaitedResultTable;
import io.skep.domain.engine.process.instance.InstanceEvent;
import io.skep.domain.engine.process.instance.note.NoteEvent;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.job.JobTable;
import io.skep.domain.engine.process.job.quota.QuotaEvent;
import io.skep.domain.engine.process.job.quota.QuotaTable;
import io.skep.domain.engine.process.job.type.JobTypeEvent;
import io.skep.domain.engine.process.job.type.JobTypeTable;
import io.skep.domain.engine.process.message.MessageEvent;
import io.skep.domain.engine.process.message.MessageSubscriptionTable;
import io.skep.domain.engine.process.message.MessageTable;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent;
import io.skep.domain.engine.process.message.ProcessSubscriptionTable;
import io.skep.domain.engine.process.message.StartLockTable;
import io.skep.domain.engine.process.queue.Holds;
import io.skep.domain.engine.process.queue.KeptSignals;
import io.skep.domain.engine.process.queue.Lags;
import io.skep.domain.engine.process.queue.ProcessLoads;
import io.skep.domain.engine.process.queue.StepQueues;
import io.skep.domain.engine.process.signal.SignalEvent;
import io.skep.domain.engine.process.signal.SignalSubscriptionTable;
import io.skep.domain.engine.process.timer.StartPauseChanged;
import io.skep.domain.engine.process.timer.StartTimerEvent;
import io.skep.domain.engine.process.timer.StartTimerTable;
import io.skep.domain.engine.process.timer.TimerEvent;
import io.skep.domain.engine.process.timer.TimerTable;
import io.skep.domain.engine.process.usertask.TaskDraftSaved;
import io.skep.domain.engine.process.usertask.UserTaskEvent;
import io.skep.domain.engine.process.usertask.UserTaskTable;
import io.skep.domain.engine.process.usertask.UserTaskWaiting;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerTable;
import io.skep.domain.engine.process.variable.ValueTable;
import io.skep.domain.engine.process.variable.VariableEvent;
import io.skep.domain.engine.process.variable.VariableTable;
import io.skep.domain.expression.ExpressionObserver;
import io.skep.domain.expression.ProcessReader;
import java.util.List;
import java.util.function.BooleanSupplier;

/// All that a partition remembers. Changes by [#apply] alone.
public final class State {
  private final int partitionId;
  private final Journal journal;
  private final Aggregates aggregates;
  private final StateContents contents;
  private final Fingerprints fingerprints;
  private final SettingTable settings;
  private final GlobalListenerTable globalListeners;
  private final BackupMark backupMark;
  private final CommandNumbers commandNumbers = new CommandNumbers();
  private final ScrubTable scrubs;
  private final ScaleTable scale;
  private final DocumentTable documents;
  private final DirectoryTable directory;
  private DueIndex due;
  private ProcessLoads loads;
  private ProcessTable processes;
  private ResourceTable resources;
  private DistributionTable distributions;
  private ElementInstanceTable elements;
  private AwaitedResultTable awaitedResults;
  private VariableTable variables;
  private JobTypeTable jobTypes;
  private QuotaTable quotas;
  private GuardTable guards;
  private JobTable jobs;
  private TimerTable timers;
  private IncidentTable incidents;
  private UserTaskTable userTasks;
  private CompensationTable compensations;
  private ConditionTable conditions;
  private MailboxTable mailboxes;
  private StartSubscriptionTable startSubscriptions;
  private StartTimerTable startTimers;
  private MessageTable messages;
  private MessageSubscriptionTable messageSubscriptions;
  private ProcessSubscriptionTable processSubscriptions;
  private StartLockTable startLocks;
  private ClaimTable claims;
  private ReceiptTable receipts;
  private IdempotencyTable idempotencyKeys;
  private SignalSubscriptionTable signalSubscriptions;
  private FollowUpBacklog backlog;
  private BatchTable batches;
  private SavedViewTable savedViews;
  private ClusterVariableTable clusterVariables;
  private ExpressionObserver observer;
  private ProcessReader reader;
  private long lastKey;
  private long lastKeyBefore;
  private int logicVersion;

  public State(int partitionId) {
    this(partitionId, new Fingerprints());
  }

  State(int partitionId, Fingerprints fingerprints) {
    this.partitionId = partitionId;
    this.fingerprints = fingerprints;
    journal = new Journal();
    aggregates = new Aggregates(journal);
    settings = new SettingTable(journal);
    globalListeners = new GlobalListenerTable(settings);
    backupMark = new BackupMark(journal);
    scrubs = new ScrubTable(journal);
    scale = new ScaleTable(journal);
    documents = new DocumentTable(journal);
    directory = new DirectoryTable(journal, aggregates, this::nextKey);
    createTables();
    lastKey = Routing.key(partitionId, 0);
    contents = new StateContents(this);
    aggregates.use(contents);
  }

  private void createTables() {
    due = new DueIndex(journal);
    loads = new ProcessLoads(journal, () -> Feature.MEMORY_LIMIT.isIn(logicVersion));
    processes = new ProcessTable(journal, aggregates, settings);
    resources = new ResourceTable(journal, aggregates, settings);
    distributions = new DistributionTable(journal, due);
    BooleanSupplier storesValuesOnce =
        () -> !Replayed.VALUES_STORED_IN_EACH_PLACE.isIn(logicVersion);
    elements = new ElementInstanceTable(journal, aggregates, fingerprints, loads, storesValuesOnce);
    awaitedResults = new AwaitedResultTable(journal, aggregates);
    long lastValueKey = variables == null ? 0 : variables.values().lastKey();
    var values =
        new ValueTable(journal, aggregates, fingerprints, elements.weights(), lastValueKey);
    variables = new VariableTable(journal, aggregates, elements, values, storesValuesOnce);
    jobTypes = new JobTypeTable(settings);
    quotas = new QuotaTable(journal, jobTypes);
    guards = new GuardTable(journal);
    jobs = new JobTable(journal, elements, due, quotas);
    timers = new TimerTable(elements, due);
    incidents = new IncidentTable(elements);
    userTasks = new UserTaskTable(elements);
    compensations = new CompensationTable(elements);
    conditions = new ConditionTable(journal, elements);
    mailboxes = new MailboxTable(journal);
    startSubscriptions = new StartSubscriptionTable(journal, processes);
    startTimers = new StartTimerTable(journal, due, processes, loads);
    messages = new MessageTable(journal, aggregates, fingerprints, due);
    messageSubscriptions = new MessageSubscriptionTable(journal, aggregates, fingerprints);
    processSubscriptions = new ProcessSubscriptionTable(elements);
    startLocks = new StartLockTable(journal, aggregates, fingerprints);
    claims = new ClaimTable(journal, aggregates, fingerprints, settings);
    receipts = new ReceiptTable(journal, aggregates, fingerprints, due);
    idempotencyKeys = new IdempotencyTable(journal, aggregates, due);
    signalSubscriptions = new SignalSubscriptionTable(journal, elements, fingerprints);
    backlog = new FollowUpBacklog(journal);
    batches = new BatchTable(journal);
    savedViews = new SavedViewTable(journal);
    clusterVariables = new ClusterVariableTable(settings);
  }

  /// Reports what expressions read from now on. The observer is not stored.
  public void observe(ExpressionObserver observer) {
    this.observer = observer;
  }

  /// `null` unless [#observe] was called.
  ExpressionObserver observer() {
    return observer;
  }

  /// @param reader for deployed files that come back to memory
  void use(ProcessReader reader) {
    this.reader = reader;
    processes.use(reader);
    resources.use(reader);
  }

  void beginTurn() {
    journal.begin();
    lastKeyBefore = lastKey;
  }

  void undoTurn() {
    journal.undo();
    lastKey = lastKeyBefore;
  }

  /// A key that was never used. Its event must follow, or it may be given out again after a
  /// restart.
  long nextKey() {
    return ++lastKey;
  }

  long lastKey() {
    return lastKey;
  }

  void restoreLastKey(long key) {
    lastKey = key;
  }

  /// The newest behaviour of the engine that has had a part in this; 0 if none has.
  public int logicVersion() {
    return logicVersion;
  }

  void acted(int logicVersion) {
    if (logicVersion > this.logicVersion) this.logicVersion = logicVersion;
  }

  /// Applies a fact. Looks neither at the process model nor at a clock.
  public void apply(Event event) {
    long key = event.key();
    if (key > lastKey && Routing.ofKey(key) == partitionId) lastKey = key;
    // Three in four events are one of these. Comparing classes takes a fraction of what the four
    // switches over patterns do that they would pass otherwise.
    if (event instanceof ElementEvent.ElementActivating e) elements.apply(e);
    else if (event instanceof ElementEvent.ElementActivated e) elements.apply(e);
    else if (event instanceof ElementEvent.ElementCompleting e) elements.apply(e);
    else if (event instanceof ElementEvent.FlowTaken e) elements.apply(e);
    else if (event instanceof ElementEvent.ElementCompleted e) complete(e);
    else applyByConcept(event);
  }

  private void complete(ElementEvent.ElementCompleted event) {
    elements.apply(event);
    variables.apply(event);
    processes.apply(event);
  }

  private void applyByConcept(Event event) {
    switch (event) {
      case ElementEvent.AllowanceChanged e -> {
        timers.apply(e);
        elements.apply(e);
      }
      case ElementEvent e -> {
        elements.apply(e);
        variables.apply(e);
        processes.apply(e);
        switch (e) {
          case ElementEvent.ElementTerminated terminated -> awaitedResults.apply(terminated);
          case ElementEvent.FollowUpsLeft(_, List<Command> commands) -> backlog.add(commands);
          case ElementEvent.ElementMigrated migrated -> {
            jobs.apply(migrated);
            timers.apply(migrated);
          }
          case ElementEvent.CatchUpEnded ended -> jobs.apply(ended);
          case ElementEvent.JobWithheld withheld -> jobs.apply(withheld);
          case ElementEvent.TimerQueued queued -> timers.apply(queued);
          case ElementEvent.MessageHeld held -> processSubscriptions.apply(held);
          case ElementEvent.FollowUpsTaken _ -> backlog.clear();
          case ElementEvent.SignalStartsCounted(_, long total) -> backlog.countSignalStarts(total);
          default -> {}
        }
      }
      case JobEvent e -> {
        // A job that times out draws a key as its position.
        if (e instanceof JobEvent.JobTimedOut) lastKey = Math.max(lastKey, e.origin().position());
        jobs.apply(e);
      }
      case JobTypeEvent e -> {
        jobTypes.apply(e);
        quotas.apply(e);
      }
      case QuotaEvent.JobTagged e -> jobs.apply(e);
      case QuotaEvent e -> quotas.apply(e);
      case GuardEvent e -> guards.apply(e);
      case VariableEvent e -> variables.apply(e);
      case UserTaskEvent e -> userTasks.apply(e);
      case UserTaskWaiting e -> userTasks.apply(e);
      case TaskDraftSaved e -> userTasks.apply(e);
      case CompensationEvent e -> compensations.apply(e);
      case ConditionEvent e -> conditions.apply(e);
      case TimerEvent e -> timers.apply(e);
      case StartTimerEvent e -> startTimers.apply(e);
      case StartPauseChanged e -> startTimers.apply(e);
      case DueEvent e -> due.apply(e);
      case IncidentEvent e -> {
        incidents.apply(e);
        jobs.apply(e);
      }
      case NoteEvent e -> elements.apply(e);
      case InstanceEvent e -> awaitedResults.apply(e);
      case DeploymentEvent e -> {
        processes.apply(e);
        processes
            .inbound()
            .apply(e, logicVersion == 0 || !Replayed.CLAIMS_OF_OLDEST_VERSION.isIn(logicVersion));
        resources.apply(e);
        startSubscriptions.apply(e);
        distributions.apply(e);
      }
      case DecisionEvent _, ModificationEvent _, HistoryEvent _, AuditEvent _ -> {}
      case MessageEvent e -> {
        messages.apply(e);
        messageSubscriptions.apply(e);
        startLocks.apply(e);
      }
      case ProcessSubscriptionEvent e -> processSubscriptions.apply(e);
      case SignalEvent e -> {
        signalSubscriptions.apply(e);
        if (e instanceof SignalEvent.SignalBroadcast signal
            && !Replayed.SIGNAL_VALUES_FOR_EACH_RECEIVER.isIn(logicVersion))
          variables.values().expect(signal.variables());
      }
      case OutboxEvent e -> mailboxes.apply(e);
      case ClockEvent.ClockMoved e -> settings.set(Clocks.SETTING, e.setting());
      case ScrubChanged e -> scrubs.apply(e);
      case SettingChanged<?> e -> {
        settings.apply(e);
        processes.inbound().apply(e);
      }
      case BackupEvent e -> backupMark.apply(e);
      case ScaleEvent e -> {
        scale.apply(e);
        if (e instanceof ScaleEvent.PartitionCountSet(_, int count)) mailboxes.removeAbove(count);
      }
      case BatchEvent e -> batches.apply(e);
      case BusinessIdEvent e -> claims.apply(e);
      case ReceiptChanged e -> receipts.apply(e);
      case IdempotencyEvent e -> idempotencyKeys.apply(e);
      case ClusterVariableEvent e -> clusterVariables.apply(e);
      case DocumentEvent e -> documents.apply(e);
      case SavedViewEvent e -> savedViews.apply(e);
      case DirectoryEvent e -> directory.apply(e);
      case PartitionPurged e -> purge(e);
    }
  }

  /// Cannot be taken back. What was stored counts as ended for the next checkpoint.
  private void purge(PartitionPurged event) {
    MailboxTable before = mailboxes;
    aggregates.endAll();
    createTables();
    use(reader);
    mailboxes.goOnFrom(before, new PurgeCommand.SkipMessage());
    for (var sent : event.dropped()) mailboxes.drop(sent.partitionId(), sent.number());
    settings.purge(ClusterSettings.ALL);
    settings.purge(
        List.of(
            RolloutCounts.SETTING,
            MappingFallbacks.SETTING,
            NotificationProgress.SETTING,
            Holds.SETTING,
            Lags.SETTING,
            KeptSignals.SETTING,
            PartialMessages.SETTING));
    directory.purged();
    journal.begin();
  }

  /// Whether there is nothing but what a purge leaves.
  public boolean isEmpty() {
    return aggregates.count() == directory.pageCount()
        && backlog.isEmpty()
        && batches.all().isEmpty()
        && savedViews.count() == 0
        && startTimers.pausedCount() == 0
        && settings.isPurged(ClusterSettings.ALL)
        && !mailboxes.hasUnacknowledged()
        && due.nextAtMs() == Long.MAX_VALUE;
  }

  public int partitionId() {
    return partitionId;
  }

  /// What belongs together, for checkpoints.
  public Aggregates aggregates() {
    return aggregates;
  }

  StateContents contents() {
    return contents;
  }

  /// A purge leaves them.
  public DocumentTable documents() {
    return documents;
  }

  /// Users, groups and permissions. Empty on all partitions but the first.
  public DirectoryTable directory() {
    return directory;
  }

  public SavedViewTable savedViews() {
    return savedViews;
  }

  public ScaleTable scale() {
    return scale;
  }

  public ScrubTable scrubs() {
    return scrubs;
  }

  /// The values of all cluster settings.
  public SettingTable settings() {
    return settings;
  }

  /// How instances are sampled for tracing; `null` while tracing is off.
  public Sampling sampling() {
    return settings.get(Sampling.SETTING).orElse(null);
  }

  public BackupMark backupMark() {
    return backupMark;
  }

  CommandNumbers commandNumbers() {
    return commandNumbers;
  }

  /// The time of processes.
  public ClockSetting clock() {
    return settings.get(Clocks.SETTING);
  }

  public DueIndex due() {
    return due;
  }

  /// The size and the current work of each process.
  public ProcessLoads loads() {
    return loads;
  }

  public ProcessTable processes() {
    return processes;
  }

  /// Deployed files that are no processes.
  public ResourceTable resources() {
    return resources;
  }

  public DistributionTable distributions() {
    return distributions;
  }

  public ElementInstanceTable elements() {
    return elements;
  }

  public AwaitedResultTable awaitedResults() {
    return awaitedResults;
  }

  public VariableTable variables() {
    return variables;
  }

  public JobTable jobs() {
    return jobs;
  }

  /// What is set for job types, and which processes are paused.
  public JobTypeTable jobTypes() {
    return jobTypes;
  }

  /// This partition's shares of the limits of job types.
  public QuotaTable quotas() {
    return quotas;
  }

  /// The counts for the guards of running rollouts.
  public GuardTable guards() {
    return guards;
  }

  public TimerTable timers() {
    return timers;
  }

  public IncidentTable incidents() {
    return incidents;
  }

  public UserTaskTable userTasks() {
    return userTasks;
  }

  public CompensationTable compensations() {
    return compensations;
  }

  public ConditionTable conditions() {
    return conditions;
  }

  public MailboxTable mailboxes() {
    return mailboxes;
  }

  public StartSubscriptionTable startSubscriptions() {
    return startSubscriptions;
  }

  public StartTimerTable startTimers() {
    return startTimers;
  }

  public MessageTable messages() {
    return messages;
  }

  public MessageSubscriptionTable messageSubscriptions() {
    return messageSubscriptions;
  }

  public ProcessSubscriptionTable processSubscriptions() {
    return processSubscriptions;
  }

  /// Whether business ids are unique, and those in use whose home this partition is.
  public ClaimTable claims() {
    return claims;
  }

  /// What was imported.
  public ReceiptTable receipts() {
    return receipts;
  }

  public IdempotencyTable idempotencyKeys() {
    return idempotencyKeys;
  }

  public StartLockTable startLocks() {
    return startLocks;
  }

  public SignalSubscriptionTable signalSubscriptions() {
    return signalSubscriptions;
  }

  public BatchTable batches() {
    return batches;
  }

  public ClusterVariableTable clusterVariables() {
    return clusterVariables;
  }

  /// Who listens to all tasks for people.
  public GlobalListenerTable globalListeners() {
    return globalListeners;
  }

  /// Whether postponed steps may run, in the backlog or in the queue of a process.
  public boolean hasRunnableSteps() {
    return !backlog.isEmpty() || StepQueues.hasRunnable(this);
  }

  public FollowUpBacklog backlog() {
    return backlog;
  }
}
