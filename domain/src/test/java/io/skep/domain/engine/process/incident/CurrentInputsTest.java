package io.skep.domain.engine.process.incident;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.UpdateJobRetries;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.expression.MappingStep;
import java.util.List;
import org.junit.jupiter.api.Test;

class CurrentInputsTest {
  private final EngineFixture partition = new EngineFixture();

  /// Maps a number plus one, and fails for a negative one.
  private record PlusOne(String source, String target) implements Expression {
    @Override
    public String text() {
      return source + " + 1";
    }

    @Override
    public Evaluation evaluate(EvaluationContext context) {
      long number = new FakeExpression.Visible(context).number(source);
      return number < 0
          ? new Evaluation.Failure("it is negative", List.of())
          : FakeExpression.mapping(target, _ -> number + 1).evaluate(context);
    }

    @Override
    public List<MappingStep> mappings() {
      return List.of(new MappingStep(List.of(target), this, this));
    }
  }

  private static ModelBuilder task(String source, String target) {
    return ModelBuilder.process("p").start("s").task("work").inputs(new PlusOne(source, target));
  }

  /// Starts an instance with `n` = 1, fails its job, and sets `n`.
  private long failAndSet(ModelBuilder model, String jobType, int n) {
    partition.deploy(model);
    long instance = partition.create("p", "{\"n\":1}");
    partition.fail(partition.activate(jobType), 0, 0);
    partition.setVariables(instance, "{\"n\":%d}".formatted(n));
    return instance;
  }

  private Answer retry() {
    return partition.process(new ResolveIncident(partition.incident().key(), true)).answer();
  }

  private String received() {
    return partition.activate("work").variables().toString();
  }

  private void assertRetryChangesNothing() {
    partition.trace();
    assertRejected(Reason.INVALID_STATE, retry());
    assertEquals(List.of(), partition.trace());
  }

  @Test
  void shouldKeepTheInputsInAPlainRetry() {
    failAndSet(task("n", "m"), "work", 10);

    partition.process(new UpdateJobRetries(partition.incident().jobKey(), 1));
    partition.resolve(partition.incident().key());

    assertEquals("{\"m\":2,\"n\":10}", received());
  }

  @Test
  void shouldGiveTheJobItsCurrentInputsAndARetry() {
    failAndSet(task("n", "m"), "work", 10);

    assertInstanceOf(Answer.Done.class, retry());

    assertEquals("{\"m\":11,\"n\":10}", received());
  }

  @Test
  void shouldNotLetAMappingReadItsOwnResult() {
    failAndSet(task("n", "n"), "work", 10);

    retry();

    assertEquals("{\"n\":11}", received());
  }

  @Test
  void shouldApplyTheMappingsOnceIfTheStartIsRepeated() {
    Expression type =
        FakeExpression.of(
            "type", it -> it.has("ok") ? "work" : new Evaluation.Failure("no", List.of()));
    partition.deploy(task("n", "n").type(type));
    long instance = partition.create("p", "{\"n\":1}");
    partition.setVariables(instance, "{\"n\":10,\"ok\":true}");

    retry();

    assertEquals("{\"n\":11,\"ok\":true}", received());
  }

  @Test
  void shouldReadTheItemOfTheIteration() {
    failSecondIteration("m");

    retry();

    assertEquals("{\"item\":20,\"loopCounter\":2,\"m\":21,\"items\":[10,20]}", received());
  }

  @Test
  void shouldChangeNothingIfAMappingHasReplacedTheItem() {
    failSecondIteration("item");

    assertRetryChangesNothing();
  }

  private void failSecondIteration(String target) {
    partition.deploy(
        ModelBuilder.process("p")
            .start("s")
            .each(Each.of("items").inSequence())
            .task("work")
            .inputs(new PlusOne("item", target)));
    partition.create("p", "{\"items\":[10,20]}");
    partition.work("work");
    partition.fail(partition.activate("work"), 0, 0);
  }

  @Test
  void shouldContinueWithTheStartListenerThatFailed() {
    failAndSet(task("n", "m").heardBy(JobKind.START_LISTENER, "before"), "before", 10);

    retry();
    partition.work("before");

    assertEquals("{\"m\":11,\"n\":10}", received());
  }

  @Test
  void shouldRetryAnElementWithoutMappings() {
    failAndSet(ModelBuilder.process("p").start("s").task("work"), "work", 10);

    retry();

    assertEquals("{\"n\":10}", received());
  }

  @Test
  void shouldChangeNothingIfAMappingFailsNow() {
    failAndSet(task("n", "m"), "work", -1);

    assertRetryChangesNothing();
  }

  @Test
  void shouldChangeNothingWhileSuspended() {
    partition.process(new SuspendProcessInstance(failAndSet(task("n", "m"), "work", 10)));

    assertRetryChangesNothing();
  }

  @Test
  void shouldNotOverwriteTheResultOfAnElementThatIsEnding() {
    partition.deploy(task("n", "m").outputs(FakeExpression.failing("no")));
    partition.create("p", "{\"n\":1}");
    partition.complete(partition.activate("work"), "{\"m\":99}");

    assertRetryChangesNothing();
  }
}
