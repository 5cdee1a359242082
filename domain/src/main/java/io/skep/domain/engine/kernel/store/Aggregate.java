package io.skep.domain.engine.kernel.store;

/// Rows that are stored as one, leave memory as one, and come back as one. This is the handle of
/// one that is in memory; [Aggregates] keeps it.
public final class Aggregate {
  private final long key;
  private final Kind kind;

  /// Where it was stored last.
  long place = Archive.NOWHERE;

  /// The checkpoints that had begun when it was used last.
  int usedIn;

  /// The checkpoint that has got it last.
  int givenTo = -1;

  /// What it is in, `null` if nothing.
  AggregateList list;

  Aggregate previous;
  Aggregate next;
  boolean ended;

  private long mostVariableBytes;
  private int elements;

  /// The sum of its rows' weights, and the sums that count it; `null` if there is none.
  long weight;

  private Weight process;
  private Weight tree;

  Aggregate(long key, Kind kind) {
    this.key = key;
    this.kind = kind;
  }

  /// What an aggregate is. Its place in this list is part of the stored form.
  public enum Kind {
    /// A published message that is kept.
    MESSAGE,
    /// A waiting for messages, on the partition of the correlation key.
    MESSAGE_SUBSCRIPTION,
    /// A process instance with all that it owns.
    INSTANCE,
    /// A version of a process. To bring one back takes as long as to read its file, so it leaves
    /// only if nobody asks for it, however many aggregates are in memory.
    DEFINITION,
    /// A version of decisions, a form or another file. Leaves like that of a process.
    RESOURCE,
    /// A business id that is in use, on its home partition.
    CLAIM,
    /// What is remembered of an import.
    RECEIPT,
    /// Some idempotency keys with their responses.
    KEY_PAGE,
    /// Some entries of the directory, which also stay in memory without it.
    DIRECTORY_PAGE,
    /// The copy of a start lock whose slot has moved away from the instance's partition.
    START_LOCK,
    /// A large value that variables of one root instance refer to.
    VALUE,
    /// A BPMN file that the versions of several processes refer to.
    FILE;

    /// Whether it was deployed: it never changes, and is dear to bring back.
    public boolean isDefinition() {
      return this == DEFINITION || this == RESOURCE || this == FILE;
    }
  }

  /// The version of a stored aggregate's layout, from its first byte.
  public static int layoutOf(int firstByte) {
    return firstByte >> 4;
  }

  /// Of the message, the subscription, or the process instance: given by this partition.
  public long key() {
    return key;
  }

  public Kind kind() {
    return kind;
  }

  /// The number of active element instances within a process instance, without itself.
  public int elements() {
    return elements;
  }

  public void addElements(int count) {
    elements += count;
  }

  /// The [Weight] of a process instance in bytes, as of the last [Journal#weigh].
  public long weight() {
    return weight;
  }

  void gain(long bytes) {
    weight += bytes;
    if (process != null) process.bytes += bytes;
    if (tree != null) tree.bytes += bytes;
  }

  /// The weight of its process, or `null`.
  public Weight process() {
    return process;
  }

  /// The weight of its root instance with all that belongs to it, or `null` if that is its own.
  public Weight tree() {
    return tree;
  }

  /// Takes its weight to another [#process].
  public void moveToProcess(Weight other) {
    process = move(process, other);
  }

  /// Takes its weight to another [#tree].
  public void moveToTree(Weight other) {
    tree = move(tree, other);
  }

  private Weight move(Weight from, Weight to) {
    if (from != null) from.bytes -= weight;
    if (to != null) to.bytes += weight;
    return to;
  }

  /// No less than its variables take. Not stored, and different on each replica: it saves
  /// measuring, and decides nothing.
  public long mostVariableBytes() {
    return mostVariableBytes;
  }

  public void setMostVariableBytes(long bytes) {
    mostVariableBytes = bytes;
  }
}
