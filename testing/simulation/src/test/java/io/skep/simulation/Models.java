package io.skep.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.bpmn.model.BpmnFile;
import io.skep.domain.engine.BpmnWriter;
import io.skep.domain.engine.Each;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.FakeDecisions;
import io.skep.domain.engine.FakeResources;
import io.skep.domain.engine.ListView;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.ModelGenerator;
import io.skep.domain.engine.ModelGenerator.Surroundings;
import io.skep.domain.engine.OpenProfile;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.ProcessReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/// The processes that clients deploy. Each file differs from all others, so that each deployment
/// makes a new version.
final class Models implements ProcessReader {
  /// One whose jobs may throw errors.
  static final String HANDLED = "handled";

  /// Those that clients start.
  static final List<String> CREATABLE =
      List.of(
          "task",
          "timer",
          "boundary",
          "parallel",
          "scopes",
          "message",
          "message-boundary",
          "signal",
          HANDLED,
          "undone",
          "condition",
          "heard");

  /// One that messages start.
  static final String STARTED = "message-start";

  /// One that starts three times by itself.
  static final String TIMED = "timer-start";

  /// What messages and signals are called.
  static final String MESSAGE = "message";

  static final String START_MESSAGE = "start-message";
  static final String SIGNAL = "signal";

  /// The variable that holds the correlation key.
  private static final String KEY = "key";

  static final String JOB_TYPE = "work";

  /// Those that each seed draws anew, of all elements. The first may call the other.
  static final List<String> DRAWN = List.of("one", OpenProfile.CALLED);

  /// One that some seeds generate as BPMN. It calls the second of [#DRAWN].
  static final String FROM_BPMN = "portable";

  private static final String DECISION = "decision";
  private static final Surroundings SURROUNDINGS = new Surroundings(List.of(JOB_TYPE), 4, DECISION);

  static List<String> ids() {
    var ids = new ArrayList<>(CREATABLE);
    ids.addAll(DRAWN);
    ids.add(STARTED);
    ids.add(TIMED);
    return ids;
  }

  private final FakeResources resources = new FakeResources();
  private final Map<ProcessModel, String> ids = new IdentityHashMap<>();
  private final long seed;

  /// What the BPMN reader made of [#FROM_BPMN]; `null` if this seed has no such process.
  private final Reading bpmn;

  /// @param seed of those that are drawn
  Models(long seed) {
    this.seed = seed;
    var random = new SplittableRandom(~seed);
    // Parsing takes time, so most runs do without.
    bpmn = random.nextInt(4) == 0 ? generateBpmn(random) : null;
  }

  private static Reading generateBpmn(SplittableRandom random) {
    var models = ModelGenerator.portable(FROM_BPMN, random, JOB_TYPE, OpenProfile.CALLED);
    Reading reading = BpmnFile.read(BpmnWriter.write(models).getBytes(UTF_8));
    if (reading instanceof Unreadable(String problems, _)) throw new AssertionError(problems);
    return reading;
  }

  boolean hasBpmn() {
    return bpmn != null;
  }

  /// A new version of [#FROM_BPMN].
  Resource bpmnFile() {
    return resources.file(FROM_BPMN + ".bpmn", bpmn);
  }

  /// Whether a process is generated, and so need not end by itself.
  static boolean isGenerated(String id) {
    return DRAWN.contains(id) || id.equals(FROM_BPMN);
  }

