package io.skep.domain.engine;

import org.jspecify.annotations.NullMarked;

/// A behavior of releases before the previous one, which exists only to replay their logs. Deciders
/// ask [Turn#replays]. Such a branch is never improved, and one of more than three lines is in a
/// class named `Former…`.
@NullMarked
public enum Replayed {
  // Up to release 0.1.

  /// `exp` and `log` do not return the results of the FEEL library.
  OWN_EXP_AND_LOG(2),

  /// A deployment has only BPMN files, without user tasks, calls, loops and other later elements.
  ONLY_BASIC_BPMN(2),

  /// Mappings are grouped by their variables, instead of taking effect one after the other.
  GROUPED_MAPPINGS(2),

  /// A timer has no cron expression and no zone, an interval may be empty, and a cycle does not
  /// skip the times that it has missed.
  PLAIN_TIMERS(2),

  /// Expressions cannot read the variable `camunda`.
  NO_CAMUNDA_VARIABLE(2),

  /// Incidents of gateways, timers and correlation keys are not worded as in Zeebe.
  OWN_INCIDENT_TEXTS(2),

  /// Loops, fan-outs, signal chains and variables can grow without an incident.
  UNLIMITED_RUNAWAYS(3),

  // Up to release 0.2.

  /// A scope does not remember its next action while its children terminate.
  UNAWAITED_ENDINGS(4),

  /// Boundary events of a scope cannot occur while it waits for its children to terminate.
  NO_BOUNDARY_EVENTS_WHILE_CLEARING(4),

  /// An activity counts as completed before its end listeners run. An incident of its result or of
  /// a completion condition repeats its output mappings.
  COUNTED_BEFORE_LISTENERS(4),

  /// A modification can activate an element in a scope that ends or cannot hold it. Tokens can
  /// leave their compensation handler or ad-hoc activation.
  UNCHECKED_ACTIVATIONS(4),

  /// An ad-hoc activation that hands its token to a join has a result, and tokens that wait at
  /// joins hold the sub-process up.
  AD_HOC_JOINS_WITH_RESULT(4),

  /// Parameters in `adHocSubProcessElements` are not named by their whole path.
  SHORT_AD_HOC_PARAMETERS(4),

  /// The job of an ad-hoc sub-process cannot throw an error.
  NO_AD_HOC_JOB_ERRORS(4),

  /// An ad-hoc sub-process collects no results of event sub-processes, and its output mappings
  /// replace its output collection. Variables of an activation can leave it.
  PARTIAL_AD_HOC_RESULTS(4),

  /// An instance cannot be migrated with pending steps, activating or ending elements, running
  /// compensation, or while suspended.
  MIGRATION_ONLY_AT_REST(4),

  /// A migration does not match running listeners by their job types.
  UNMATCHED_LISTENERS(4),

  /// A migration is rejected if the compensation event of a completed activity is gone.
  REQUIRED_COMPENSATION(4),

  /// A migration adapts neither output collections, ad-hoc sub-processes nor the elements after
  /// which an instance ends.
  UNADAPTED_CONTAINERS(4),

  /// A migration to another process ID leaves message subscriptions and the start lock behind.
  UNMIGRATED_MESSAGES(4),

  /// A migration cannot convert a job-based user task to a native one.
  NO_USER_TASK_CONVERSION(4),

  /// An active element does not remember which events it lacks because of an incident.
  NO_DEFERRED_EVENTS(4),

  /// An inclusive join can fire before a parallel join that it waits for.
  JOINS_IN_CHECKED_ORDER(4),

  /// Element instances and batch operations do not keep the time of their start, nor process
  /// instances the user who created them.
  UNKNOWN_STARTS(4),

  /// History expiry, and the takeover of a removed partition's history, do not go through the log.
  HISTORY_BESIDE_LOG(4),

  /// A suspended instance loses its place among those that wait for a message.
  REOPENED_SUBSCRIPTIONS(4),

  /// An output mapping to a member starts from the nearest variable of that name, and not from the
  /// one that it changes.
  MEMBERS_OF_NEAREST_VARIABLE(4),

  /// A bug in a step rolls the whole turn back, instead of becoming an incident.
  FAULTS_END_THE_TURN(4),

  /// A truncated error message does not end with `...`.
  UNMARKED_CUT_OF_MESSAGES(4),

  /// A resource with deployment binding need not be in the deployment.
  UNCHECKED_DEPLOYMENT_BINDINGS(4),

