package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.api.Refusal;
import io.skep.domain.engine.BpmnWriter;
import io.skep.domain.engine.ModelGenerator;
import io.skep.domain.engine.PortableProfile;
import io.skep.mover.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Instances of drawn models are moved at a drawn step, through records and through `/v2`. After
/// the move and after each further step both copies have the state of the original, up to their
/// ends.
///
/// `-Dseed=` gives the first seed, and `-Dseeds=` how many are drawn.
@Tag("slow")
@Tag("migration")
class Camunda8MoveTest {
  private static final int SEEDS_AT_ONCE = 40;

  /// A seed is part of a process id, so it is short and not negative.
  private static final long SEED_RANGE = 1_000_000_000L;

  private static final int LAST_MOVED_STEP = 12;
  private static final int MAX_STEPS = 40;
  private static final long BEGIN_MS = 4_000_000_000_000L;
  private static final long STEP_MS = 3_600_000;

  @TempDir Path directory;

  private final List<String> failures = new ArrayList<>();

  private static final class Run {
    final long seed;
    final int firstStep;
    final Map<String, DrivenInstance> copies = new LinkedHashMap<>();
    final Map<String, Set<String>> assumedFlows = new LinkedHashMap<>();
    DrivenInstance original;
    String state = "";
    boolean isOver;

    Run(long seed) {
      this.seed = seed;
      firstStep = new SplittableRandom(~seed).nextInt(LAST_MOVED_STEP + 1);
    }

    String processId() {
      return "p" + seed;
    }

    String bpmn() {
      return BpmnWriter.write(ModelGenerator.portable(processId(), new SplittableRandom(seed)));
    }
  }

  @Test
  void shouldLeaveTheOutcomeAsItIs() throws IOException {
    long first =
        Long.getLong(
            "seed", Math.floorMod(Long.getLong("firstSeed", System.nanoTime()), SEED_RANGE));
    int seeds = Integer.getInteger("seeds", 12);
    int moved = 0;
    int done = 0;
    // By chance, most instances of a small draw may end before their move. Then more are drawn.
    while (done < seeds || (moved < seeds && done < 3 * seeds)) {
      int count = Math.min(SEEDS_AT_ONCE, done < seeds ? seeds - done : seeds);
      var runs = new ArrayList<Run>();
      for (int i = 0; i < count; i++) runs.add(new Run(first + done + i));
      Path own = directory.resolve("from-" + done);
      try (var source = new MovingBroker(own.resolve("source"), 2, true);
          var byRecords = new MovingBroker(own.resolve("records"), 1, false);
          var bySearches = new MovingBroker(own.resolve("searches"), 1, false);
          var front = new CamundaFront(source.api)) {
        drive(runs, source, front, byRecords, bySearches);
      }
      moved += runs.stream().mapToInt(run -> run.copies.size()).sum();
      done += count;
    }
    assertTrue(failures.isEmpty(), () -> String.join("\n", failures));
    assertTrue(moved >= seeds, "Most instances have ended before their move");
  }

  private void drive(
      List<Run> runs,
      MovingBroker source,
      CamundaFront front,
      MovingBroker byRecords,
      MovingBroker bySearches)
      throws IOException {
    for (Run run : runs) source.deploy(Map.of(run.processId() + ".bpmn", run.bpmn()));
    for (int step = 0; step < MAX_STEPS; step++) {
      long nowMs = BEGIN_MS + step * STEP_MS;
      front.noteClock(nowMs);
      for (var broker : List.of(source, byRecords, bySearches)) broker.setClock(nowMs);
      for (Run run : runs) if (step == run.firstStep) run.original = create(source, run);
      List<Run> open = runs.stream().filter(run -> run.original != null && !run.isOver).toList();
      for (Run run : open) run.state = run.original.look(nowMs);
      if (step == LAST_MOVED_STEP) {
        move(open, "records", source.records().toString(), byRecords);
        move(open, "camunda8", front.address(), bySearches);
      }
      for (Run run : open) compareAndAct(run, step, nowMs);
    }
  }

  /// The deployment may still be on its way to the partition.
  private static DrivenInstance create(MovingBroker source, Run run) {
    String body = "{'processDefinitionId':'%s','variables':" + PortableProfile.VARIABLES + "}";
    var key = new String[1];
    MovingBroker.await(
        () -> {
          try {
            var created = source.post("/process-instances", body, run.processId(), run.processId());
            key[0] = created.path("processInstanceKey").asText();
          } catch (Refusal e) {
            if (e.status() != 404) throw e;
          }
          return key[0] != null;
        });
    return new DrivenInstance(source, key[0]);
  }

  private void move(List<Run> runs, String kind, String location, MovingBroker target) {
    Map<String, Outcome> outcomes = target.moveIn(kind, location);
    List<Run> running = runs.stream().filter(run -> !run.original.hasEnded()).toList();
    assertEquals(running.size(), outcomes.size());
    for (Run run : running) {
      Outcome outcome = outcomes.get(run.original.key);
      run.assumedFlows.put(kind, outcome.notes().assumedFlows());
      if (outcome.state() == Outcome.State.MOVED)
        run.copies.put(kind, new DrivenInstance(target, outcome.key()));
      else if (!isUntold(run.state, kind)
          || !outcome.faults().toString().contains("does not report"))
        fail(run, kind, run.state, outcome.faults().toString());
    }
  }

  /// The states between steps that the manual names as refused.
  private static boolean isUntold(String state, String kind) {
    if (kind.equals("records")) return state.contains("interruptedBy");
    return state.contains("TERMINATING")
        || state.contains("event=\"COMPLETING\"")
        || state.contains("action=\"assign\", event=\"ASSIGNING\"");
  }

  private void fail(Run run, String kind, String expected, String actual) {
    run.copies.remove(kind);
    failures.add(
        "By %s; repeat with -Dseed=%d -Dseeds=1%nexpected %s%nbut got %s"
            .formatted(kind, run.seed, expected, actual));
  }

  private static String withoutTokens(String state, Set<String> flowIds) {
    String rest = state;
    for (String flowId : flowIds)
      rest = rest.replaceAll("\\{[^{}]*flowId=\"" + Pattern.quote(flowId) + "\"[^{}]*}(, )?", "");
    return rest.replace(", ]", "]").replace(", tokens=[]", "");
  }

  private void compareAndAct(Run run, int step, long nowMs) {
    for (String kind : List.copyOf(run.copies.keySet())) {
      String state = run.copies.get(kind).look(nowMs);
      if (state.equals(run.state)) continue;
      // Searches do not show which pass of a gateway took a flow that leads directly to a join. The
      // mover warns of this, and the copy may then start with other tokens on these flows only.
      Set<String> assumed = run.assumedFlows.get(kind);
      if (step == LAST_MOVED_STEP
          && withoutTokens(state, assumed).equals(withoutTokens(run.state, assumed)))
        run.copies.remove(kind);
      else fail(run, kind, run.state, state);
    }
    run.isOver = run.original.hasEnded();
    long seed = 1_000 * run.seed + step;
    run.original.act(seed);
    run.copies.values().forEach(copy -> copy.act(seed));
  }
}