  private ModelBuilder model(String id) {
    if (DRAWN.contains(id))
      return ModelGenerator.open(id, new SplittableRandom(seed + DRAWN.indexOf(id)), SURROUNDINGS);
    ModelBuilder process = ModelBuilder.process(id).start("start");
    if (CREATABLE.indexOf(id) % 2 == 0) process.retrying(id, Waits.OF_MODELS);
    return switch (id) {
      case "task" -> process.task("one").type(JOB_TYPE).task("two").type(JOB_TYPE).end("end");
      case "timer" ->
          process.waitFor("wait", Events.after("PT3S")).task("one").type(JOB_TYPE).end("end");
      case "boundary" ->
          process
              .task("one")
              .type(JOB_TYPE)
              .accompaniedBy("remind", Events.every("R2/PT1S"))
              .pass("reminded")
              .at("one")
              .interruptedBy("late", Events.after("PT6S"))
              .end("late-end")
              .at("one")
              .end("end");
      case "parallel" -> {
        process.parallel("fork").task("a").type(JOB_TYPE).parallel("join").end("end");
        process.at("fork").task("b").type(JOB_TYPE).to("join");
        yield process.at("fork").pass("c").to("join");
      }
      case "scopes" ->
          process
              .subProcess("scope")
              .start("inner-start")
              .task("inner")
              .type(JOB_TYPE)
              .endSubProcess()
              .interruptedBy("late", Events.after("PT5S"))
              .end("late-end")
              .at("scope")
              .end("end");
      case "message" ->
          process
              .waitFor("wait", Events.message(MESSAGE, KEY))
              .task("one")
              .type(JOB_TYPE)
              .end("end");
      case "message-boundary" ->
          process
              .task("one")
              .type(JOB_TYPE)
              .accompaniedBy("heard", Events.message(MESSAGE, KEY))
              .end("heard-end")
              .at("one")
              .interruptedBy("stopped", Events.message(START_MESSAGE, KEY))
              .end("stopped-end")
              .at("one")
              .end("end");
      case "signal" -> process.waitFor("wait", Events.signal(SIGNAL)).end("end");
      case HANDLED ->
          ModelBuilder.process(id)
              .handler("heard", Events.signal(SIGNAL), false)
              .task("note")
              .type(JOB_TYPE)
              .endHandler()
              .handler("stopped", Events.message(START_MESSAGE, KEY), true)
              .pass("stop")
              .endHandler()
              .handler("failed", Events.error(""), true)
              .task("repair")
              .type(JOB_TYPE)
              .endHandler()
              .start("start")
              .parallel("fork")
              .task("one")
              .type(JOB_TYPE)
              .at("fork")
              .task("two")
              .type(JOB_TYPE)
              .terminate("enough");
      case "undone" ->
          process
              .task("one")
              .type(JOB_TYPE)
              .undoneBy("undo-event", "undo-one")
              .at("undo-one")
              .type(JOB_TYPE)
              .at("one")
              .undo("undo")
              .end("end");
      case "condition" ->
          process
              .task("one")
              .type(JOB_TYPE)
              .end("end")
              .at("one")
              .accompaniedBy("known", Events.condition(KEY, _ -> true))
              .end("known-end");
      case "heard" ->
          process
              .processHeardBy(JobKind.START_LISTENER, JOB_TYPE)
              .processHeardBy(JobKind.CANCEL_LISTENER, JOB_TYPE)
              .each(Each.times(2))
              .task("one")
              .type(JOB_TYPE)
              .heardBy(JobKind.BEFORE_ALL_LISTENER, JOB_TYPE)
              .heardBy(JobKind.END_LISTENER, JOB_TYPE)
              .end("end");
      case TIMED ->
          ModelBuilder.process(id)
              .startOnTimer("start", Events.every("R3/PT2S"))
              .task("one")
              .type(JOB_TYPE)
              .end("end");
      case STARTED ->
          ModelBuilder.process(id)
              .startOnMessage("start", START_MESSAGE)
              .task("one")
              .type(JOB_TYPE)
              .end("end");
      default -> throw new IllegalArgumentException(id);
    };
  }

  /// A new version of a process.
  Resource file(String id) {
    ProcessModel model = model(id).build();
    ids.put(model, id);
    return resources.file(id + ".bpmn", model);
  }

  /// A file with processes of a test's own.
  Resource file(String name, List<ModelBuilder> processes) {
    return resources.file(
        name, processes.stream().map(ModelBuilder::build).toArray(ProcessModel[]::new));
  }

  /// What drawn processes have decided.
  Resource decisionFile() {
    return resources.file("decisions.dmn", FakeDecisions.decisions("decisions", DECISION));
  }

  /// The same model, that lists flows in another order.
  ProcessModel reversed(ProcessModel model) {
    if (!ids.containsKey(model)) return model;
    return model(ids.get(model))
        .build(
            new ListView() {
              @Override
              public <T> List<T> of(List<T> list) {
                var other = new ArrayList<>(list);
                Collections.reverse(other);
                return other;
              }
            });
  }

  @Override
  public Reading read(String resourceName, byte[] content) {
    return resources.read(resourceName, content);
  }
}
