package io.skep.domain.engine.process.queue;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.Weight;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/// The [ProcessLoad] of each process, found without loading a definition or an instance. Nothing
/// here is stored: a restore counts the sizes from the index entries.
public final class ProcessLoads {
  /// After its expressions have taken this many steps, the further turns of a process in the same
  /// log entry are postponed. That is a third of what one expression may take.
  static final long ENTRY_BUDGET_STEPS = 1_000_000;

  /// The same after it has grown by this many elements. Otherwise an entry with a thousand starts
  /// of a loop would fill the heap before any hold could act.
  private static final long ENTRY_BUDGET_ELEMENTS = 5_000;

  /// The same after its [Weight] has grown by this much, which is about 5 MB of values.
  private static final long ENTRY_BUDGET_BYTES = 16 << 20;

  private final Journal journal;
  private final BooleanSupplier budgetsBytes;
  private final Map<ProcessName, ProcessLoad> byName = new LinkedHashMap<>();
  private final Long2ObjectHashMap<ProcessLoad> byDefinition = new Long2ObjectHashMap<>();
  private final List<ProcessLoad> touched = new ArrayList<>();
  private final Journal.Undoable ofInstances = (by, load) -> ((ProcessLoad) load).instances -= by;
  private final Journal.Undoable ofElements = (by, load) -> ((ProcessLoad) load).elements -= by;
  private final Journal.Undoable ofWaits = (by, load) -> ((ProcessLoad) load).waits -= by;

  /// Instances, elements, waits and weight by definition key, until [#restored].
  private final Long2ObjectHashMap<long[]> restoring = new Long2ObjectHashMap<>();

  private boolean hasExhausted;

  /// @param budgetsBytes whether all brokers apply the budget of new bytes
  public ProcessLoads(Journal journal, BooleanSupplier budgetsBytes) {
    this.budgetsBytes = budgetsBytes;
    this.journal = journal;
  }

  /// Lets [#of(long)] find a version that has no instance yet.
  public void register(DeployedProcess version) {
    var _ = of(version);
  }

  private ProcessLoad of(DeployedProcess version) {
    ProcessLoad known = byDefinition.get(version.key());
    if (known != null) return known;
    var name = new ProcessName(version.tenantId(), version.bpmnProcessId());
    ProcessLoad load = byName.computeIfAbsent(name, ProcessLoad::new);
    byDefinition.put(version.key(), load);
    // A deployment that is rolled back gives its key to another process.
    journal.note((key, _) -> byDefinition.remove(key), version.key(), null);
    return load;
  }

  /// The load of a version that has instances or start timers.
  public ProcessLoad of(long definitionKey) {
    return requireNonNull(byDefinition.get(definitionKey));
  }

  /// The weight of the process of a version that has instances; `null` before [#restored].
  public @Nullable Weight weightOf(long definitionKey) {
    ProcessLoad load = byDefinition.get(definitionKey);
    return load == null ? null : load.weight;
  }

  /// `null` if the process has not run on this partition since the broker started.
  public @Nullable ProcessLoad find(ProcessName name) {
    return byName.get(name);
  }

  /// All that [#find] finds.
  public Collection<ProcessLoad> all() {
    return Collections.unmodifiableCollection(byName.values());
  }

  /// Counts an element instance that begins or ends.
  ///
  /// @param isProcess whether it is a process instance
  /// @param by 1 or -1
  public void count(DeployedProcess version, boolean isProcess, int by) {
    ProcessLoad load = touch(of(version));
    if (isProcess) load.instances += by;
    else load.elements += by;
    journal.note(isProcess ? ofInstances : ofElements, by, load);
  }

  /// Changes [ProcessLoad#waits].
  public void countWaits(DeployedProcess version, int by) {
    ProcessLoad load = of(version);
    load.waits += by;
    journal.note(ofWaits, by, load);
  }

  /// Counts a restored instance. Call [#restored] after the last one.
  public void restore(long definitionKey, long elements, long waits) {
    long[] counts = restoredCounts(definitionKey);
    counts[0]++;
    counts[1] += elements;
    counts[2] += waits;
  }

