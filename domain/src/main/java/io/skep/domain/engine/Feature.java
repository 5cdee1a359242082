package io.skep.domain.engine;

/// A change in the behavior of commands, with the logic version that introduced it. A log entry
/// always runs under the rules of its own version, so that replicas and replays agree. The code for
/// both behaviors therefore stays, and deciders choose with [Turn#has].
///
/// A change of what a model computes belongs to the deployed version: see [ModelRules].
public enum Feature {
  /// `exp` and `log` return the results of the FEEL library.
  LIBRARY_EXP_AND_LOG(2),

  /// A deployment may have other files than BPMN, and the elements that release 0.1 refused.
  MORE_FILES_AND_ELEMENTS(2),

  /// Mappings take effect one after the other, instead of being grouped by their variables.
  MAPPINGS_IN_ORDER(2),

  /// A timer may have a cron expression or name a zone, an interval must have a length, and a cycle
  /// skips the times that it has missed.
  ZONED_AND_CRON_TIMERS(2),

  /// Expressions can read the variable `camunda`.
  CAMUNDA_VARIABLE(2),

  /// Incidents of gateways, timers and correlation keys are worded as Zeebe words them.
  COMPATIBLE_INCIDENT_TEXTS(2),

  /// Loops, fan-outs, signal chains and variables that grow without end become incidents.
  RUNAWAY_LIMITS(3),

  // Logic version 4: life cycle of elements, and modification.

  /// A scope remembers its next action until its terminating children have ended, however long that
  /// takes.
  AWAITED_ENDINGS(4),

  /// Boundary events of a scope can occur while the scope waits for its children to terminate.
  BOUNDARY_EVENTS_WHILE_CLEARING(4),

  /// An activity counts as completed when its end listeners have run. An incident of its result or
  /// of a completion condition does not repeat its output mappings.
  COUNTED_AFTER_LISTENERS(4),

  /// A modification activates an element only in a scope that keeps running and can hold it. Tokens
  /// stay in their compensation handler or ad-hoc activation.
  CHECKED_ACTIVATIONS(4),

  /// An ad-hoc activation that hands its token to a join has no result, and tokens that wait at
  /// joins do not hold the sub-process up.
  AD_HOC_JOINS_WITHOUT_RESULT(4),

  /// Parameters in `adHocSubProcessElements` are named by their whole path.
  AD_HOC_PARAMETER_PATHS(4),

  /// The job of an ad-hoc sub-process may throw an error.
  AD_HOC_JOB_ERRORS(4),

  /// An ad-hoc sub-process collects results of event sub-processes, and propagates its output
  /// collection in addition to its output mappings. Variables of an activation stay local to it.
  AD_HOC_RESULTS(4),

  // Logic version 4: migration.

  /// An instance can be migrated in any state: with pending steps, activating or ending elements,
  /// running compensation, or while suspended.
  MIGRATION_AT_ANY_STEP(4),

  /// A migration matches running execution and task listeners by their job types.
  LISTENERS_MIGRATED_BY_TYPE(4),

  /// A migration drops completed activities whose compensation event is gone.
  DROPPED_COMPENSATION(4),

  /// A migration adapts output collections, the list of an ad-hoc sub-process' activities and its
  /// worker's job, and renames the elements after which an instance ends.
  MIGRATED_CONTAINERS(4),

  /// A migration to another process id takes message subscriptions and the start lock along.
  MIGRATED_MESSAGES(4),

  /// A migration converts a job-based user task to a native user task.
  JOB_TO_NATIVE_USER_TASK(4),

  /// An active element remembers which events it does not wait for because of an incident.
  DEFERRED_EVENTS(4),

  /// An inclusive join that waits for a parallel join fires after it, even if it is checked first.
  READY_JOINS_FIRST(4),

  // Logic version 4: history, backups and documents.

  /// Element instances and batch operations keep the time of their start, and process instances the
  /// user who created them.
  KNOWN_STARTS(4),
  /// History expiry, and the takeover of a removed partition's history, go through the log.
  HISTORY_BY_LOG(4),

  // Logic version 4: loops, variables, deployment and faults.

  /// A suspended instance keeps its place among those that wait for a message.
  PAUSED_SUBSCRIPTIONS(4),

  /// An output mapping to a member changes the variable of the scope that it is written to.
  MEMBER_TARGETS(4),