  /// An output collection is always rewritten as a whole, and a missing one is not created.
  WHOLE_OUTPUT_COLLECTION(4),

  /// A sequential multi-instance evaluates its input collection for each iteration.
  REREAD_INPUT_COLLECTION(4),

  /// A scope that a boundary event has interrupted clears its children before it terminates.
  CLEARING_AFTER_BOUNDARY_EVENT(5),

  /// Expressions and instances do not have the limits of [HeapLimits].
  FIXED_LIMITS(5),

  /// Subscriptions and activated jobs have no business IDs.
  NO_BUSINESS_IDS(7),

  /// Files named `.txt` are refused.
  NO_TEXT_FILES(7),

  /// The job of a user task has neither an assignee nor a draft.
  NO_JOB_ASSIGNEES(7),

  /// A process loses the age of its claim to a webhook's context when old versions are deleted.
  CLAIMS_OF_OLDEST_VERSION(7),

  /// Input mappings cannot name secrets.
  NO_SECRETS(7),

  /// Failed jobs follow no retry policy.
  NO_RETRY_POLICIES(8),

  /// Job types are neither limited nor paused.
  NO_JOB_LIMITS(8),

  // Up to release 0.3.

  /// An import takes an incident for each event that an element lacks, drops one that defers no
  /// event, and accepts `afterEndings` of an element that is not active yet.
  NO_IMPORTED_HOLDS(9),

  /// Each cluster setting is distributed by messages of its own.
  MESSAGES_BY_SETTING(10),

  /// Messages do not wait behind the one that is being delivered to a subscription.
  NO_MESSAGE_QUEUES(11),

  /// A client's broadcast is answered before the other partitions have the signal.
  UNAWAITED_SIGNALS(11),

  /// Messages do not wait for a unique business ID in the order of their publication.
  UNORDERED_BUSINESS_ID_WAITS(11),

  /// Buffered messages and due timers do not occur in time order after a resumption, or when an
  /// element starts waiting.
  NO_CATCH_UP(11),

  /// The values of a limit's key take turns whatever the priorities of their jobs.
  TURNS_ACROSS_PRIORITIES(11),

  /// A job that has timed out keeps its place in its queue, and no retry policy limits timeouts.
  UNCOUNTED_JOB_TIMEOUTS(11),

  /// Partitions get their shares of a limit whatever the priorities of their jobs.
  SHARES_WITHOUT_PRIORITY(11),

  /// A variable passes a scope that already has the same value.
  UNCHANGED_VARIABLES_PROPAGATE(11),

  /// Times in the results of expressions have no seconds on the full minute.
  TIMES_WITHOUT_SECONDS(11),

  /// Expressions do not compare times with an offset or zone by their instants.
  TIMES_COMPARED_WITH_ZONES(11),

  /// A cron cycle does not fire in the hour that repeats when daylight saving time ends.
  CRON_SKIPS_REPEATED_HOUR(11),

  /// An element that is completing still waits for its events.
  EVENTS_WHILE_COMPLETING(11),

  /// A date that a paused start timer has missed is lost when another version becomes the latest.
  DEPLOYMENT_DROPS_MISSED_STARTS(11),

  /// Resolving the incident of a cancel listener does not retry it if the instance had been
  /// stopped.
  STOPPED_CANCEL_LISTENERS(11),

  /// The audit log has no entries for cluster variables, global listeners and jobs ended by hand.
  UNAUDITED_SETTINGS_AND_JOBS(12),

  /// A new user task does not get the IDs of the candidate groups that its model gives by name.
  UNRESOLVED_GROUP_NAMES(12),

  /// The tenant `<all>` cannot be created, and a tenant that has processes can be deleted.
  NO_TENANT_RULES(12),

  /// The directory is stored as a whole, with a fixed limit.
  UNPAGED_DIRECTORY(13),

  /// Correlation keys and business IDs cannot move to other partitions.
  FIXED_SLOTS(13),

  /// A process cannot follow Camunda 7's rules for variables.
  NO_CAMUNDA7_VARIABLES(16),

  /// FEEL has no function `juel()`.
  NO_JUEL_FUNCTION(16),

  // Up to release 0.4.

  /// Partition 1 keeps no ID for the cluster's backups.
  NO_CLUSTER_IDENTITY(17),

  /// The history does not pack ended instances.
  UNPACKED_HISTORY(17),

