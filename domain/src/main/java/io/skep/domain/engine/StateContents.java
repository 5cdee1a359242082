package io.skep.domain.engine;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.Aggregate.Kind;
import io.skep.domain.engine.kernel.store.Aggregates;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.ElementInstance;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/// What an aggregate is made of, over all tables: how it is written and read as one. Equal
/// aggregates give equal bytes.
final class StateContents implements Aggregates.Contents {
  /// The first byte of an aggregate is its kind and, in the upper half, the version of its layout,
  /// 0 for all that format 5 wrote. This is the newest layout of a kind.
  private static int layoutOf(Kind kind) {
    if (kind == Kind.DEFINITION) return 2;
    return kind == Kind.INSTANCE ? 1 : 0;
  }

  private static final Kind[] KINDS = Kind.values();

  /// The layout of a message or subscription that has moved here. It begins with the original key.
  private static final int MOVED_LAYOUT = 1;

  private final State state;
  private final IndexEntries indexEntries;

  /// Whether aggregates are loaded only to be indexed. Definitions are not parsed for that.
  private boolean restoring;

  StateContents(State state) {
    this.state = state;
    indexEntries = new IndexEntries(state, this);
  }

  IndexEntries indexEntries() {
    return indexEntries;
  }

  /// From now on definitions may come after their instances, until [#restored].
  void restoring() {
    restoring = true;
  }

  /// Everything is there.
  ///
  /// @throws CorruptStateException if the definition of an instance is missing
  void restored() {
    restoring = false;
    state.processes().joinFiles();
    for (long key : state.elements().instantiated()) {
      if (state.processes().has(key)) continue;
      throw new CorruptStateException(
          "Expected process definition %d, of which there are instances, but there is none"
              .formatted(key));
    }
  }

  @Override
  public Kind kindOf(byte[] bytes) {
    return kindOf(bytes[0] & 0x0F);
  }

  static Kind kindOf(int kind) {
    if (kind < KINDS.length) return KINDS[kind];
    throw new CorruptStateException(
        "Expected an aggregate of kind 0 to %d, but it is %d".formatted(KINDS.length - 1, kind));
  }

  @Override
  public void write(Aggregate aggregate, StateWriter out) {
    long key = aggregate.key();
    out.writeByte(layoutOf(aggregate) << 4 | aggregate.kind().ordinal());
    switch (aggregate.kind()) {
      case MESSAGE -> state.messages().write(key, out);
      case CLAIM -> state.claims().write(key, out);
      case START_LOCK -> state.startLocks().writeCopy(key, out);
      case RECEIPT -> state.receipts().write(key, out);
      case VALUE -> state.variables().values().write(key, out);
      case KEY_PAGE -> state.idempotencyKeys().write(key, out);
      case DIRECTORY_PAGE -> state.directory().write(key, out);
      case MESSAGE_SUBSCRIPTION -> state.messageSubscriptions().write(key, out);
      case INSTANCE -> writeInstance(root(aggregate), out);
      case DEFINITION -> state.processes().write(key, out);
      case FILE -> state.processes().files().write(key, out);
      case RESOURCE -> state.resources().write(key, out);
    }
  }

  private int layoutOf(Aggregate aggregate) {
    if (aggregate.kind() == Kind.DEFINITION) return state.processes().layoutOf(aggregate.key());
    return hasMoved(aggregate) ? MOVED_LAYOUT : layoutOf(aggregate.kind());
  }

  private boolean hasMoved(Aggregate aggregate) {
    return aggregate.kind() == Kind.MESSAGE
        ? state.messages().hasMoved(aggregate.key())
        : canMove(aggregate.kind()) && state.messageSubscriptions().hasMoved(aggregate.key());
  }

  private static boolean canMove(Kind kind) {
    return kind == Kind.MESSAGE || kind == Kind.MESSAGE_SUBSCRIPTION;
  }

  private ElementInstance root(Aggregate aggregate) {
    return state.elements().get(aggregate.key());
  }

  private void writeInstance(ElementInstance root, StateWriter out) {
    out.writeLong(root.definition().key());
    state.awaitedResults().write(root.key(), out);
    state.startLocks().write(root.key(), out);
    writeElement(root, out);
  }

  /// An element instance, all that belongs to it, and then its children.
  private void writeElement(ElementInstance instance, StateWriter out) {
    state.elements().write(instance, out);
    state.variables().write(instance.key(), out);
    int children = 0;
    for (ElementInstance child = first(instance); child != null; child = next(child)) children++;
    out.writeInt(children);
    for (ElementInstance child = first(instance); child != null; child = next(child))
      writeElement(child, out);
  }

  private ElementInstance first(ElementInstance scope) {
    return scope.firstChild() == 0 ? null : state.elements().get(scope.firstChild());
  }

  private ElementInstance next(ElementInstance child) {
    return child.nextSibling() == 0 ? null : state.elements().get(child.nextSibling());
  }

