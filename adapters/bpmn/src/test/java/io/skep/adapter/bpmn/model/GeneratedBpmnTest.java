package io.skep.adapter.bpmn.model;

import static io.skep.domain.engine.EngineFixture.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.Seeds;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.BpmnWriter;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelGenerator;
import io.skep.domain.engine.PortableProfile;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.incident.Incident;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.message.ProcessSubscription;
import io.skep.domain.engine.process.signal.SignalSubscription;
import io.skep.domain.engine.process.usertask.UserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.expression.ProcessReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A generated model runs in the same way whether the engine gets it directly or as BPMN through
/// the reader and FEEL. [EngineFixture] checks the engine's invariants after each step of both.
///
/// `-Dseed=` repeats a run that failed, `-Dseeds=` tries more of them.
@Tag("slow")
class GeneratedBpmnTest {
  private static final int SEEDS = Integer.getInteger("seeds", 30);
  private static final int MAX_STEPS = 60;
  private static final String ID = "generated";

  @Test
  void shouldRunAsTheModelThatItWasWrittenFrom() {
    Seeds.of(SEEDS, GeneratedBpmnTest::compare);
  }

  private static void compare(SplittableRandom random) {
    // given
    List<ProcessModel> models = ModelGenerator.portable(ID, random);
    String xml = BpmnWriter.write(models);
    EngineFixture direct = start(new ProcessReader.Readable(models, List.of(), 1));
    EngineFixture read = start(BpmnFile.read(xml.getBytes(UTF_8)));

    for (int step = 0; step < MAX_STEPS && direct.state().elements().size() > 0; step++) {
      // when
      long seed = random.nextLong();
      act(direct, new SplittableRandom(seed));
      act(read, new SplittableRandom(seed));

      // then
      assertEquals(events(direct), events(read), xml);
    }
  }

  private static EngineFixture start(ProcessReader.Reading reading) {
    var partition = new EngineFixture();
    Answer answer = partition.deploy(partition.file(ID + ".bpmn", reading));
    assertInstanceOf(Answer.ResourcesDeployed.class, answer, answer::toString);
    partition.create(ID, PortableProfile.VARIABLES.formatted(ID).replace('\'', '"'));
    return partition;
  }

  /// Sorted, because the reader numbers elements in another order. Only the reader describes the
  /// activities of an ad-hoc sub-process in a variable.
  private static List<String> events(EngineFixture partition) {
    return partition.trace().stream()
        .filter(line -> !line.contains("adHocSubProcessElements"))
        .sorted()
        .toList();
  }

  /// Does one of the things that the instance waits for.
  private static void act(EngineFixture partition, SplittableRandom random) {
    var elements = partition.state().elements();
    var parts = new ArrayList<Part>();
    for (long key : elements.sortedKeys()) {
      ElementInstance at = elements.get(key);
      for (int i = 0; i < at.partCount(); i++)
        parts.add(elements.parts(at.partKind(i)).get(at.partKey(i)));
    }
    parts.sort(
        Comparator.comparing((Part part) -> elements.get(part.elementInstanceKey()).element().id())
            .thenComparing(part -> part.getClass().getName()));
    String variables = "{\"last\":%d,\"result\":%<d}".formatted(random.nextInt(100));
    switch (parts.get(random.nextInt(parts.size()))) {
      case Incident incident -> {
        partition.setVariables(incident.place().processInstanceKey(), "{\"ok\":true}");
        partition.resolve(incident.key());
      }
      case Job job when job.origin().kind() != JobKind.BPMN_ELEMENT ->
          partition.process(new CompleteJob(job.key(), json("{}")));
      case Job job when random.nextInt(16) == 0 ->
          partition.process(new ThrowError(job.key(), ModelGenerator.ERROR, "", json("{}")));
      case Job job -> partition.process(new CompleteJob(job.key(), json(variables)));
      case UserTask task ->
          partition.process(new CompleteUserTask(task.key(), json(variables), ""));
      case ProcessSubscription message ->
          partition.publish(
              message.start().messageName(), message.start().correlationKey(), variables);
      case SignalSubscription signal -> partition.broadcast(signal.start().signalName(), variables);
      default -> partition.pass(Duration.ofHours(1));
    }
    partition.settle();
  }
}
