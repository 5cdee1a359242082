package io.skep.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;

/// What one operation is.
enum Scenario {
  /// Create an instance that waits at a task which nobody works on.
  CREATE(0, "task.bpmn"),
  /// Create an instance with one task, get its job, complete it.
  TASK(1, "task.bpmn"),
  /// Create an instance that decides by a condition and ends, and wait for its result.
  RESULT(0, "result.bpmn"),
  /// Create an instance with ten tasks in a row, and complete the job of each.
  TEN_TASKS(10, "ten-tasks.bpmn"),
  /// Take an order through a decision, a called process with a task for each item, a message and a
  /// user task.
  REALISTIC(Orders.ITEMS, "realistic.dmn", "realistic-items.bpmn", "realistic.bpmn"),
  /// Take a new order, or a random one of many that wait, through one [LastingStep].
  LASTING(1, "lasting.bpmn");

  private final int tasks;
  private final List<String> files;

  Scenario(int tasks, String... files) {
    this.tasks = tasks;
    this.files = List.of(files);
  }

  /// How many service tasks an operation completes.
  int tasks() {
    return tasks;
  }

  /// What has to be deployed, in this order.
  List<String> files() {
    return files;
  }

  String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// The call that an operation begins with.
  String call() {
    return this == RESULT ? "CreateProcessInstanceWithResult" : "CreateProcessInstance";
  }

  /// The process of this scenario. Each has its own: a worker of one must not get another's jobs.
  String processId(String prefix) {
    return prefix + "-" + text();
  }

  /// One of its files. The job type, if it has a task, is the process id.
  byte[] model(String model, String processId) {
    try (InputStream file = Scenario.class.getResourceAsStream(model)) {
      return new String(file.readAllBytes(), UTF_8)
          .replace("__PROCESS__", processId)
          .getBytes(UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
