package io.skep.adapter.rest.release;

import io.skep.domain.engine.process.deployment.rollout.GuardFinding;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.RolloutGuard;
import io.skep.http.JsonWriter;

/// Writes why the guard has stopped a rollout.
final class GuardStopJson {
  private static final String NAME = "guardStop";

  private GuardStopJson() {}

  /// Writes the property `guardStop`, which is `null` while the rollout runs.
  static JsonWriter write(Rollout rollout, JsonWriter out) {
    Rollout.GuardStop stop = rollout.stop();
    if (stop == null) return out.nothing(NAME);
    out.open(NAME).time("date", stop.atMs()).text("message", messageOf(rollout, stop));
    GuardFinding finding = stop.finding();
    if (finding != null) write(finding, out);
    return out.close();
  }

  /// A stop that release 0.5 has stored keeps its text.
  private static String messageOf(Rollout rollout, Rollout.GuardStop stop) {
    RolloutGuard guard = rollout.guard();
    if (stop.finding() != null || guard == null)
      return "The guard has stopped the rollout: " + stop.describe(rollout) + ".";
    return "The guard has rolled back version %d: %d of %d instances had an incident, and the limit is %s."
        .formatted(
            rollout.version(),
            stop.figures().withIncidents(),
            stop.figures().instances(),
            Rollout.percent(guard.maxShare()));
  }

  private static void write(GuardFinding finding, JsonWriter out) {
    out.text("reason", finding.reason().name())
        .textOrNull("processDefinitionId", finding.bpmnProcessId())
        .textOrNull("elementId", finding.elementId());
    write("candidate", finding.candidate(), finding.isWhole() ? "" : finding.elementId(), out);
    write("baseline", finding.baseline(), finding.baselineElementId(), out);
    if (finding.waitedMs() != 0) out.number("waitedMs", finding.waitedMs());
    if (finding.partitionId() != 0) out.number("partitionId", finding.partitionId());
  }

  private static void write(String name, GuardFinding.Rate rate, String elementId, JsonWriter out) {
    out.open(name)
        .textOrNull("elementId", elementId)
        .number("instances", rate.instances())
        .number("affected", rate.affected())
        .close();
  }
}
