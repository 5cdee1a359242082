package io.skep.domain.engine;

/// A change in the behavior of commands that this release adds, or one that belongs to the
/// [ModelRules] of a deployed version. A log entry always runs under the rules of its own logic
/// version, so that replicas and replays agree. Deciders choose with [Turn#has].
///
/// With the next release, the behavior before a feature becomes a constant of [Replayed].
public enum Feature {
  // The rules of a version.

  /// The source of a mapping reads what it reads in Camunda, also if an earlier mapping has set a
  /// member of the same variable.
  MAPPINGS_AS_ONE_CONTEXT(17, Scope.VERSION),

  /// A decision that a client evaluates, and the timer or condition of a start event, see the
  /// cluster variables of their tenant.
  TENANT_VARIABLES_WITHOUT_INSTANCE(17, Scope.VERSION),

  /// All connectors follow one rule for failures. Errors within a response, incomplete responses of
  /// a language model and null texts are failures too.
  CONNECTOR_FAILURE_RULE(17, Scope.VERSION),

  /// Expressions give the results of the DMN standard where the FEEL library does not.
  STANDARD_EXPRESSIONS(18, Scope.VERSION),

  /// Decision tables give the results of the DMN standard where the DMN library does not.
  STANDARD_DECISIONS(18, Scope.VERSION),

  /// A date or cycle around a job or user task that a catch-up has withheld leaves time for that
  /// work, and keeps its place in the order of events.
  DATES_OF_WITHHELD_WORK(18, Scope.VERSION),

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
