package io.skep.domain.engine;

import io.skep.domain.Seeds;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.operation.modification.Ancestry;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.Move;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// Modifications of all kinds, at any moment of drawn processes with listeners: each is refused
/// with a reason, or leaves an instance that meets no fault, waits for something, and can be
/// cancelled. `-Dseed=` repeats a run, `-Dseeds=` tries more.
class RandomModificationsTest {
  private static final int SEEDS = Integer.getInteger("seeds", 100);
  private static final int ACTIONS = 60;

  @Test
  void shouldLeaveModifiedInstancesRunnable() {
    Seeds.of(SEEDS, random -> new Run(random).play());
  }

  private static final class Run {
    private final SplittableRandom random;
    private final FakeResources resources = new FakeResources();
    private final HistoryInvariants history = new HistoryInvariants(1);
    private final Engine engine = new Engine(1, 1, resources, true);
    private final List<String> log = new ArrayList<>();
    private final Cues cues;
    private long request;

    Run(SplittableRandom random) {
      this.random = random;
      var drawn = new ScriptedProfile(random.nextLong(), true, false, new AtomicInteger());
      cues = new Cues(drawn.script());
      if (random.nextInt(3) == 0) engine.limitFollowUps(1 + random.nextInt(4));
      var file = resources.file("drawn.bpmn", drawn.processes().toArray(ProcessModel[]::new));
      process(new DeployResources(List.of(file), EngineFixture.TENANT));
    }

    void play() {
      Answer created = process(EngineFixture.createCommand(ScriptedProfile.ROOT, "{}"));
      for (int i = 0; i < ACTIONS && !all().isEmpty(); i++) {
        if (random.nextInt(4) == 0) modify();
        else if (!engine.hasBacklog()) act(cues.allowed(engine.state()));
        for (int turns = random.nextInt(20); turns > 0 && engine.hasBacklog(); turns--)
          process(new ContinueFollowUps());
      }
      process(new CancelProcessInstance(((Answer.InstanceCreated) created).processInstanceKey()));
      while (!all().isEmpty()) {
        if (engine.hasBacklog()) process(new ContinueFollowUps());
        else if (!act(cues.allowed(engine.state()))) throw failure("it does not end", null);
      }
    }

    private boolean act(List<Cues.Action> allowed) {
      if (allowed.isEmpty()) return false;
      Cues.Action action = oneOf(allowed);
      cues.gave(action);
      action.commands().forEach(this::process);
      return true;
    }

    private void modify() {
      long key = oneOf(all()).processInstanceKey();
      var living = all().stream().filter(each -> each.processInstanceKey() == key).toList();
      List<Element> elements = living.getFirst().definition().model().elements();
      var activations = new ArrayList<Activation>();
      var terminations = new ArrayList<Long>();
      var moves = new ArrayList<Move>();
      for (int i = random.nextInt(2); i >= 0; i--) {
        String target = oneOf(elements).id();
        long ancestor = random.nextInt(3) == 0 ? oneOf(living).key() : -1;
        // The youngest are leaves more often, and their end leaves more of the instance.
        long source = (random.nextBoolean() ? living.getLast() : oneOf(living)).key();
        Ancestry ancestry = oneOf(List.of(Ancestry.values()));
        switch (random.nextInt(5)) {
          case 0, 1 -> activations.add(new Activation(target, ancestor, List.of()));
          case 2 -> terminations.add(source);
          default -> moves.add(new Move("", source, target, ancestry, ancestor, List.of()));
        }
      }
      Answer answer =
          process(new ModifyProcessInstance(key, activations, terminations, List.of(), moves));
      if (answer instanceof Rejection refused && refused.reason() == Reason.NOT_FOUND)
        throw failure("it is there: " + refused, null);
    }

    private Answer process(Command command) {
      Outcome outcome = engine.process(command, EngineFixture.START_MS, ++request, request);
      log.add("> " + command);
      outcome.events().forEach(event -> log.add(Trace.line(event)));
      if (outcome.fault() != null) throw failure("a fault", outcome.fault());
      try {
        outcome.events().forEach(event -> history.check(event, EngineFixture.START_MS));
        StateInvariants.check(engine.state(), true);
      } catch (AssertionError e) {
        throw failure(e.getMessage(), e);
      }
      return outcome.answer();
    }

    private AssertionError failure(String what, Throwable cause) {
      int from = Math.max(0, log.size() - Integer.getInteger("log", 25));
      return new AssertionError(
          what + ", after\n  " + String.join("\n  ", log.subList(from, log.size())), cause);
    }

    private List<ElementInstance> all() {
      var elements = engine.state().elements();
      return Arrays.stream(elements.sortedKeys()).mapToObj(elements::get).toList();
    }

    private <T> T oneOf(List<T> all) {
      return all.get(random.nextInt(all.size()));
    }
  }
}
