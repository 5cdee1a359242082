package io.skep.domain.engine.process.variable;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.Aggregates;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.Table;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.variable.VariableEvent.*;
import io.skep.domain.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// The variables of each scope that has any, by the key of its element instance. Only
/// [io.skep.domain.engine.State#apply] calls apply.
public final class VariableTable {
  /// What a variable is counted with beside its name and its value.
  private static final int OVERHEAD_BYTES = 64;

  /// How many variables of a root instance are compared with a new large value, beside the one of
  /// the same name.
  private static final int MAX_COMPARED = 256;

  /// No JSON text is empty, so this marks a stored [ValueReference].
  private static final byte[] REFERENCE = {};

  private final Journal journal;
  private final Aggregates aggregates;
  private final ElementInstanceTable elements;
  private final Table<VariableScope> rows;

  private final ValueTable values;
  private final BooleanSupplier storesValuesOnce;

  /// @param storesValuesOnce whether all brokers can read a state that has a [ValueTable]
  public VariableTable(
      Journal journal,
      Aggregates aggregates,
      ElementInstanceTable elements,
      ValueTable values,
      BooleanSupplier storesValuesOnce) {
    this.values = values;
    this.storesValuesOnce = storesValuesOnce;
    this.journal = journal;
    this.elements = elements;
    this.aggregates = aggregates;
    rows = new Table<>(journal, aggregates);
  }

  /// The variables of a scope, or `null` if it has none.
  public VariableScope get(long scopeKey) {
    return rows.get(scopeKey);
  }

  public int size() {
    return rows.size();
  }

  /// The large values that variables refer to.
  public ValueTable values() {
    return values;
  }

  /// What a variable counts for towards the size of its instance.
  ///
  /// @param length of its value in bytes
  public static long bytesOf(String name, int length) {
    return (long) OVERHEAD_BYTES + name.length() + length;
  }

  /// The same for all members of a document.
  public static long bytesOf(JsonObject variables) {
    long bytes = 0;
    for (int i = 0; i < variables.size(); i++)
      bytes += bytesOf(variables.name(i), variables.length(i));
    return bytes;
  }

  /// No less than [#bytesOf(JsonObject)], without a look at the members.
  public static long mostBytesOf(JsonObject variables) {
    return (long) OVERHEAD_BYTES * variables.size() + variables.textLength();
  }

  /// What all variables of a process instance count for, with each [ValueUse] once. Takes as long
  /// as the instance is large.
  public long measure(long processInstanceKey) {
    long bytes = 0;
    var seen = new HashSet<ValueUse>();
    for (VariableScope scope : scopesOf(processInstanceKey)) {
      for (int i = 0; i < scope.size(); i++) {
        ValueUse use = ValueUse.of(scope, i);
        bytes += bytesOf(scope.name(i), use == null || seen.add(use) ? scope.length(i) : 0);
      }
    }
    // A turn that is taken back may bring back variables that it had removed.
    Aggregate owner = elements.get(processInstanceKey).owner();
    long before = owner.mostVariableBytes();
    journal.note((_, _) -> owner.setMostVariableBytes(before), 0, null);
    owner.setMostVariableBytes(bytes);
    return bytes;
  }

  /// The uses that several scopes of a process instance have. Takes as long as [#measure].
  public Set<ValueUse> repeatedUses(long processInstanceKey) {
    var seen = new HashSet<ValueUse>();
    var repeated = new HashSet<ValueUse>();
    for (VariableScope scope : scopesOf(processInstanceKey)) {
      for (int i = 0; i < scope.size(); i++) {
        ValueUse use = ValueUse.of(scope, i);
        if (use != null && !seen.add(use)) repeated.add(use);
      }
    }
    return repeated;
  }

  /// Whether a variable of a scope refers to a stored value.
  public boolean refersToValue(long scopeKey) {
    VariableScope scope = rows.get(scopeKey);
    for (int i = 0; scope != null && i < scope.size(); i++)
      if (scope.reference(i) != null) return true;
    return false;
  }

  private List<VariableScope> scopesOf(long processInstanceKey) {
    var scopes = new ArrayList<VariableScope>();
    var left = new ArrayDeque<ElementInstance>();
    left.add(elements.get(processInstanceKey));
    while (!left.isEmpty()) {
      ElementInstance at = left.removeLast();
      VariableScope scope = rows.get(at.key());
      if (scope != null) scopes.add(scope);
      for (long key = at.firstChild(); key != 0; key = left.getLast().nextSibling())
        left.add(elements.get(key));
    }
    return scopes;
  }

  private static void grow(VariableScope scope, long bytes) {
    Aggregate owner = scope.owner();
    if (bytes > 0) owner.setMostVariableBytes(owner.mostVariableBytes() + bytes);
  }

