package io.skep.domain.engine.process.deployment;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.kernel.due.DueIndex;
import io.skep.domain.engine.kernel.due.DueIndex.Kind;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.Table;
import io.skep.domain.engine.process.deployment.DeploymentEvent.*;
import java.util.ArrayList;
import java.util.List;

/// Deployments and deletions that wait for other partitions, by their keys. Only
/// [io.skep.domain.engine.State#apply] calls apply.
public final class DistributionTable {
  /// What formats 5 to 7 have in place of [#ANSWER]. A deployment of processes was 1.
  private static final int DELETION = 0;

  /// An answer in the form of its own follows.
  private static final int ANSWER = 2;

  private final Table<Distribution> rows;
  private final DueIndex due;

  public DistributionTable(Journal journal, DueIndex due) {
    this(new Table<>(journal), due);
  }

  private DistributionTable(Table<Distribution> rows, DueIndex due) {
    this.rows = rows;
    this.due = due;
  }

  /// The deployment, or `null` if it waits for nobody.
  public Distribution get(long deploymentKey) {
    return rows.get(deploymentKey);
  }

  /// Keys of all that wait, ascending.
  public long[] sortedKeys() {
    return rows.sortedKeys();
  }

  public void apply(DeploymentEvent event) {
    switch (event) {
      case DistributionStarted started ->
          insert(new Distribution(started, started.messages().clone()));
      case DistributionAcknowledged(long key, int partitionId) ->
          rows.edit(key).outstanding[partitionId] = 0;
      case DistributionEnded(long key) -> {
        Distribution ended = rows.remove(key);
        due.remove(ended.started().answerAtMs(), Kind.DEPLOYMENT, key);
      }
      case ProcessDeployed _,
          ProcessDeleted _,
          VersionDeployed _,
          VersionDeleted _,
          DecisionDeployed _,
          DecisionDeleted _,
          ResourcesDeployed _,
          ResourceDeleted _,
          FilesWithheld _,
          StartSubscriptionOpened _,
          StartSubscriptionClosed _ -> {}
    }
  }

  private void insert(Distribution distribution) {
    DistributionStarted started = distribution.started();
    rows.insert(started.key(), distribution);
    due.add(started.answerAtMs(), Kind.DEPLOYMENT, started.key());
  }

  public void write(StateWriter out) {
    out.writeInt(rows.size());
    for (long key : rows.sortedKeys()) {
      Distribution distribution = rows.get(key);
      DistributionStarted started = distribution.started();
      out.writeLong(key).writeLong(started.request());
      write(started.answer(), out);
      out.writeInt(started.messages().length);
      for (long number : started.messages()) out.writeLong(number);
      for (long number : distribution.outstanding) out.writeLong(number);
      out.writeLong(started.answerAtMs());
    }
  }

  public void read(StateReader in) {
    int count = in.readCount();
    for (int i = 0; i < count; i++) {
      long key = in.readLong();
      long request = in.readLong();
      Answer answer = readAnswer(key, in);
      int partitions = in.readCount();
      long[] messages = readNumbers(in, partitions);
      long[] outstanding = readNumbers(in, partitions);
      insert(
          new Distribution(
              new DistributionStarted(key, request, answer, messages, in.readLong()), outstanding));
    }
  }

  private static void write(Answer answer, StateWriter out) {
    out.writeByte(ANSWER);
    Answer.FORM.write(answer, out);
  }

  private static Answer readAnswer(long key, StateReader in) {
    int kind = in.readByte();
    if (kind == ANSWER) return Answer.FORM.read(in);
    if (kind == DELETION) return new Answer.Done(key);
    int count = in.readCount();
    var processes = new ArrayList<DeployedProcess>(count);
    for (int i = 0; i < count; i++) processes.add(DeployedProcess.read(in));
    return new Answer.ResourcesDeployed(key, processes, in.readText(), List.of());
  }

  private static long[] readNumbers(StateReader in, int count) {
    long[] numbers = new long[count];
    for (int i = 0; i < count; i++) numbers[i] = in.readLong();
    return numbers;
  }
}
