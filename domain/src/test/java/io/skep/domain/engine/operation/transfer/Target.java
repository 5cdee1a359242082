package io.skep.domain.engine.operation.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Answer.InstanceImported;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Transfers;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// A cluster that imports instances of the process `order`, written with ' for ".
final class Target {
  final Partitions partitions;

  Target(int partitionCount) {
    partitions = new Partitions(partitionCount);
  }

  /// @param members of the root, beside its head
  static JsonObject instance(String id, String members) {
    return EngineFixture.json(
        "{'formatVersion':1,'source':'old','id':'%s','process':{'id':'order','version':1},%s}"
            .formatted(id, members)
            .replace('\'', '"'));
  }

  InstanceImported send(String id, String members, ImportOptions options) {
    InstanceImported result = Transfers.install(partitions, instance(id, members), options);
    partitions.settle();
    return result;
  }

  InstanceImported send(String id, String members) {
    return send(id, members, ImportOptions.USUAL);
  }

  /// Gives the new key.
  long install(String id, String members) {
    InstanceImported result = send(id, members);
    assertEquals(List.of(), result.faults());
    assertEquals(ImportStatus.IMPORTED, result.status());
    return result.processInstanceKey();
  }

  static List<String> paths(List<Finding> findings) {
    return findings.stream().map(Finding::path).toList();
  }
}
