package io.skep.analysis.replay;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.BpmnWriter;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.ModelGenerator;
import io.skep.domain.engine.ModelGenerator.Surroundings;
import io.skep.domain.engine.OpenProfile;
import io.skep.domain.engine.PortableProfile;
import io.skep.domain.engine.process.condition.ConditionCommand.EvaluateConditional;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.port.in.query.InstanceReplays.Group;
import io.skep.port.in.query.InstanceReplays.Obstacle;
import io.skep.port.in.query.InstanceReplays.Outcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Replays instances of generated processes from a real history.
///
/// Every instance must have the same outcome in its own models.
///
/// `-Dmodels=` sets the number of models, each with ten instances, and `-Dseed=` the first seed.
@Tag("slow")
@Tag("analysis")
class GeneratedReplaysTest {
  private static final int MODELS = Integer.getInteger("models", 20);
  private static final long FIRST_SEED =
      Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
  private static final int INSTANCES = 10;

  /// A test takes further seeds, up to this many, until it has seen all the cases that it is about.
  private static final int SPARE_MODELS = 500;

  /// The other kinds of task work like a service task, or do nothing.
  private static final Set<ElementType> ALL_TYPES =
      EnumSet.complementOf(
          EnumSet.of(
              ElementType.TASK,
              ElementType.SEND_TASK,
              ElementType.MANUAL_TASK,
              ElementType.SEQUENCE_FLOW));

  private static final int STEPS = 60;
  private static final String DECISION =
      """
      <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="rules" name="Rules" namespace="test">
        <decision id="doubled" name="Doubled">
          <variable name="doubled"/><literalExpression><text>u * 2</text></literalExpression>
        </decision>
      </definitions>
      """;

  private Production production;
  private final Set<ElementType> types = EnumSet.noneOf(ElementType.class);
  private final TreeMap<String, Integer> counts = new TreeMap<>();
  private final List<String> differences = new ArrayList<>();
  private final Set<Long> seeds = new TreeSet<>();

  @BeforeEach
  void start(@TempDir Path directory) {
    System.out.println("-Dseed=" + FIRST_SEED);
    production = new Production(directory);
    production.listener =
        event -> {
          if (event instanceof ElementActivating started)
            types.add(started.place().element().type());
        };
  }

  @AfterEach
  void stop() {
    production.close();
  }

  @Test
  void shouldFindNoDifferenceInUnchangedBpmn() {
    for (long seed = FIRST_SEED; seed < FIRST_SEED + MODELS; seed++) {
      // given
      var random = new SplittableRandom(seed);
      String id = "portable" + seed;
      Resource file = portable(id, random);
      production.deploy(file);
      for (int i = 0; i < INSTANCES; i++) {
        production.process(start(id, i));
        // Two instances at a time, so that their keys interleave.
        if (i % 2 == 1) world(random).run(2 * STEPS);
      }

      // when
      count(seed, production.replay(id, List.of(), file));
    }

    // then
    assertNoDifference();
  }

  @Test
  void shouldFindNoDifferenceAfterPauses() {
    for (long seed = FIRST_SEED; seed < FIRST_SEED + MODELS; seed++) {
      // given
      var random = new SplittableRandom(seed);
      String id = "portable" + seed;
      Resource file = portable(id, random);
      production.deploy(file);
      for (int i = 0; i < INSTANCES; i++) {
        production.process(start(id, i));
        new RandomWorld(production.engine, production::process, random).withPauses().run(STEPS);
      }

      // when
      count(seed, production.replay(id, List.of(), file));
    }

    // then
    assertNoDifference();
  }

