package io.skep.domain.engine.process.businessid;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAtOnce;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Three partitions, as a gateway and an operator drive them.
final class IdCluster {
  static final long HOUR_MS = 3_600_000;

  final Partitions partitions = new Partitions(3);

  EngineFixture get(int partitionId) {
    return partitions.get(partitionId);
  }

  /// A text whose hash leads to a partition.
  String idOf(int partitionId) {
    return partitions.correlationKeyOf(partitionId);
  }

  void setUnique(boolean isOn) {
    get(1).process(new BusinessIdCommand.ConfigureUniqueness(isOn));
    partitions.settle();
  }

  /// Follows one redirection.
  Answer create(int partitionId, String processId, String businessId) {
    var create =
        EngineFixture.createCommand(processId, "{\"id\":\"%s\"}".formatted(idOf(2)))
            .with(List.of(), new InstanceDetails(List.of(), businessId, List.of()));
    Answer answer = get(partitionId).process(create).answer();
    return answer instanceof Answer.Redirected(int home)
        ? get(home).process(create).answer()
        : answer;
  }

  long created(int partitionId, String processId, String businessId) {
    return assertInstanceOf(
            Answer.InstanceCreated.class, create(partitionId, processId, businessId))
        .processInstanceKey();
  }

  Answer send(String name, String correlationKey, String businessId, long timeToLiveMs) {
    var message =
        new PublishMessage(name, correlationKey, timeToLiveMs, "", json("{}"), TENANT, businessId);
    return partitions.ofCorrelationKey(correlationKey).process(message).answer();
  }

  void publish(String name, String correlationKey, String businessId, long timeToLiveMs) {
    assertInstanceOf(Answer.Done.class, send(name, correlationKey, businessId, timeToLiveMs));
    partitions.settle();
  }

  /// The answer, whenever it comes.
  Answer correlate(String name, String correlationKey, String businessId) {
    EngineFixture partition = partitions.ofCorrelationKey(correlationKey);
    Answer answer =
        partition
            .process(new CorrelateAtOnce(name, correlationKey, json("{}"), TENANT, businessId))
            .answer();
    partitions.settle();
    return answer != null ? answer : partition.replies().getLast().answer();
  }

  void cancel(long key) {
    partitions.ofKey(key).cancel(key);
    partitions.settle();
  }

  boolean isRunning(long key) {
    return partitions.ofKey(key).isRunning(key);
  }

  /// The running instances of a process on all partitions.
  List<ElementInstance> running(String processId) {
    var running = new ArrayList<ElementInstance>();
    for (int id = 1; id <= partitions.count(); id++) running.addAll(get(id).elements(processId));
    return running;
  }

  List<String> businessIds(String processId) {
    return running(processId).stream().map(root -> root.details().businessId()).sorted().toList();
  }

  void restart() {
    for (int id = 1; id <= partitions.count(); id++) get(id).restart();
  }

  void pass(Duration span) {
    for (int id = 1; id <= partitions.count(); id++) get(id).pass(span);
    partitions.settle();
  }
}
