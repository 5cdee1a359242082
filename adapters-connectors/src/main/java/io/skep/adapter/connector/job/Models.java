package io.skep.adapter.connector.job;

import io.skep.adapter.connector.core.Cluster;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.protocol.PartitionQuery.ReadDefinition;
import io.skep.domain.protocol.QueryResult.DefinitionRead;
import io.skep.port.out.Reply;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/// What the deployed models say of the inputs of their jobs. They are read from the state of the
/// job's partition, so the history may be off. A definition never changes, and no key is used
/// twice.
final class Models {
  private static final int MOST_KEPT = 1_000;
  private static final int LOCKS = 8;

  private final Cluster cluster;
  private final ProcessReader reader;
  private final Map<Long, Map<String, DeclaredInputs>> byKey = new ConcurrentHashMap<>();

  /// So that jobs that come together fetch their model once.
  private final ReentrantLock[] fetching = new ReentrantLock[LOCKS];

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
  DeclaredInputs of(ActivatedJob job) {
    Map<String, DeclaredInputs> known = byKey.get(job.processDefinitionKey());
    return (known != null ? known : load(job)).getOrDefault(job.elementId(), DeclaredInputs.NONE);
  }

  private Map<String, DeclaredInputs> load(ActivatedJob job) {
    long key = job.processDefinitionKey();
    int partitionId = Routing.ofKey(job.key());
    ReentrantLock lock = fetching[partitionId % LOCKS];
    lock.lock();
    try {
      Map<String, DeclaredInputs> known = byKey.get(key);
      if (known != null) return known;
      Reply reply = Cluster.await(cluster.sendUnnamed(new ReadDefinition(partitionId, key), 0));
      if (!(reply instanceof Reply.Answered(DefinitionRead read)))
        throw new UnavailableException(Cluster.reasonOf(reply));
      Map<String, DeclaredInputs> inputs = DeclaredInputs.allOf(reader.describe(read.file()));
      if (byKey.size() >= MOST_KEPT) byKey.clear();
      byKey.put(key, inputs);
      return inputs;
    } finally {
      lock.unlock();
    }
  }
}
