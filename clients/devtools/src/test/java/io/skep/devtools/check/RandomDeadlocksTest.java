package io.skep.devtools.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.analysis.check.CheckReport;
import io.skep.analysis.check.Finding;
import io.skep.analysis.check.ModelCheck;
import io.skep.analysis.check.PathStep;
import io.skep.analysis.check.PathStep.Action;
import io.skep.analysis.check.Rule;
import io.skep.analysis.sandbox.ParsedModels;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.devtools.ToolShell;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.BoundaryEvent;
import io.skep.domain.engine.process.element.event.Subscription;
import io.skep.domain.engine.process.element.event.definition.ErrorDefinition;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.engine.process.timer.TimerCommand.FireTimer;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares the search with runs of the unchanged model, which use real variables, messages and
/// called processes. `-Dseeds=N` sets the number of models.
@Tag("slow")
class RandomDeadlocksTest {
  private static final long FIRST_SEED = Long.getLong("firstSeed", System.currentTimeMillis());
  private static final int MODELS = Integer.getInteger("seeds", 40);
  private static final int RUNS = 20;
  private static final int STEPS = 40;
  private static final Resource CALLED = Sketch.of("s>t>e").file("called");

  @Test
  void shouldReportTheDeadlocksThatRealRunsReachAndNoOthers() {
    int reproduced = 0;
    int met = 0;
    int incomplete = 0;
    for (long seed = FIRST_SEED; seed < FIRST_SEED + MODELS; seed++) {
      // given
      var random = new SplittableRandom(seed);
      List<Resource> files = List.of(TangledModel.generate(random), CALLED);
      var reader = new ParsedModels(ToolShell.READER);

      // when
      CheckReport report = ModelCheck.run(files, reader);

      // then
      String context =
          "-DfirstSeed=%d -Dseeds=1%n%s%s"
              .formatted(seed, CheckText.of(report), new String(files.getFirst().content(), UTF_8));
      assertFalse(report.hasErrors(), context);
      for (Finding finding : report.findings()) {
        if (finding.rule() != Rule.DEADLOCK) continue;
        // A path does not say which of several tokens at one element moves.
        assertTrue(
            IntStream.range(0, 2_000)
                .anyMatch(_ -> new Run(files, reader, random).follows(finding)),
            "no run reproduces the deadlock at " + finding.elementId() + ": " + context);
        reproduced++;
      }
      if (!report.searches().getFirst().isComplete()) {
        incomplete++;
        continue;
      }
      for (int i = 0; i < RUNS; i++) {
        var run = new Run(files, reader, random);
        for (Set<String> joins : run.wander()) {
          assertFalse(
              Collections.disjoint(joins, elements(report, Rule.DEADLOCK)),
              "the search missed a deadlock at " + joins + ": " + context);
          met++;
        }
        run.entered.retainAll(elements(report, Rule.UNREACHABLE_ELEMENT));
        assertEquals(Set.of(), run.entered, "reported as unreachable: " + context);
      }
    }
    System.out.printf(
        "%d models, %d searches incomplete, %d deadlocks reproduced, %d met by random runs%n",
        MODELS, incomplete, reproduced, met);
    if (MODELS >= 40) assertTrue(reproduced > 0 && met > 0 && incomplete < MODELS / 2);
  }

  private static Set<String> elements(CheckReport report, Rule rule) {
    return report.findings().stream()
        .filter(finding -> finding.rule() == rule)
        .map(Finding::elementId)
        .collect(toSet());
  }

  private record Move(Action action, String elementId, Command command) {}

  private static final class Run {
    private final Sandbox sandbox;
    private final ProcessModel model;
    private final SplittableRandom random;
    private final Set<String> entered = new HashSet<>();
    private long key;

    Run(List<Resource> files, ProcessReader reader, SplittableRandom random) {
      this.random = random;
      sandbox = new Sandbox(reader, 0, 0);
      sandbox.deploy(files);
      model = sandbox.state().processes().latest("main", Tenants.DEFAULT).model();
      sandbox.onEvent(
          event -> {
            if (event instanceof ElementActivating e) entered.add(e.place().element().id());
          });
    }