  @Override
  public void load(Aggregate aggregate, byte[] bytes) {
    var in = new StateReader(bytes);
    int layout = readLayout(aggregate.kind(), in);
    boolean hasMoved = layout == MOVED_LAYOUT;
    switch (aggregate.kind()) {
      case MESSAGE -> state.messages().load(aggregate, hasMoved, in);
      case START_LOCK -> state.startLocks().load(in.readLong(), aggregate, in);
      case CLAIM -> state.claims().load(aggregate, in);
      case RECEIPT -> state.receipts().load(aggregate, in);
      case VALUE -> state.variables().values().load(aggregate, in);
      case KEY_PAGE -> state.idempotencyKeys().load(aggregate, in);
      case DIRECTORY_PAGE -> state.directory().load(aggregate, in);
      case MESSAGE_SUBSCRIPTION -> state.messageSubscriptions().load(aggregate, hasMoved, in);
      case INSTANCE -> loadInstance(aggregate, layout, in);
      case DEFINITION -> state.processes().load(aggregate, layout, in);
      case FILE -> state.processes().files().load(aggregate, in);
      case RESOURCE -> state.resources().load(aggregate, in, !restoring);
    }
    checkEnd(in);
  }

  /// Reads the first byte of a record.
  static int readLayout(Kind kind, StateReader in) {
    int layout = Aggregate.layoutOf(in.readByte());
    if (layout <= (canMove(kind) ? MOVED_LAYOUT : layoutOf(kind))) return layout;
    throw new CorruptStateException(
        "Expected a %s in a layout that this version knows, but it is %d: it was written by a newer version"
            .formatted(kind, layout));
  }

  static void checkEnd(StateReader in) {
    if (!in.atEnd())
      throw new CorruptStateException("Expected the end of an aggregate, but there is more");
  }

  private void loadInstance(Aggregate aggregate, int layout, StateReader in) {
    long key = aggregate.key();
    long definitionKey = in.readLong();
    ProcessDefinition definition = definition(definitionKey);
    if (definition == null) {
      throw new CorruptStateException(
          "Expected process definition %d of instance %d, but there is none"
              .formatted(definitionKey, key));
    }
    if (layout == 0) state.awaitedResults().loadFormat5(key, aggregate, in);
    else state.awaitedResults().load(key, aggregate, in);
    state.startLocks().load(key, aggregate, in);
    if (layout == 0) new InstanceFormat5(state, in, aggregate, definition).load(0);
    else loadElement(in, aggregate, 0, definition);
  }

  private ProcessDefinition definition(long key) {
    return restoring ? StandIn.of(key) : state.processes().ofInstance(key);
  }

  private void loadElement(
      StateReader in, Aggregate aggregate, long scopeKey, ProcessDefinition definition) {
    long key = state.elements().load(in, aggregate, scopeKey, definition).key();
    state.variables().load(key, aggregate, in);
    int children = in.readCount();
    for (int i = 0; i < children; i++) loadElement(in, aggregate, key, definition);
  }

  @Override
  public void writeIndexEntry(Aggregate aggregate, StateWriter out) {
    indexEntries.write(aggregate, out);
  }

  @Override
  public void forEachKey(Aggregate aggregate, LongConsumer keys) {
    if (aggregate.kind() == Kind.RESOURCE) state.resources().forEachKey(aggregate.key(), keys);
    if (aggregate.kind() != Kind.INSTANCE) return;
    walk(
        root(aggregate),
        instance -> {
          if (instance.scopeKey() != 0) keys.accept(instance.key());
          for (int i = 0; i < instance.partCount(); i++) keys.accept(instance.partKey(i));
        });
  }

  @Override
  public void forget(Aggregate aggregate) {
    switch (aggregate.kind()) {
      case MESSAGE -> state.messages().forget(aggregate.key());
      case CLAIM -> state.claims().forget(aggregate.key());
      case START_LOCK -> state.startLocks().forget(aggregate.key());
      case RECEIPT -> state.receipts().forget(aggregate.key());
      case VALUE -> state.variables().values().forget(aggregate.key());
      case KEY_PAGE -> state.idempotencyKeys().forget(aggregate.key());
      case DIRECTORY_PAGE -> state.directory().forget(aggregate.key());
      case MESSAGE_SUBSCRIPTION -> state.messageSubscriptions().forget(aggregate.key());
      case INSTANCE -> {
        state.awaitedResults().forget(aggregate.key());
        state.startLocks().forget(aggregate.key());
        walk(root(aggregate), this::forgetElement);
      }
      case DEFINITION -> state.processes().forget(aggregate.key());
      case FILE -> state.processes().files().forget(aggregate.key());
      case RESOURCE -> state.resources().forget(aggregate.key());
    }
  }

  @Override
  public boolean isNeeded(Aggregate definition) {
    // A version in memory has its own reference to the content.
    if (definition.kind() == Kind.FILE) return false;
    return definition.kind() == Kind.RESOURCE
        ? state.resources().isLatest(definition.key())
        : state.processes().isLatest(definition.key());
  }

  private void forgetElement(ElementInstance instance) {
    state.variables().forget(instance.key());
    state.elements().forget(instance);
  }

  /// Visits an element instance after all that live in it.
  private void walk(ElementInstance instance, Consumer<ElementInstance> visitor) {
    for (ElementInstance child = first(instance); child != null; ) {
      ElementInstance next = next(child);
      walk(child, visitor);
      child = next;
    }
    visitor.accept(instance);
  }
}