  /// A forced recovery leaves each partition its own controlled clock.
  UNRECOVERED_CLOCK(17),

  /// The state stores and counts a large value in each place that has it.
  VALUES_STORED_IN_EACH_PLACE(17),

  /// A duration around a job or user task runs while a catch-up withholds that work.
  DEADLINES_DURING_CATCH_UP(17),

  /// Under Camunda 7's rules, the output parameters of elements that a modification terminates
  /// overwrite the variables that it passes.
  OUTPUTS_OVERWRITE_PASSED_VARIABLES(17),

  /// A process version cannot be deleted while it has instances on partition 1.
  NO_DRAINING_VERSIONS(17),

  /// A sequence flow must be written in the sub-process that has both of its ends.
  FLOWS_ONLY_IN_THEIR_SCOPE(17),

  /// A boundary event needs an outgoing sequence flow.
  BOUNDARY_EVENTS_NEED_FLOWS(17),

  /// The outcome of a command has no [TurnCause]s.
  UNRECORDED_CAUSES(17),

  /// A user task has no summary.
  NO_TASK_SUMMARIES(17),

  /// An interrupting subscription stays open if its home has lost its message in a forced recovery.
  SUBSCRIPTIONS_OF_LOST_MESSAGES(17),

  /// A deployment cannot be staged, and a version cannot be rolled out or started by its tag.
  NO_ROLLOUTS(17),

  /// A DMN file counts as unchanged even if another file has the latest version of one of its
  /// decisions.
  SUPERSEDED_DECISIONS_AS_DUPLICATES(17),

  // Up to release 0.5.

  /// The [ModelRules] follow from the log entry, and not from the deployed version.
  RULES_BY_ENTRY(18),

  /// A step does not fail for a value that cannot be stored or sent.
  UNCHECKED_VALUES(18),

  /// A file that lacks a part which the model libraries need causes a fault instead of a rejection.
  INCOMPLETE_FILES_AS_FAULTS(18),

  /// Deleting a version with running instances drains it, whatever the command asks for.
  DELETION_IGNORES_ITS_MODE(18),

  /// Postponed steps and due timers of all processes share one queue, without holds or budgets.
  ONE_BACKLOG(18),

  /// An operator cannot pause all work of a process.
  NO_PROCESS_PAUSES(18),

  /// A process instance that waits while it grows can have any number of active elements.
  NO_ELEMENT_LIMIT(18),

  /// A large value of a signal is stored for each receiver.
  SIGNAL_VALUES_FOR_EACH_RECEIVER(18),

  /// A migration neither recreates nor reports the jobs whose type differs in its target.
  UNREPORTED_JOB_TYPES(18),

  /// A batch sets a variable and retries its incident in separate steps, and the variable's name is
  /// no path.
  REPAIRS_IN_TWO_STEPS(18),

  /// A BPMN file with several processes is stored and sent for each of them.
  FILES_STORED_FOR_EACH_PROCESS(18),

  /// The guard of a rollout counts only the incidents of the candidate, and may write no audit
  /// entry.
  GUARD_WITHOUT_COMPARISON(18),

  /// Only single processes are rolled out, and a plain deployment overrules a rollout.
  NO_RELEASES(18),

  /// A rollout may have a condition that can never be `true`.
  UNCHECKED_ROLLOUT_CONDITIONS(18),

  /// An import leaves out the notes of an instance.
  NO_IMPORTED_NOTES(18),

  /// Variables, task summaries and incidents do not name the variables from which they are
  /// computed.
  NO_MAPPED_SOURCES(18),

  /// A tenant in the directory cannot have a UUID as its ID.
  NO_UUID_TENANTS(18),

  /// A process may have an invalid or misplaced target time.
  UNCHECKED_TARGET_TIMES(18),

  /// Under Camunda 7's rules, no error event catches the error of a task listener's job.
  UNCAUGHT_TASK_LISTENER_ERRORS(18),

  /// The follow-ups of another partition's signal do not carry its key.
  SIGNAL_FOLLOW_UPS_WITHOUT_KEYS(18),
  ;

  private final int replacedInLogic;

  Replayed(int replacedInLogic) {
    this.replacedInLogic = replacedInLogic;
  }

  /// The first logic version without this behavior.
  public int replacedInLogic() {
    return replacedInLogic;
  }

  /// Whether log entries of a logic version have this behavior.
  public boolean isIn(int logicVersion) {
    return logicVersion < replacedInLogic;
  }
}