  /// Counts the weight of a restored instance.
  public void restoreWeight(long definitionKey, long bytes) {
    restoredCounts(definitionKey)[3] += bytes;
  }

  private long[] restoredCounts(long definitionKey) {
    return restoring.computeIfAbsent(definitionKey, (long _) -> new long[4]);
  }

  /// Assigns the restored counts to their processes, whose definitions may have come later.
  public void restored(LongFunction<DeployedProcess> definitions) {
    restoring.forEachLong(
        (key, counts) -> {
          ProcessLoad load = of(definitions.apply(key));
          load.instances += counts[0];
          load.elements += counts[1];
          load.waits += counts[2];
          load.weight.add(counts[3]);
        });
    restoring.clear();
  }

  /// Adds the work of a step to its process.
  public void charge(
      DeployedProcess version, long records, long expressionSteps, boolean isBackgroundWork) {
    ProcessLoad load = touch(of(version));
    load.records += records;
    load.expressionSteps += expressionSteps;
    load.hasBackgroundWork |= isBackgroundWork;
  }

  /// Adds variables that a step has written to its process.
  public void wrote(DeployedProcess version, long bytes) {
    touch(of(version)).variableBytes += bytes;
  }

  private ProcessLoad touch(ProcessLoad load) {
    if (load.isTouched) return load;
    touched.add(load);
    load.elementsBeforeBudget = load.elements;
    load.bytesBeforeBudget = load.weightBytes();
    load.isTouched = true;
    return load;
  }

  /// Marks the processes that have exceeded their budget. Called after each turn, so that a single
  /// command always runs as far as it would without a budget.
  public void checkBudgets() {
    journal.weigh();
    for (int i = 0; i < touched.size(); i++) {
      ProcessLoad load = touched.get(i);
      load.isOutOfSteps = load.expressionSteps - load.stepsBeforeBudget > ENTRY_BUDGET_STEPS;
      load.isExhausted =
          load.isOutOfSteps
              || load.elements - load.elementsBeforeBudget > ENTRY_BUDGET_ELEMENTS
              || (load.weightBytes() - load.bytesBeforeBudget > ENTRY_BUDGET_BYTES
                  && budgetsBytes.getAsBoolean());
      hasExhausted |= load.isExhausted;
    }
  }

  /// Uses up the budget of a process that has grown in this entry, because one of its turns was too
  /// long to finish. Its other loops would also only begin, and all be in memory at once.
  public void endGrowth(DeployedProcess version) {
    touch(of(version)).elementsBeforeBudget -= ENTRY_BUDGET_ELEMENTS;
  }

  /// Gives all processes a new budget for their queues or timers, which new commands could
  /// otherwise keep from ever running.
  public void renewBudgets() {
    journal.weigh();
    for (int i = 0; i < touched.size(); i++) {
      ProcessLoad load = touched.get(i);
      load.stepsBeforeBudget = load.expressionSteps;
      load.elementsBeforeBudget = load.elements;
      load.bytesBeforeBudget = load.weightBytes();
      load.isOutOfSteps = false;
      load.isExhausted = false;
    }
    hasExhausted = false;
  }

  /// Whether any process [is exhausted][ProcessLoad#isExhausted].
  public boolean hasExhausted() {
    return hasExhausted;
  }

  /// The processes that have run or changed in the current entry. Do not change the list.
  public List<ProcessLoad> touched() {
    return touched;
  }

  /// Resets the work of all processes.
  public void beginEntry() {
    for (int i = 0; i < touched.size(); i++) {
      ProcessLoad load = touched.get(i);
      load.records = 0;
      load.expressionSteps = 0;
      load.stepsBeforeBudget = 0;
      load.variableBytes = 0;
      load.hasBackgroundWork = false;
      load.isOutOfSteps = false;
      load.isExhausted = false;
      load.isTouched = false;
    }
    touched.clear();
    hasExhausted = false;
  }
}
