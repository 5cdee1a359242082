package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.IncidentCases.job;
import static io.skep.bootstrap.cli.Models.flow;

/// Elements around the task `t`, in which a variable reaches its worker in different ways.
final class RepairModels {
  /// Maps `customer.zip` to `zip`, and fails unless `amount` is below 1,000.
  static final String MAPPED =
      job(inputs(input("customer.zip", "zip") + input("assert(amount, 1000 > amount)", "checked")));

  /// Runs once for each `item` of `items`.
  static final String LOOP = forEachItem(job(""));

  private RepairModels() {}

  static String input(String source, String target) {
    return "<zeebe:input source='=%s' target='%s'/>".formatted(source, target);
  }

  static String inputs(String inputs) {
    return "<zeebe:ioMapping>" + inputs + "</zeebe:ioMapping>";
  }

  static String forEachItem(String task) {
    return task.replace(
        "</serviceTask>",
        "<multiInstanceLoopCharacteristics><extensionElements><zeebe:loopCharacteristics inputCollection='=items' inputElement='item'/></extensionElements></multiInstanceLoopCharacteristics></serviceTask>");
  }

  /// The subprocess `sub`, which maps `address` to `to`.
  static String inSubprocess(String task) {
    return "<subProcess id='sub'><extensionElements>%s</extensionElements><startEvent id='in'/>%s%s</subProcess>"
        .formatted(inputs(input("address", "to")), task, flow("in", "t"));
  }
}
