package io.skep.domain.engine.process.variable;

import io.skep.domain.engine.kernel.store.Row;
import io.skep.domain.engine.kernel.store.Weight;
import io.skep.domain.json.ChunkedArray;
import io.skep.domain.json.JsonObject;
import java.util.Arrays;

/// The variables of one scope, in the order in which they were created.
///
/// Nearly always they are just what one document has brought. As long as they are, and are few, the
/// scope keeps that document; from then on names and values.
public final class VariableScope extends Row {
  /// Larger documents are taken apart, so that names are found by an index.
  private static final int FEW = 16;

  /// The first variable's key.
  private long firstKey;

  /// `null` as long as the others' keys count up from the first.
  private long[] keys;

  private int size;

  /// The variables are its first members. `null` if they are in [#members].
  private JsonObject document;

  /// `null` if they are in [#document].
  private Members members;

  private boolean shared;

  /// A running sum, because there can be very many variables.
  private long weightOfVariables;

  VariableScope() {}

  private VariableScope(VariableScope other) {
    firstKey = other.firstKey;
    keys = other.keys;
    size = other.size;
    document = other.document;
    members = other.members;
    weightOfVariables = other.weightOfVariables;
    shared = true;
  }

  @Override
  protected long weigh() {
    return Weight.SCOPE + weightOfVariables;
  }

  private static long weightOfName(String name) {
    return Weight.VALUE + Weight.of(name);
  }

  /// The weight of a value, unless the [ValueTable] counts it.
  private long weightOfValue(int i) {
    return reference(i) == null ? Weight.of(length(i)) : 0;
  }

  @Override
  protected VariableScope copy() {
    return new VariableScope(this);
  }

  public int size() {
    return size;
  }

  public long key(int i) {
    return keys == null ? firstKey + i : keys[i];
  }

  public String name(int i) {
    return members == null ? document.name(i) : members.name(i);
  }

  /// Not to be written to.
  public byte[] value(int i) {
    return members == null ? document.value(i) : members.value(i);
  }

  /// How many bytes a value has.
  public int length(int i) {
    return members == null ? document.length(i) : members.length(i);
  }

  /// A value whose items are to be changed, `null` if it is no array.
  public ChunkedArray array(int i) {
    ChunkedArray kept = members == null ? null : members.array(i);
    if (kept != null) return kept;
    byte[] value = value(i);
    return value[0] == '[' ? ChunkedArray.of(value) : null;
  }

  /// Whether a variable has the value of a document's member.
  public boolean hasValue(int i, JsonObject of, int member) {
    return members == null
        ? document.hasValue(i, of, member)
        : of.length(member) == length(i) && of.hasValue(member, members.value(i));
  }

  /// `null` if the value is not in the [ValueTable].
  ValueReference reference(int i) {
    return members == null ? null : members.reference(i);
  }

  /// The document that has all variables and no other members, `null` if there is none.
  JsonObject document() {
    return document != null && document.size() == size ? document : null;
  }

  void appendTo(JsonObject.Builder object, int i) {
    if (members == null) object.append(document.name(i), document, i);
    else object.append(members.name(i), members.value(i));
  }

  /// The place of a name, -1 if it is not here.
  public int indexOf(String name) {
    if (members != null) return members.indexOf(name);
    for (int i = 0; i < size; i++) if (document.name(i).equals(name)) return i;
    return -1;
  }

  /// Adds a variable that is a member of a document.
  void add(long key, JsonObject from, int member) {
    unshare();
    if (size == 0 && from.size() <= FEW) document = from;
    if (document == from && member == size) {
      addKey(key);
    } else {
      takeApart();
      addKey(key);
      members.add(from, member);
    }
    weightOfVariables += weightOfName(from.name(member)) + Weight.of(from.length(member));
  }

  /// Adds a variable.
  void add(long key, String name, ValueReference value) {
    unshare();
    takeApart();
    addKey(key);
    members.add(name, value);
    weightOfVariables += weightOfName(name) + weightOfValue(size - 1);
  }

  void add(long key, String name, byte[] value) {
    unshare();
    takeApart();
    addKey(key);
    members.add(name, value);
    weightOfVariables += weightOfName(name) + weightOfValue(size - 1);
  }

  void set(int i, byte[] value) {
    unshare();
    takeApart();
    weightOfVariables -= weightOfValue(i);
    members.set(i, value);
    weightOfVariables += weightOfValue(i);
  }

  void set(int i, ChunkedArray value) {
    unshare();
    takeApart();
    weightOfVariables -= weightOfValue(i);
    members.set(i, value);
    weightOfVariables += weightOfValue(i);
  }

  void set(int i, ValueReference value) {
    unshare();
    takeApart();
    weightOfVariables -= weightOfValue(i);
    members.set(i, value);
    weightOfVariables += weightOfValue(i);
  }

  private void addKey(long key) {
    if (size == 0) firstKey = key;
    if (keys == null && key != firstKey + size) {
      keys = new long[2 * size];
      for (int i = 0; i < size; i++) keys[i] = firstKey + i;
    }
    if (keys != null) {
      if (size == keys.length) keys = Arrays.copyOf(keys, 2 * size);
      keys[size] = key;
    }
    size++;
  }

  private void takeApart() {
    if (members != null) return;
    members = new Members(size);
    for (int i = 0; i < size; i++) members.add(document.name(i), document.value(i));
    document = null;
  }

  private void unshare() {
    if (!shared) return;
    if (keys != null) keys = keys.clone();
    if (members != null) members = members.copy();
    shared = false;
  }
}
