package io.skep.analysis.replay;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.createCommand;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.analysis.sandbox.ParsedModels;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.BpmnWriter;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.ModelGenerator;
import io.skep.domain.engine.ModelGenerator.Surroundings;
import io.skep.domain.engine.OpenProfile;
import io.skep.domain.engine.PortableProfile;
import io.skep.domain.engine.process.condition.ConditionCommand.EvaluateConditional;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.element.ElementEvent.FlowTaken;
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
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Replays instances of generated processes from a real history.
///
/// No instance may get a wrong outcome. But the derivation of inputs is a bounded search, which
/// gives up on a few instances in a thousand. Those of one model often fail together, so the limit
/// counts models. It is the lowest that their usual share exceeds in fewer than one of 5,000 runs.
///
/// `-Dmodels=` sets the number of models, each with ten instances, and `-Dseed=` the first seed.
@Tag("slow")
@Tag("analysis")
class GeneratedReplaysTest {
  private static final int MODELS = Integer.getInteger("models", 20);
  private static final long FIRST_SEED =
      Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
  private static final int INSTANCES = 10;

  /// Upper estimates of the share of models with an instance that is not reproduced. Measured: none
  /// of 200 portable models, and 1 to 2.5 % of those with all elements.
  private static final double PORTABLE_SHARE = 0.01;

  private static final double ALL_ELEMENTS_SHARE = 0.025;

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
  private final Set<Long> unreproducedSeeds = new TreeSet<>();

  @BeforeEach
  void start(@TempDir Path directory) {
    production = new Production(directory);
    production.engine.onEvent(
        event -> {
          if (event instanceof ElementActivating started)
            types.add(started.place().element().type());
        });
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
    assertNoDifference(PORTABLE_SHARE);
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
    assertNoDifference(ALL_ELEMENTS_SHARE);
  }

  /// Inputs get different times here. Within a millisecond, the history has their order only as far
  /// as the original model depends on it, and the changed condition may depend on more.
  @Test
  void shouldFlagExactlyTheInstancesThatAChangedConditionSendsAnotherWay() {
    int flagged = 0;
    int total = 0;
    for (long seed = FIRST_SEED; goesOn(seed, flagged == 0 || flagged == total); seed++) {
      // given
      var random = new SplittableRandom(seed);
      String id = "portable" + seed;
      String xml = BpmnWriter.write(ModelGenerator.portable(id, random));
      List<MatchResult> conditions = Pattern.compile("even\\(last").matcher(xml).results().toList();
      if (conditions.isEmpty()) continue;
      int at = conditions.get(random.nextInt(conditions.size())).start();
      Resource original = Production.file("model.bpmn", xml);
      Resource changed =
          Production.file("model.bpmn", xml.substring(0, at) + "last = 3 or " + xml.substring(at));
      production.deploy(original);
      var parsed = new ParsedModels(production.reader);
      for (int i = 0; i < INSTANCES / 2; i++) {
        long worldSeed = random.nextLong();
        Command start = start(id, i);
        long key = ((Answer.InstanceCreated) production.process(start)).processInstanceKey();
        world(new SplittableRandom(worldSeed)).oneAtATime().run(STEPS);
        boolean differs =
            !flowsOfRealRun(parsed, original, start, worldSeed)
                .equals(flowsOfRealRun(parsed, changed, start, worldSeed));

        // when
        Group group = production.replay(id, List.of(key), changed).getFirst();

        // then
        if (!count(seed, group)) continue;
        total++;
        Outcome outcome = group.difference().outcome();
        String message = "seed %d, instance %d: %s".formatted(seed, i, group.difference());
        assertTrue(outcome != Outcome.NOT_REPLAYABLE, message);
        assertEquals(differs, outcome != Outcome.SAME, message);
        if (differs) flagged++;
      }
    }
    assertMostWereReproduced(PORTABLE_SHARE);
  }

  private static List<String> flowsOfRealRun(
      ParsedModels parsed, Resource file, Command start, long worldSeed) {
    var engine = new Sandbox(parsed, 1_000_000, 0);
    var flows = new ArrayList<String>();
    engine.onEvent(
        event -> {
          if (event instanceof FlowTaken taken) flows.add(taken.flow().id());
        });
    engine.deploy(List.of(file));
    engine.process(start);
    Consumer<Command> commands = engine::process;
    new RandomWorld(engine, commands, new SplittableRandom(worldSeed)).oneAtATime().run(STEPS);
    return flows;
  }

  private static Resource portable(String id, SplittableRandom random) {
    return Production.file(id + ".bpmn", BpmnWriter.write(ModelGenerator.portable(id, random)));
  }

  private static Command start(String id, int number) {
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
    return new RandomWorld(production.engine, production::process, random);
  }

  private boolean goesOn(long seed, boolean lacksCases) {
    assertTrue(
        seed - FIRST_SEED < 10L * MODELS + SPARE_MODELS,
        () -> "Cases are missing with -Dseed=%d: %s %s".formatted(FIRST_SEED, counts, types));
    return seeds.size() < MODELS || lacksCases;
  }

  /// @return whether the instances of the group were reproduced
  private boolean count(long seed, Group group) {
    seeds.add(seed);
    // On a slow machine, a long search reaches its time limit first.
    Obstacle obstacle = group.difference().obstacle();
    boolean isReproduced = obstacle != Obstacle.NOT_REPRODUCED && obstacle != Obstacle.TOO_LARGE;
    if (!isReproduced) unreproducedSeeds.add(seed);
    counts.merge(group.difference().outcome().name(), group.count(), Integer::sum);
    return isReproduced;
  }

  private void count(long seed, List<Group> groups) {
    for (Group group : groups)
      if (count(seed, group) && group.difference().outcome() != Outcome.SAME)
        differences.add(
            "seed %d: %s %s".formatted(seed, group.difference().description(), group.examples()));
  }

  private void assertNoDifference(double usualShare) {
    assertMostWereReproduced(usualShare);
    assertEquals("", String.join("\n", differences));
    assertTrue(counts.get(Outcome.SAME.name()) >= MODELS * INSTANCES / 2, counts::toString);
  }

  private void assertMostWereReproduced(double usualShare) {
    String summary =
        "%d models from -Dseed=%d: %s, seeds with unreproduced instances: %s"
            .formatted(seeds.size(), FIRST_SEED, counts, unreproducedSeeds);
    System.out.println(summary);
    assertTrue(unreproducedSeeds.size() <= mostFailures(seeds.size(), usualShare), summary);
  }

  /// The 99.98th percentile of the binomial distribution: 3 of 20 models at 1 %, 4 at 2.5 %.
  private static int mostFailures(int models, double share) {
    double logChance = models * Math.log1p(-share);
    double covered = Math.exp(logChance);
    int failures = 0;
    while (covered < 0.9998) {
      logChance += Math.log((models - failures) * share / ((failures + 1) * (1 - share)));
      covered += Math.exp(logChance);
      failures++;
    }
    return failures;
  }
}
