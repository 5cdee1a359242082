package io.skep.benchmarks.peers;

import io.skep.load.LastingOrder;
import java.util.List;
import java.util.Map;

/// A process engine within this JVM, with `lasting.bpmn` deployed. Calls return once the database
/// has committed.
interface OrderEngine {
  /// The ID of the process, and the topic of its tasks.
  String PROCESS = "lasting";

  /// A locked external task, and the ID of its order.
  record Task(String id, long order) {}

  void start(LastingOrder order);

  void correlate(String message, long order);

  /// Locks at most `most` tasks, and fetches the variables `orderId` and `customer` with each.
  List<Task> lockOrderTasks(int most);

  void complete(String taskId, Map<String, Object> variables);
}
