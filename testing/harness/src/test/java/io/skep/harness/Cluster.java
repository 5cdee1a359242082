package io.skep.harness;

/// The brokers of a test, each with a gateway, listening on 127.0.0.1.
///
/// [ProcessCluster] runs the jar. `InJvmCluster` runs in the test's JVM; it is among the tests of
/// `testing/integration`, because it needs `bootstrap`. [ClusterContract] tests both.
public interface Cluster extends AutoCloseable {

  /// Starts all brokers and returns when they are ready. After a failure none is left running.
  Cluster start();

  /// Starts a stopped broker on its data and returns when it is ready. Its gRPC, REST and
  /// monitoring ports may have changed.
  void start(int nodeId);

  /// Stops a broker in an orderly way.
  void stop(int nodeId);

  int grpcPort(int nodeId);

  int restPort(int nodeId);

  int monitoringPort(int nodeId);

  /// Ends all brokers that run.
  @Override
  void close();
}