  /// A bug in a step is an incident of that step's process instance; the rest of the turn is kept.
  FAULTS_AS_INCIDENTS(4),

  /// A truncated error message ends with `...`.
  MARKED_CUT_OF_MESSAGES(4),

  /// A resource with deployment binding must be in the deployment. Files with such bindings are
  /// duplicates only if they were deployed together before.
  CHECKED_DEPLOYMENT_BINDINGS(4),

  /// A large output collection is updated item by item, and a missing collection is created.
  ITEMWISE_OUTPUT_COLLECTION(4),

  /// A sequential multi-instance iterates over the input collection as it was on entry.
  KEPT_INPUT_COLLECTION(4),

  // Logic version 5.

  /// A scope that a boundary event has interrupted does not clear its children before it
  /// terminates.
  BOUNDARY_EVENT_BEFORE_CLEARING(5),

  /// Expressions and instances have the limits of [HeapLimits].
  LIMITS_BY_HEAP(5),

  // Logic version 7.

  /// Messages and subscriptions have business ids, running instances can be given one, and ids may
  /// have to be unique.
  BUSINESS_IDS(7),

  /// Files named `.txt` are deployed like other files.
  TEXT_FILES(7),

  /// The job of a user task can be assigned, and tasks of both kinds keep a draft.
  TASK_DRAFTS_AND_JOB_ASSIGNEES(7),

  /// A process keeps the age of its claim to a webhook's context when old versions are deleted.
  KEPT_CLAIMS(7),

  /// Input mappings name secrets, and the engine keeps their places. Cluster variables have a kind
  /// and metadata, and a client's expression may have a scope.
  SECRETS(7),

  // Logic version 8: retries and timers.

  /// Failed jobs wait according to the retry policy of their task or type, or are retried manually.
  RETRY_POLICIES(8),

  // Logic version 8: limits and pauses.

  /// Job types may be limited and paused, and the jobs of processes paused.
  JOB_LIMITS(8),

  // Logic version 9.

  /// An import takes one incident for the events that an element lacks, keeps an incident that
  /// defers no event, and refuses `afterEndings` of an element that is not active yet.
  IMPORTED_HOLDS(9),

  // Logic version 10.

  /// One message distributes any cluster setting, and the head of the state has tagged sections.
  CLUSTER_SETTINGS(10),

  // Logic version 11: messages and signals.

  /// Messages for a subscription that stays open wait behind the one that is being delivered.
  MESSAGE_QUEUES(11),

  /// A client's broadcast is answered when all partitions have the signal.
  AWAITED_SIGNALS(11),

  /// Messages wait for a unique business ID in the order of their publication.
  BUSINESS_ID_ORDER(11),

  // Logic version 11: order of events.

  /// After a resumption, and when an element starts waiting, buffered messages and due timers occur
  /// in time order, before jobs are activated or completed.
  CATCH_UP(11),

  // Logic version 11: jobs.

  /// The values of a limit's key take turns within each priority.
  TURNS_BY_PRIORITY(11),

  /// A job that has timed out goes to the back of its queue, and a retry policy can limit timeouts.
  JOB_TIMEOUTS(11),

  /// Partitions whose jobs have a higher priority get their shares of a limit first.
  SHARES_BY_PRIORITY(11),

  // Logic version 11: variables, times and elements.

  /// A variable stays in the nearest scope that has it, also if its value does not change.
  UNCHANGED_VARIABLES_STAY_LOCAL(11),

  /// Times in the results of expressions have seconds, also on the full minute.
  TIMES_WITH_SECONDS(11),

  /// Expressions compare times with an offset or zone by their instants.
  EQUAL_INSTANTS(11),

  /// A frequent cron cycle also fires in the hour that repeats when daylight saving time ends.
  CRON_IN_REPEATED_HOUR(11),

  /// An element that is completing waits for no events, also while it has an incident.
  NO_EVENTS_WHILE_COMPLETING(11),

  /// A date that a paused start timer has missed is kept when another version becomes the latest.
  MISSED_STARTS_SURVIVE_DEPLOYMENT(11),

  /// Resolving the incident of a cancel listener retries it, also if the instance had been stopped.
  CANCEL_LISTENERS_OF_STOPPED_INSTANCES(11),

  // Logic version 12: access.

