package io.skep.benchmarks.peers;

import java.util.List;
import java.util.Map;
import javax.sql.DataSource;

/// A process engine within this JVM, with `engines.bpmn` deployed. Calls return once the database
/// has committed.
interface Engine extends AutoCloseable {
  String MODEL = "io/skep/benchmarks/peers/engines.bpmn";

  /// @param threads that call the engine at a time
  /// @param history whether it keeps one, at its default level
  /// @param load what the processes know by this name
  static Engine open(
      String name, DataSource database, int threads, boolean history, EngineLoad load) {
    return switch (name) {
      case "operaton" -> new Operaton(database, history, load);
      case "flowable" -> new Flowable(database, threads, history, load);
      default -> throw new IllegalArgumentException("Expected an engine's name, but got " + name);
    };
  }

  /// Runs a new instance until it waits or ends.
  void start(String processId, Map<String, Object> variables);

  /// Locks tasks of the processes `task` and `ten-tasks`.
  ///
  /// @return their ids, `most` at most
  List<String> lockTasks(int most);

  void complete(String taskId);

  @Override
  void close();
}
