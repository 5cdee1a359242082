package io.skep.e2e;

import io.camunda.zeebe.client.ZeebeClient;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.harness.SkepProcess;
import java.nio.file.Path;

/// A broker that runs, with its record log, and a client of it.
final class RunningBroker implements AutoCloseable {
  final RecordLogFile records;
  final SkepProcess skep;
  final ZeebeClient client;

  /// @param directory of the process, which gets data and logs
  RunningBroker(Path directory) {
    records = new RecordLogFile(directory.resolve("records.jsonl"));
    var spec =
        ClusterSpec.in(directory)
            .with("skep.broker.recordLog.file=" + records.path().toAbsolutePath());
    skep = new ProcessCluster(spec).start().broker(0);
    client = skep.client();
  }

  @Override
  public void close() {
    client.close();
    skep.close();
  }
}