  /// The audit log has entries for cluster variables, global listeners and jobs ended by hand.
  AUDITED_SETTINGS_AND_JOBS(12),

  /// A new user task has the IDs of the candidate groups that its model gives by name.
  CANDIDATE_GROUP_NAMES(12),

  /// The tenant `<all>` can be created, and a tenant that has processes cannot be deleted.
  TENANT_RULES(12),

  // Logic version 13: identity data.
  /// The directory is stored in pages, and its limit follows the heap.
  PAGED_DIRECTORY(13),

  // Logic version 13: slots.
  /// Correlation keys and business IDs can move to other partitions with their slots.
  MOVABLE_SLOTS(13),

  // Logic version 16.

  /// A process can follow Camunda 7's rules for variables.
  CAMUNDA7_VARIABLES(16),

  /// FEEL has the function `juel()`, whose argument is evaluated by the rules of JUEL.
  JUEL_FUNCTION(16),

  // Logic version 17: all features of release 0.5.

  /// Partition 1 keeps the ID that the cluster's backups carry.
  CLUSTER_IDENTITY(17),

  /// The history packs ended instances and stores a large value once, which earlier releases cannot
  /// read.
  PACKED_HISTORY(17),

  /// Record files have blocks, which the exporters of earlier releases cannot read.
  RECORD_BLOCKS(17),

  /// A forced recovery gives all partitions the controlled clock of partition 1.
  RECOVERED_CLOCK(17),

  /// The state stores a large value once within its root instance, and size limits count it once.
  VALUES_STORED_ONCE(17),

  /// The source of a mapping reads what it reads in Camunda, also if an earlier mapping has set a
  /// member of the same variable.
  MAPPINGS_AS_ONE_CONTEXT(17, Scope.VERSION),

  /// A duration around a job or user task counts from the end of the catch-up that withheld it.
  DEADLINES_OF_WITHHELD_WORK(17),

  /// Under Camunda 7's rules, the output parameters of elements that a modification terminates do
  /// not overwrite the variables that it passes.
  PASSED_VARIABLES_WIN(17),

  /// A process version can be deleted while its instances run, also those on partition 1.
  DRAINING_VERSIONS(17),

  /// A sequence flow can be written outside the sub-process that has both of its ends.
  FLOWS_OUTSIDE_THEIR_SCOPE(17),

  /// A boundary event needs no outgoing sequence flow.
  BOUNDARY_EVENTS_WITHOUT_FLOWS(17),

  /// The outcome of a command has the [TurnCause]s, from which the history records causes.
  RECORDED_CAUSES(17),
  /// A user task has the summary that its element defines.
  TASK_SUMMARIES(17),

  /// An interrupting subscription also ends with a message that its home has lost in a forced
  /// recovery.
  LOST_DELIVERIES(17),

  /// A deployment can be staged, and a version can be rolled out, promoted, rolled back, or started
  /// by its tag.
  ROLLOUTS(17),

  /// A DMN file is not unchanged if another file has the latest version of one of its decisions.
  REDEPLOYED_DECISIONS(17),

  /// A decision that a client evaluates, and the timer or condition of a start event, see the
  /// cluster variables of their tenant.
  TENANT_VARIABLES_WITHOUT_INSTANCE(17, Scope.VERSION),

  /// All connectors follow one rule for failures. Errors within a response, incomplete responses of
  /// a language model and null texts are failures too.
  CONNECTOR_FAILURE_RULE(17, Scope.VERSION),

  // Logic version 18: all features of release 0.6.

  /// A version of a process or decision keeps the [ModelRules] under which it was deployed.
  VERSION_RULES(18),

  /// Expressions give the results of the DMN standard where the FEEL library does not.
  STANDARD_EXPRESSIONS(18, Scope.VERSION),

  /// Decision tables give the results of the DMN standard where the DMN library does not.
  STANDARD_DECISIONS(18, Scope.VERSION),

  /// A step fails if one of its events or answers has a value that cannot be stored or sent.
  STORABLE_VALUES(18),

  /// A file that lacks a part which the model libraries need is rejected, instead of causing a
  /// fault.
  INCOMPLETE_FILES_REJECTED(18),

  /// A cluster that comes from release 0.4 still refuses to delete a version with running
  /// instances, unless the command asks for draining.
  KEPT_DELETION_REFUSAL(18),

