package io.skep.simulation;

/// What somebody might get wrong one day. Each is planted into what surrounds the product's code
/// here, or between the two, and has to be found.
enum Bug {
  /// A leader runs and answers what only it has.
  ACKNOWLEDGED_BEFORE_COMMIT,
  /// A log without others tells what is not on its disk.
  TOLD_BEFORE_COMMIT,
  /// A replica says that it holds what a crash can take from it.
  SKIPPED_SYNC,
  /// A list that gives its elements in another order on each broker.
  UNORDERED_ITERATION,
  /// What was received before takes effect again.
  OUTBOX_WITHOUT_DEDUPLICATION,
  /// A partition ignores the numbers of commands, so it runs a repeated command again.
  COMMAND_NUMBERS_IGNORED,
  /// An alarm that never rings.
  LOST_TIMER,
  /// A broker measures spans with a clock that jumps with the system clock.
  SPANS_BY_WALL_CLOCK,
  /// A broker takes its own time for the answer of another broker.
  CLOCK_COMPARED_WITH_ITSELF,
  /// A member that does not outbid what others say of it.
  INCARNATION_NOT_RAISED,
  /// A gateway that never learns of another leader.
  STALE_ROUTING,
  /// Acknowledgements do not tell of the backups that the other partition has marked.
  BACKUP_OF_LOOSE_ENDS,
  /// A job is given back without saying from whom.
  YIELD_OF_ANY_ACTIVATION,
  /// A checkpoint takes the place of the log while its records are not on disk.
  CHECKPOINT_WITHOUT_RECORDS,
  /// The replicas are told that an exporter has what it was not given yet.
  ACKNOWLEDGED_BEFORE_EXPORT,
  /// A history is taken to have what a snapshot has jumped over.
  ANSWERS_AFTER_SNAPSHOT,
  /// The position of a history outlives its rows.
  ANSWERS_AFTER_LOST_DISK,
  /// A history that cannot be written says nothing, and checkpoints go on.
  LOG_CUT_BY_FAILED_WRITER,
  /// A copy of a history is added to the rows that were there.
  DELETED_INSTANCE_COMES_BACK,
  /// What a survey finds is dated to that moment.
  MADE_UP_DATE,
  /// A history that is built from the state passes for whole.
  GAP_NOT_RECORDED
}