  public void apply(VariableEvent event) {
    switch (event) {
      case VariableCreated created -> {
        long scopeKey = created.scopeKey();
        if (!rows.has(scopeKey)) {
          Aggregate owner = aggregates.ofInstance(created.processInstanceKey());
          rows.insert(scopeKey, owner, new VariableScope());
        }
        VariableScope scope = rows.edit(scopeKey);
        JsonObject document = created.document();
        grow(scope, bytesOf(created.name(), document.length(created.member())));
        ValueReference reference = store(created);
        if (reference != null) scope.add(created.key(), created.name(), reference);
        else scope.add(created.key(), document, created.member());
      }
      case VariableUpdated updated -> {
        VariableScope scope = rows.edit(updated.scopeKey());
        int at = scope.indexOf(updated.name());
        ValueReference reference = store(updated);
        replacing(scope, at, updated.document().length(updated.member()));
        if (reference == null) scope.set(at, updated.value());
        else scope.set(at, reference);
      }
      case VariableEvent.ItemUpdated updated -> {
        VariableScope scope = rows.edit(updated.scopeKey());
        int at = scope.indexOf(updated.name());
        replacing(scope, at, updated.list().length());
        scope.set(at, updated.list());
      }
      case VariablesSet _ -> {}
    }
  }

  /// Gives up the former value of a variable.
  ///
  /// @param length of the new value in bytes
  private void replacing(VariableScope scope, int at, int length) {
    ValueReference former = scope.reference(at);
    // Other scopes may keep a stored value.
    grow(scope, former == null ? length - scope.length(at) : length);
    if (former != null) values.release(former);
  }

  /// Returns a new reference to the value, or `null` if the scope is to hold the value itself. The
  /// process scope of a root instance does so until a second variable gets the same value, so that
  /// most instances stay one aggregate.
  private ValueReference store(Assignment variable) {

    JsonObject document = variable.document();
    int member = variable.member();
    if (document.length(member) < JsonObject.LARGE_BYTES || !storesValuesOnce.getAsBoolean())
      return null;
    long rootKey = rootOf(variable.processInstanceKey());
    ValueReference known = values.referTo(rootKey, document, member);
    if (known != null) return known;
    int equal = indexOfValue(rows.get(rootKey), document, member);
    ValueReference ofSignal = equal < 0 ? values.referToSignalValue(document, member) : null;
    if (ofSignal != null) return ofSignal;
    if (equal < 0 && variable.scopeKey() == rootKey) return null;
    ValueReference added = values.add(rootKey, document, member, equal < 0 ? 1 : 2);
    if (equal >= 0) rows.edit(rootKey).set(equal, added);
    return added;
  }

  private long rootOf(long processInstanceKey) {
    long key = processInstanceKey;
    while (isCalled(key)) key = elements.get(elements.get(key).callerKey()).processInstanceKey();
    return key;
  }

  /// The place of a variable that holds the value of a member itself, -1 if none is found.
  private static int indexOfValue(VariableScope scope, JsonObject document, int member) {
    if (scope == null) return -1;
    int named = scope.indexOf(document.name(member));
    if (named >= 0 && holds(scope, named, document, member)) return named;
    for (int i = 0; i < Math.min(scope.size(), MAX_COMPARED); i++)
      if (holds(scope, i, document, member)) return i;
    return -1;
  }

  private static boolean holds(VariableScope scope, int i, JsonObject document, int member) {
    return scope.reference(i) == null && scope.hasValue(i, document, member);
  }

  private boolean isCalled(long scopeKey) {
    // The first variables of an instance come before it.
    ElementInstance instance = elements.get(scopeKey);
    return instance != null && instance.callerKey() != 0;
  }

  /// Variables end with their scope.
  public void apply(ElementEvent event) {
    switch (event) {
      case ElementEvent.ElementCompleted completed -> remove(completed.key());
      case ElementEvent.ElementTerminated terminated -> remove(terminated.key());
      default -> {}
    }
  }

  private void remove(long scopeKey) {
    VariableScope scope = rows.remove(scopeKey);
    for (int i = 0; scope != null && i < scope.size(); i++)
      if (scope.reference(i) != null) values.release(scope.reference(i));
  }

  public void forget(long scopeKey) {
    rows.forget(scopeKey);
  }

  public void write(long scopeKey, StateWriter out) {
    VariableScope scope = rows.get(scopeKey);
    int size = scope == null ? 0 : scope.size();
    out.writeInt(size);
    for (int i = 0; i < size; i++) {
      out.writeLong(scope.key(i)).writeText(scope.name(i));
      ValueReference reference = scope.reference(i);
      if (reference == null) out.writeBytes(scope.value(i));
      else out.writeBytes(REFERENCE).writeLong(reference.key()).writeInt(reference.length());
    }
  }

  public void load(long scopeKey, Aggregate owner, StateReader in) {
    int size = in.readCount();
    if (size == 0) return;
    var scope = new VariableScope();
    rows.load(scopeKey, owner, scope);
    for (int i = 0; i < size; i++) {
      long key = in.readLong();
      String name = in.readText();
      byte[] value = in.readBytes();
      if (value.length > 0) scope.add(key, name, value);
      else scope.add(key, name, new ValueReference(values, in.readLong(), in.readInt()));
      grow(scope, bytesOf(scope.name(i), scope.length(i)));
    }
  }
}