  /// A date or cycle around a job or user task that a catch-up has withheld leaves time for that
  /// work, and keeps its place in the order of events.
  DATES_OF_WITHHELD_WORK(18, Scope.VERSION),

  /// Postponed steps and due timers are queued by process. The leader chooses their order and can
  /// hold a process, and each process has a budget of expression steps and new elements in a log
  /// entry.
  PROCESS_QUEUES(18),

  /// An operator can pause all work of a process.
  PROCESS_PAUSES(18),

  /// A process instance with too many active elements gets an incident, even if it has waited while
  /// it grew.
  ELEMENT_LIMIT(18),

  /// A large value of a signal is stored once for all receivers on a partition.
  SIGNAL_VALUES_STORED_ONCE(18),

  /// A migration can recreate jobs with the type that its target defines, and its dry run reports
  /// the jobs that would keep another type.
  RECREATED_JOBS(18),

  /// A batch sets a variable and retries its incident in one step, and its dry run does the same.
  /// The variable's name can be the path to a member.
  ATOMIC_REPAIRS(18),

  /// A BPMN file with several processes is stored and sent once.
  FILES_STORED_ONCE(18),

  /// A copy or a backup of the history keeps its runs, instead of having their items as rows.
  HISTORY_RUNS(18),

  /// The guard of a rollout compares the candidate with the default version at each element, counts
  /// stalled instances, acts without partition 1, and always writes an audit entry.
  COMPARING_GUARD(18),

  /// A deployment is staged, rolled out, promoted and rolled back as a whole, a root instance
  /// chooses once, and a plain deployment does not overrule such a release.
  RELEASES(18),

  /// A rollout is rejected if its condition can never be `true`.
  CHECKED_ROLLOUT_CONDITIONS(18),

  /// An import installs the notes of an instance.
  IMPORTED_NOTES(18),

  /// Variables, task summaries and incidents name the variables from which they are computed, so
  /// that masks can follow input mappings.
  MAPPED_SOURCES(18),

  /// A tenant in the directory can have a UUID as its ID.
  UUID_TENANTS(18),

  /// A process with an invalid or misplaced target time is rejected.
  TARGET_TIMES(18),

  /// Under Camunda 7's rules, an error event catches the error of a task listener's job.
  TASK_LISTENER_ERRORS(18),

  /// The follow-ups of another partition's signal carry its key, for the causes of its receivers.
  SIGNAL_KEYS_IN_FOLLOW_UPS(18),

  // Logic version 19: all features of release 0.7.

  /// The size of a process instance, with the instances that it has called, is limited in bytes
  /// instead of elements, and new bytes count toward a process's budget in a log entry.
  MEMORY_LIMIT(19),

  /// A delayed instance queues whole causes, and runs each to its wait states before the next.
  /// Messages and signals are kept for it.
  WHOLE_CAUSES(19),

  /// A new partition can skip the keys that a lost one with the same ID may have used.
  KEY_LEAP_OF_NEW_PARTITIONS(19),

  /// The history's live file has checksums of its tables, which earlier releases would not update.
  HISTORY_CHECKSUMS(19),

  /// A form may be in UTF-16, a model must not contradict its declared encoding, and an imported
  /// time may have an offset without a colon.
  INPUT_FORMATS(19),
  ;

  /// What decides whether a feature applies.
  private enum Scope {
    /// The logic version of the log entry.
    ENTRY,
    /// Also the rules of the deployed version.
    VERSION
  }

  private final int sinceLogic;
  private final Scope scope;

  Feature(int sinceLogic) {
    this(sinceLogic, Scope.ENTRY);
  }

  Feature(int sinceLogic, Scope scope) {
    this.sinceLogic = sinceLogic;
    this.scope = scope;
  }

  /// Whether a deployed version has this behavior only if its [ModelRules] have it.
  public boolean belongsToVersion() {
    return scope == Scope.VERSION;
  }

  /// The highest logic version of any feature.
  static int newestLogic() {
    int newest = 1;
    for (Feature feature : values()) newest = Math.max(newest, feature.sinceLogic);
    return newest;
  }

  /// The first logic version with this behavior.
  public int sinceLogic() {
    return sinceLogic;
  }

  /// Whether log entries of a logic version have this behavior.
  public boolean isIn(int logicVersion) {
    return logicVersion >= sinceLogic;
  }
}
