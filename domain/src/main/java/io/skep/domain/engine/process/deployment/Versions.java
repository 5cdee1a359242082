package io.skep.domain.engine.process.deployment;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.SortedKeys;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// An index of the versions of all deployed resources of one kind, by ID. Version numbers are never
/// reused.
///
/// IDs are qualified with their tenant by [io.skep.domain.engine.Tenants#qualify].
final class Versions implements Journal.Undoable {
  private final Map<String, TreeMap<Integer, Version>> byId = new HashMap<>();

  /// The highest version that was deleted, by id.
  private final Map<String, Integer> lastDeleted = new TreeMap<>();

  private final SortedKeys keys = new SortedKeys();
  private final Journal journal;
  private int size;

  Versions(Journal journal) {
    this.journal = journal;
  }

  /// @param number counts from 1 for each id
  /// @param tag empty if it has none
  /// @param deploymentKey 0 if it is not known
  record Version(String id, int number, long key, String tag, long deploymentKey) {
    Version {
      // One copy for all versions and partitions, whether they were deployed or restored.
      id = id.intern();
      tag = tag.intern();
    }

    void write(StateWriter out) {
      out.writeText(id).writeInt(number).writeLong(key).writeText(tag).writeLong(deploymentKey);
    }

    static Version read(StateReader in) {
      return new Version(in.readText(), in.readInt(), in.readLong(), in.readText(), in.readLong());
    }
  }

  private sealed interface Change {}

  private record Added(Version version) implements Change {}

  /// @param lastDeleted the value before the removal, `null` if there was none
  private record Removed(Version version, Integer lastDeleted) implements Change {}

  int size() {
    return size;
  }

  /// The lowest key above the given one, [Long#MAX_VALUE] if there is none.
  long keyAbove(long key) {
    return keys.above(key, Long.MAX_VALUE);
  }

  /// The qualified ids that have a version, in no certain order.
  Set<String> ids() {
    return Collections.unmodifiableSet(byId.keySet());
  }

  /// The key of the newest version, withheld or not; 0 if there is none.
  long newest(String id) {
    var versions = byId.get(id);
    return versions == null ? 0 : versions.lastEntry().getValue().key;
  }

  /// The default version of a process, `null` if there is none.
  Version latest(String id, Rollouts rollouts) {
    return newest(id, each -> !rollouts.withholds(id, each.number, each.deploymentKey));
  }

  /// The newest version that a test accepts, `null` if there is none.
  Version newest(String id, Predicate<Version> test) {
    var versions = byId.get(id);
    if (versions == null) return null;
    for (var at = versions.lastEntry(); at != null; at = versions.lowerEntry(at.getKey()))
      if (test.test(at.getValue())) return at.getValue();
    return null;
  }

  /// The versions with a higher number, ascending.
  Collection<Version> above(String id, int number) {
    var versions = byId.get(id);
    return versions == null ? List.of() : versions.tailMap(number, false).values();
  }

  /// The versions of an ID, descending.
  Collection<Version> newestFirst(String id) {
    var versions = byId.get(id);
    return versions == null ? List.of() : versions.descendingMap().values();
  }

  /// Visits all versions, in no certain order.
  void forEach(Consumer<Version> visitor) {
    byId.values().forEach(versions -> versions.values().forEach(visitor));
  }

  /// The key of a version, 0 if there is none.
  long of(String id, int number) {
    var versions = byId.get(id);
    Version version = versions == null ? null : versions.get(number);
    return version == null ? 0 : version.key;
  }

  /// The key of the version that an element refers to, 0 if there is none.
  ///
  /// @param deploymentKey of the element's process
  /// @param isWithheld such a version is not the latest, and has a tag only if no other has it
  long of(String id, Binding binding, long deploymentKey, Predicate<Version> isWithheld) {
    Predicate<Version> isMeant =
        switch (binding.kind()) {
          case LATEST -> isWithheld.negate();
          case DEPLOYMENT -> each -> deploymentKey != 0 && each.deploymentKey == deploymentKey;
          case VERSION_TAG -> each -> each.tag.equals(binding.versionTag());
        };
    Version found = newest(id, isMeant);
    if (found == null) return 0;
    if (binding.kind() != Binding.Kind.VERSION_TAG || !isWithheld.test(found)) return found.key;
    Version released = newest(id, isMeant.and(isWithheld.negate()));
    return released == null ? found.key : released.key;
  }

  /// The number that the next version gets.
  int next(String id) {
    var versions = byId.get(id);
    int highest = versions == null ? 0 : versions.lastKey();
    return Math.max(highest, lastDeleted.getOrDefault(id, 0)) + 1;
  }

  void add(Version version) {
    load(version);
    journal.note(this, 0, new Added(version));
  }

  void remove(Version version) {
    take(version);
    journal.note(this, 0, new Removed(version, lastDeleted.get(version.id)));
    lastDeleted.merge(version.id, version.number, Math::max);
  }

  /// Adds a version without an entry in the undo journal, as when the state is restored.
  void load(Version version) {
    byId.computeIfAbsent(version.id, _ -> new TreeMap<>()).put(version.number, version);
    keys.add(version.key);
    size++;
  }

  private void take(Version version) {
    var versions = byId.get(version.id);
    versions.remove(version.number);
    if (versions.isEmpty()) byId.remove(version.id);
    keys.remove(version.key);
    size--;
  }

  @Override
  public void undo(long key, Object value) {
    switch ((Change) value) {
      case Added(Version version) -> take(version);
      case Removed(Version version, Integer before) -> {
        load(version);
        if (before == null) lastDeleted.remove(version.id);
        else lastDeleted.put(version.id, before);
      }
    }
  }

  /// Writes the highest deleted version number of each ID, which no stored version contains.
  void write(StateWriter out) {
    out.writeInt(lastDeleted.size());
    lastDeleted.forEach((id, number) -> out.writeText(id).writeInt(number));
  }

  void read(StateReader in) {
    int ids = in.readCount();
    for (int i = 0; i < ids; i++) lastDeleted.put(in.readText(), in.readInt());
  }
}
