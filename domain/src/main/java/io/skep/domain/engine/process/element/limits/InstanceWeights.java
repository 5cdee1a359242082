package io.skep.domain.engine.process.element.limits;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.Aggregates;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.Weight;
import java.util.Arrays;
import java.util.function.LongFunction;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;
import org.jspecify.annotations.Nullable;

/// Adds up the [Weight] of each root instance with its called instances and its large values, and
/// that of each process. It includes what is evicted, and loads nothing. Nothing here is stored: a
/// restore adds up the index entries.
public final class InstanceWeights {
  private final Journal journal;
  private final Aggregates aggregates;

  /// By the key of each instance in the tree. Most instances call nothing and have no stored value,
  /// and so have no tree.
  private final Long2ObjectHashMap<Tree> trees = new Long2ObjectHashMap<>();

  /// Until [#restored]: the key and definition key of each root with a tree, in pairs.
  private LongArrayList restoredRoots = new LongArrayList();

  /// Until [#restored], by the key of a called instance.
  private Long2LongHashMap restoredCallers = new Long2LongHashMap(0);

  private Long2LongHashMap restoredWeights = new Long2LongHashMap(0);

  /// A root instance, the instances that it has called, and its large values.
  private static final class Tree extends Weight {
    final long rootKey;

    /// The part of the weight that belongs to values, and so counts toward the root's process.
    long ofValues;

    @Nullable Weight process;

    Tree(long rootKey) {
      this.rootKey = rootKey;
    }

    void addValues(long bytes) {
      add(bytes);
      ofValues += bytes;
      if (process != null) process.add(bytes);
    }
  }

  public InstanceWeights(Journal journal, Aggregates aggregates) {
    this.journal = journal;
    this.aggregates = aggregates;
  }

  /// The weight of an instance's whole tree, in bytes.
  public long ofTree(Aggregate instance) {
    journal.weigh();
    Weight tree = instance.tree();
    return tree == null ? instance.weight() : tree.bytes();
  }

  /// The key of the root instance of a process instance.
  public long rootKeyOf(Aggregate instance) {
    return instance.tree() instanceof Tree tree ? tree.rootKey : instance.key();
  }

  /// Counts an instance toward another process.
  ///
  /// @param process `null` for none
  public void countIn(Aggregate instance, @Nullable Weight process) {
    journal.note((_, before) -> moveTo(instance, (Weight) before), 0, instance.process());
    moveTo(instance, process);
  }

  private static void moveTo(Aggregate instance, @Nullable Weight process) {
    instance.moveToProcess(process);
    if (!(instance.tree() instanceof Tree tree) || tree.rootKey != instance.key()) return;
    if (tree.process != null) tree.process.add(-tree.ofValues);
    tree.process = process;
    if (process != null) process.add(tree.ofValues);
  }

  /// Adds a new instance to the tree of its caller.
  public void called(Aggregate instance, Aggregate caller) {
    join(instance, treeOf(caller));
  }

  /// Removes an instance that has ended from its tree.
  public void ended(Aggregate instance) {
    if (instance.tree() != null) join(instance, null);
  }

  /// Counts a large value that is stored for a root instance.
  ///
  /// @param bytes its weight; negative if it is removed
  public void addValue(long rootKey, long bytes) {
    Tree known = trees.get(rootKey);
    // The variables of a root instance end after it.
    if (known == null && bytes < 0) return;
    Tree tree = known == null ? treeOf(aggregates.ofInstance(rootKey)) : known;
    tree.addValues(bytes);
    journal.note((added, _) -> tree.addValues(-added), bytes, null);
  }

  private Tree treeOf(Aggregate instance) {
    if (instance.tree() instanceof Tree known) return known;
    var tree = new Tree(instance.key());
    tree.process = instance.process();
    join(instance, tree);
    return tree;
  }

  private void join(Aggregate instance, @Nullable Tree tree) {
    journal.note((_, before) -> put(instance, (Tree) before), 0, instance.tree());
    put(instance, tree);
  }

  private void put(Aggregate instance, @Nullable Tree tree) {
    instance.moveToTree(tree);
    if (tree == null) trees.remove(instance.key());
    else trees.put(instance.key(), tree);
  }

  /// Connects an instance that is being loaded to the sums that count it.
  ///
  /// @param process `null` during a restore
  public void loading(Aggregate instance, @Nullable Weight process) {
    instance.moveToProcess(process);
    instance.moveToTree(trees.get(instance.key()));
  }

  /// Restores a root instance that has called instances or large values.
  public void restoreRoot(long key, long definitionKey, long bytes) {
    trees.computeIfAbsent(key, (long root) -> new Tree(root)).add(bytes);
    restoredRoots.addLong(key);
    restoredRoots.addLong(definitionKey);
  }

  /// Restores a called instance.
  ///
  /// @param callerKey of the call activity's element instance
  public void restoreCalled(long key, long callerKey, long bytes) {
    restoredCallers.put(key, callerKey);
    restoredWeights.put(key, bytes);
  }

  /// Restores a large value of a root instance.
  public void restoreValue(long rootKey, long bytes) {
    trees.computeIfAbsent(rootKey, (long root) -> new Tree(root)).addValues(bytes);
  }

  /// Ends a restore.
  ///
  /// @param processes finds the weight of a process by the key of a version
  public void restored(LongFunction<Weight> processes) {
    for (int i = 0; i < restoredRoots.size(); i += 2) {
      Tree tree = requireNonNull(trees.get(restoredRoots.getLong(i)));
      Weight process = processes.apply(restoredRoots.getLong(i + 1));
      tree.process = process;
      process.add(tree.ofValues);
    }
    // A caller has a lower key than the instance that it calls.
    long[] called = restoredCallers.keySet().stream().mapToLong(Long::longValue).toArray();
    Arrays.sort(called);
    for (long key : called) {
      Tree tree = requireNonNull(trees.get(aggregates.evictedOwnerOf(restoredCallers.get(key))));
      tree.add(restoredWeights.get(key));
      trees.put(key, tree);
    }
    restoredRoots = new LongArrayList();
    restoredCallers = new Long2LongHashMap(0);
    restoredWeights = new Long2LongHashMap(0);
  }
}
