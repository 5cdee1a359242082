package io.skep.mover.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Endpoint;
import io.skep.api.Json;
import io.skep.api.Refusal;
import io.skep.api.Search;
import io.skep.mover.journal.Journal;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The timer start events of the processes that an import deploys.
///
/// They are paused before the first deployment, as a date of an old version would fire at once.
/// Those of a process that is new here stay paused: the source still starts its instances.
public final class StartTimers {
  /// In the journal: a process whose timers ran here, and are paused only for the deployments.
  private static final String TO_RESUME = "startTimers";

  private final Endpoint api;
  private final Journal journal;
  private final boolean shallRun;
  private final boolean isDryRun;
  private final Set<Name> placed = new LinkedHashSet<>();
  private final Set<Name> seen = new HashSet<>();

  /// By this run, to stay so.
  private final Set<Name> paused = new HashSet<>();

  /// @param api at `/v2`
  /// @param shallRun whether all are resumed at the end, also those that an earlier run has paused
  public StartTimers(Endpoint api, Journal journal, boolean shallRun, boolean isDryRun) {
    this.api = api;
    this.journal = journal;
    this.shallRun = shallRun;
    this.isDryRun = isDryRun;
  }

  /// Before a version with a start timer is deployed.
  void hold(Name process, boolean wasHere) {
    if (!seen.add(process)) return;
    String id = process.tenantId() + "/" + process.id();
    boolean isNoted = wasHere && !isDryRun && journal.find(TO_RESUME, id) == null;
    if (isNoted) journal.put(TO_RESUME, id, body(process));
    boolean hasPaused;
    try {
      hasPaused = isDryRun || change("suspension", body(process).put("evenIfNotDeployed", true));
    } catch (Refusal e) {
      seen.remove(process);
      if (isNoted) journal.remove(TO_RESUME, id);
      throw e;
    }
    if (isNoted && !hasPaused) journal.remove(TO_RESUME, id);
    if (!wasHere && hasPaused) paused.add(process);
  }

  /// A version with a start timer is here, or would be.
  void note(Name process) {
    placed.add(process);
  }

  /// After all deployments.
  void finish() {
    if (isDryRun) return;
    journal
        .entries(TO_RESUME)
        .forEach(
            (id, body) -> {
              change("resumption", body);
              journal.remove(TO_RESUME, id);
            });
    // Its model was refused. A user who deploys it manually expects it to run.
    for (Name process : paused) if (!placed.contains(process)) change("resumption", body(process));
    if (shallRun) for (Name process : placed) change("resumption", body(process));
  }

  /// The source's processes whose start timers are paused here, or would be.
  public List<Name> held() {
    if (shallRun) return List.of();
    return placed.stream().filter(name -> paused.contains(name) || isPaused(name)).toList();
  }

  private boolean isPaused(Name process) {
    var timers = new Search("timers").matching(body(process)).where("isSuspended", true);
    try {
      return timers.without("processInstanceKey").count(api) != 0;
    } catch (Refusal _) {
      // Without a history, only the run that pauses the timers reports them.
      return false;
    }
  }

  /// Whether they were not in that state before.
  private boolean change(String call, JsonNode body) {
    try {
      api.post("/start-timers/" + call, body);
      return true;
    } catch (Refusal e) {
      if (e.status() != 409) throw e;
      return false;
    }
  }

  private static ObjectNode body(Name process) {
    return Json.object()
        .put("processDefinitionId", process.id())
        .put("tenantId", process.tenantId());
  }
}
