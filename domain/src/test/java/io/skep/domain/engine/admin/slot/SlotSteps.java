package io.skep.domain.engine.admin.slot;

import io.skep.domain.cluster.Slots;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import java.util.stream.IntStream;

/// What the tests of slot moves share.
final class SlotSteps {
  private SlotSteps() {}

  /// A key whose slot is on the given partitions after one, two and more partitions were added.
  static String keyOn(int initialPartitions, int... owners) {
    var slots = new Slots(initialPartitions);
    for (int i = 0; ; i++) {
      int slot = slots.of("key" + i);
      if (IntStream.range(0, owners.length)
          .allMatch(at -> slots.owner(slot, initialPartitions + at + 1) == owners[at]))
        return "key" + i;
    }
  }

  /// A process that starts with a message of its own name, and has the task `work`.
  static ModelBuilder onMessage(String processId) {
    return ModelBuilder.process(processId)
        .startOnMessage("start", processId)
        .task("work")
        .end("end");
  }

  static void follow(int logicVersion, Partitions partitions) {
    for (int id = 1; id <= partitions.count(); id++) partitions.get(id).follow(logicVersion);
  }

  /// Sends a command to a partition, and follows redirections as a gateway does.
  static Answer send(int partitionId, Command command, Partitions partitions) {
    Answer answer = new Answer.Redirected(partitionId);
    for (int hops = 0; hops < 6 && answer instanceof Answer.Redirected(int next); hops++) {
      answer = partitions.get(next).process(command).answer();
      partitions.settle();
      if (answer == null) answer = partitions.get(next).replies().getLast().answer();
    }
    return answer;
  }
}