    /// Whether the finding's path leads to its deadlock.
    boolean follows(Finding finding) {
      var path = new ArrayDeque<>(finding.path());
      while (!path.isEmpty()) {
        PathStep step = path.remove();
        var decisions = new HashSet<String>();
        while (!path.isEmpty()
            && Set.of(Action.TAKE_FLOW, Action.SKIP_EMPTY).contains(path.element().action()))
          decisions.add(path.remove().elementId());
        set(variables(decisions::contains, id -> decisions.contains(id) ? "[]" : "[1]"));
        if (step.action() == Action.START) continue;
        List<Move> matching =
            moves().stream()
                .filter(m -> m.action() == step.action() && m.elementId().equals(step.elementId()))
                .toList();
        if (matching.isEmpty()) return false;
        sandbox.process(matching.get(random.nextInt(matching.size())).command());
      }
      return deadlocks().stream().anyMatch(joins -> joins.contains(finding.elementId()));
    }

    /// Makes random moves, and returns the deadlocks on the way.
    Set<Set<String>> wander() {
      var found = new HashSet<Set<String>>();
      for (int step = 0; step < STEPS; step++) {
        List<String> lists = List.of("[]", "[1]", "[1,2]");
        set(variables(_ -> random.nextBoolean(), _ -> lists.get(random.nextInt(3))));
        found.addAll(deadlocks());
        List<Move> moves = moves();
        if (moves.isEmpty()) break;
        sandbox.process(moves.get(random.nextInt(moves.size())).command());
      }
      return found;
    }

    private JsonObject variables(Predicate<String> holds, UnaryOperator<String> items) {
      var values = new JsonObject.Builder();
      for (Flow flow : model.flows())
        if (flow.condition() != null)
          values.append(flow.id(), String.valueOf(holds.test(flow.id())).getBytes(UTF_8));
      for (Element element : model.elements())
        if (element instanceof MultiInstance)
          values.append(element.id(), items.apply(element.id()).getBytes(UTF_8));
      return values.build();
    }

    private void set(JsonObject variables) {
      if (key == 0)
        key = ((Answer.InstanceCreated) sandbox.start("main", variables)).processInstanceKey();
      // Called instances too, because they return their copies.
      for (ElementInstance instance : sandbox.elements())
        if (instance.scopeKey() == 0)
          sandbox.process(new SetVariables(instance.key(), variables, true));
    }

    private List<Move> moves() {
      var moves = new ArrayList<Move>();
      JsonObject none = JsonObject.empty();
      for (Job job : sandbox.jobs()) {
        ElementInstance task = instance(job.elementInstanceKey());
        long caller = instance(task.processInstanceKey()).callerKey();
        if (caller != 0) task = instance(caller);
        String id = task.element().id();
        moves.add(new Move(Action.COMPLETE, id, new CompleteJob(job.key(), none)));
        if (catchesErrors(task))
          moves.add(new Move(Action.THROW_ERROR, id, new ThrowError(job.key(), "A", "", none)));
      }
      for (Timer timer : sandbox.timers()) moves.add(trigger(timer, new FireTimer(timer.key())));
      for (ProcessSubscription waiting : sandbox.messageSubscriptions()) {
        String name = waiting.start().messageName();
        moves.add(
            trigger(waiting, new PublishMessage(name, "1", 0, "", none, Tenants.DEFAULT, "")));
      }
      return moves;
    }

    private Move trigger(Subscription<?> subscription, Command command) {
      return new Move(Action.TRIGGER, model.element(subscription.event()).id(), command);
    }

    private boolean catchesErrors(ElementInstance task) {
      for (ElementInstance at = task; at != null; at = instance(at.scopeKey()))
        for (int event : at.element().node().boundaryEvents())
          if (((BoundaryEvent) model.element(event)).event() instanceof ErrorDefinition)
            return true;
      return false;
    }

    /// For each scope in which nothing is active, the gateways at which its tokens wait.
    private List<Set<String>> deadlocks() {
      var deadlocks = new ArrayList<Set<String>>();
      for (ElementInstance scope : sandbox.elements()) {
        if (scope.hasChildren() || scope.hasNoTokens()) continue;
        deadlocks.add(
            model.flows().stream()
                .filter(flow -> scope.tokensOn(flow) > 0)
                .map(flow -> model.element(flow.target()).id())
                .collect(toSet()));
      }
      return deadlocks;
    }

    private ElementInstance instance(long instanceKey) {
      return sandbox.state().elements().get(instanceKey);
    }
  }
}
