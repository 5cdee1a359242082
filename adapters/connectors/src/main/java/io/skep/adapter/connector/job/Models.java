package io.skep.adapter.connector.job;

import io.skep.adapter.connector.core.Cluster;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.protocol.PartitionQuery.ReadDefinition;
import io.skep.domain.protocol.QueryResult.DefinitionRead;
import io.skep.port.out.Reply;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/// What the deployed models say of the inputs of their jobs. They are read from the state of the
/// job's partition, so the history may be off. A definition never changes, and no key is used
/// twice.
final class Models {
  private static final int MOST_KEPT = 1_000;
  private static final int LOCKS = 8;
  private static final int MAX_DEPTH = 1_000;

  private final Cluster cluster;
  private final ProcessReader reader;
  private final Map<Long, Model> byKey = new ConcurrentHashMap<>();

  /// So that jobs that come together fetch their model once.
  private final ReentrantLock[] fetching = new ReentrantLock[LOCKS];

  /// What the worker needs of one definition, by element ID.
  ///
  /// @param withPolicy the elements that have a retry policy, or inherit one
  record Model(Map<String, DeclaredInputs> inputs, Set<String> withPolicy) {
    DeclaredInputs inputsOf(String elementId) {
      return inputs.getOrDefault(elementId, DeclaredInputs.NONE);
    }
  }

  /// The model cannot be had just now, which is no fault of the job.
  static final class UnavailableException extends ConnectorException {
    private static final long serialVersionUID = 1L;

    UnavailableException(String reason) {
      super("Expected to read the job's model, but: " + reason);
    }
  }

  Models(Cluster cluster, ProcessReader reader) {
    this.reader = reader;
    this.cluster = cluster;
    for (int i = 0; i < LOCKS; i++) fetching[i] = new ReentrantLock();
  }

  /// May wait.
  ///
  /// @throws UnavailableException if the job's partition does not give the model
  Model of(ActivatedJob job) {
    Model known = byKey.get(job.processDefinitionKey());
    return known != null ? known : load(job);
  }

  private static boolean hasPolicy(ModelDescription model, String elementId) {
    String id = elementId;
    // Bounded, because a file can repeat an ID.
    for (int depth = 0; depth < MAX_DEPTH && !id.isEmpty(); depth++) {
      Set<String> names = model.properties().getOrDefault(id, Map.of()).keySet();
      if (names.stream().anyMatch(name -> name.startsWith("skep.retry."))) return true;
      id = model.element(id).parentId();
    }
    return false;
  }

  private Model load(ActivatedJob job) {
    long key = job.processDefinitionKey();
    int partitionId = Routing.ofKey(job.key());
    ReentrantLock lock = fetching[partitionId % LOCKS];
    lock.lock();
    try {
      Model known = byKey.get(key);
      if (known != null) return known;
      Reply reply = Cluster.await(cluster.sendUnnamed(new ReadDefinition(partitionId, key), 0));
      if (!(reply instanceof Reply.Answered(DefinitionRead read)))
        throw new UnavailableException(Cluster.reasonOf(reply));
      ModelDescription description = reader.describe(read.file());
      Map<String, DeclaredInputs> inputs = DeclaredInputs.allOf(description);
      var withPolicy = new HashSet<>(inputs.keySet());
      withPolicy.removeIf(id -> !hasPolicy(description, id));
      var model = new Model(inputs, withPolicy);
      if (byKey.size() >= MOST_KEPT) byKey.clear();
      byKey.put(key, model);
      return model;
    } finally {
      lock.unlock();
    }
  }
}