  @Test
  void shouldFindNoDifferenceWithInferredInputs() {
    production.recordsCauses = false;
    for (long seed = FIRST_SEED; goesOn(seed, !counts.containsKey(Outcome.SAME.name())); seed++) {
      // given
      var random = new SplittableRandom(seed);
      String id = "portable" + seed;
      Resource file = portable(id, random);
      production.deploy(file);
      for (int i = 0; i < INSTANCES; i++) {
        production.process(start(id, i));
        new RandomWorld(production.engine, production::process, random).run(STEPS);
      }

      // when
      for (Group group : production.replay(id, List.of(), file))
        if (group.difference().obstacle() == Obstacle.INCOMPLETE_HISTORY)
          counts.merge("not inferred", group.count(), Integer::sum);
        else count(seed, List.of(group));
      seeds.add(seed);
    }

    // then
    System.out.printf("%d models without causes: %s%n", seeds.size(), counts);
    assertEquals("", String.join("\n", differences));
  }

  @Test
  void shouldFindNoDifferenceInUnchangedModelsOfAllElements() {
    production.deploy(Production.file("rules.dmn", DECISION));
    var surroundings = new Surroundings(List.of("a", "b"), 120, "doubled");
    for (long seed = FIRST_SEED; goesOn(seed, !types.containsAll(ALL_TYPES)); seed++) {
      // given
      var random = new SplittableRandom(seed);
      long sinceMs = production.engine.nowMs() + 1;
      production.engine.skipTo(sinceMs);
      Resource called =
          production.file(
              ModelGenerator.repeatable(OpenProfile.CALLED, random, surroundings).build());
      Resource caller =
          production.file(ModelGenerator.repeatable("one", random, surroundings).build());
      production.deploy(called, caller);
      for (int i = 0; i < INSTANCES; i++) {
        production.process(anyStart(random));
        if (production.engine.elements().isEmpty()) production.process(start(random));
        world(random).run(STEPS);
      }

      // when
      count(seed, production.replay("one", sinceMs, List.of(), called, caller));
    }

    // then
    assertNoDifference();
  }

  static Resource portable(String id, SplittableRandom random) {
    return Production.file(id + ".bpmn", BpmnWriter.write(ModelGenerator.portable(id, random)));
  }

  static Command start(String id, int number) {
    String variables = PortableProfile.VARIABLES.formatted(id + "-" + number);
    return createCommand(id, variables.replace("'last':0", "'last':" + number).replace('\'', '"'));
  }

  private static String variables(SplittableRandom random) {
    return "{\"u\":%d,\"%s\":\"p\"%s}"
        .formatted(random.nextInt(3), OpenProfile.KEY, random.nextBoolean() ? ",\"ok\":true" : "");
  }

  private static Command start(SplittableRandom random) {
    return createCommand("one", variables(random));
  }

  private static Command anyStart(SplittableRandom random) {
    var variables = json(variables(random));
    return switch (random.nextInt(6)) {
      case 0 -> new PublishMessage(OpenProfile.STARTING, "p", 0, "", variables, TENANT);
      case 1 -> new BroadcastSignal(OpenProfile.STARTING, variables, TENANT);
      case 2 -> new EvaluateConditional(variables, 0, TENANT);
      default -> start(random);
    };
  }

  private RandomWorld world(SplittableRandom random) {
    return new RandomWorld(production.engine, production::process, random).withInterventions();
  }

  private boolean goesOn(long seed, boolean lacksCases) {
    assertTrue(
        seed - FIRST_SEED < 10L * MODELS + SPARE_MODELS,
        () -> "Cases are missing with -Dseed=%d: %s %s".formatted(FIRST_SEED, counts, types));
    return seeds.size() < MODELS || lacksCases;
  }

  private void count(long seed, List<Group> groups) {
    seeds.add(seed);
    for (Group group : groups) {
      counts.merge(group.difference().outcome().name(), group.count(), Integer::sum);
      if (group.difference().outcome() != Outcome.SAME)
        differences.add(
            "seed %d: %s %s".formatted(seed, group.difference().description(), group.examples()));
    }
  }

  private void assertNoDifference() {
    System.out.printf("%d models from -Dseed=%d: %s%n", seeds.size(), FIRST_SEED, counts);
    assertEquals("", String.join("\n", differences));
    assertTrue(counts.get(Outcome.SAME.name()) >= MODELS * INSTANCES / 2, counts::toString);
  }
}
