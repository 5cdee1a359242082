package io.skep.domain.engine.operation.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.access.Grants;
import io.skep.domain.access.Permit;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.admin.envelope.PermittedCommand;
import io.skep.domain.engine.admin.envelope.RestrictedCommand;
import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.engine.admin.erasure.StateSearch;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.permission.Granted;
import io.skep.domain.engine.kernel.permission.Need;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchCommand.TryVariableUpdate;
import io.skep.domain.engine.operation.batch.BatchEvent.BatchItemEnded;
import io.skep.domain.engine.process.incident.IncidentCommand;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Real expressions need the FEEL adapter, so `IncidentRepairTest` in `testing/integration` has
/// them.
class VariableUpdateTest {
  private final EngineFixture partition = new EngineFixture();

  private static VariableUpdate update(String value, boolean retries) {
    return new VariableUpdate("n", value, "", retries, List.of(), false);
  }

  /// Starts an instance with `n` = 1, and fails all its parallel jobs.
  private long failing(int jobs) {
    partition.deploy(ModelBuilder.process("p").start("s").each(Each.of("items")).task("work"));
    long instance =
        partition.create(
            "p", "{\"n\":1,\"items\":%s}".formatted(IntStream.range(0, jobs).boxed().toList()));
    partition.settle();
    partition.activate("work", jobs).forEach(job -> partition.fail(job, 0, 0));
    return instance;
  }

  private CreateBatch batch(VariableUpdate update) {
    List<BatchItem> items =
        partition.incidents().stream()
            .map(each -> new BatchItem(each.key(), each.place().processInstanceKey()))
            .toList();
    return new CreateBatch(1, 0, BatchWork.setting(update), items);
  }

  /// Runs the batch to its end, and returns the failures of its items.
  private List<String> finish() {
    var failures = new ArrayList<String>();
    while (partition.engine().hasBatches())
      for (Event event : partition.process(new ContinueBatches()).events())
        if (event instanceof BatchItemEnded ended && !ended.failure().isEmpty())
          failures.add(ended.failure());
    return failures;
  }

  private void assertValue(int n, long instance) {
    String variables = partition.variables(instance);
    assertTrue(
        variables.contains("\"n\":%d,".formatted(n))
            || variables.endsWith("\"n\":%d}".formatted(n)),
        variables);
  }

  @Test
  void shouldSetASharedVariableOnceAlsoAcrossARestart() {
    // given
    long instance = failing(100);
    partition.process(batch(update("2", true)));
    partition.process(new ContinueBatches());
    assertValue(2, instance);
    assertTrue(partition.engine().hasBatches());

    // when
    partition.setVariables(instance, "{\"n\":3}");
    partition.restart();

    // then
    assertEquals(List.of(), finish());
    assertValue(3, instance);
    assertEquals(List.of(), partition.incidents());
  }

  @Test
  void shouldLetOtherCommandsRunAfterEachCostlyExpression() {
    // given
    partition.deploy(ModelBuilder.process("p").start("s").task("work"));
    for (int i = 0; i < 10; i++) partition.create("p", "{}");
    partition.activate("work", 10).forEach(job -> partition.fail(job, 0, 0));

    // then
    assertEquals(10, itemsOfFirstCommand("=steps 100"));
    assertEquals(1, itemsOfFirstCommand("=steps 60000"));
  }

  private long itemsOfFirstCommand(String expression) {
    partition.process(batch(new VariableUpdate("n", "", expression, false, List.of(), false)));
    List<Event> events = partition.process(new ContinueBatches()).events();
    assertEquals(List.of(), finish());
    return events.stream().filter(BatchItemEnded.class::isInstance).count();
  }

  @Test
  void shouldSetButNotRetryInASuspendedInstance() {
    // given
    long instance = failing(1);
    partition.process(new SuspendProcessInstance(instance));

    // when
    partition.process(batch(update("2", true)));

    // then
    assertEquals(
        List.of("Expected an active process instance, but it is suspended: resume it first"),
        finish());
    assertValue(1, instance);

    // when
    partition.process(batch(update("2", false)));

    // then
    assertEquals(List.of(), finish());
    assertValue(2, instance);
    assertEquals(1, partition.incidents().size());
  }

  /// Fails the job of a task whose input mapping works only while `n` is 1.
  private long failingWithStrictMapping() {
    Expression inputs = FakeExpression.mapping("m", _ -> 0);
    Expression strict =
        FakeExpression.of(
            "strict",
            it ->
                it.number("n") == 1
                    ? inputs.evaluate(it.context())
                    : new Evaluation.Failure("n is too large", List.of()));
    partition.deploy(ModelBuilder.process("p").start("s").task("work").inputs(strict));
    long instance = partition.create("p", "{\"n\":1}");
    partition.fail(partition.activate("work"), 0, 0);
    return instance;
  }

  @Test
  void shouldChangeNothingIfTheRetryIsRejected() {
    // given
    long instance = failingWithStrictMapping();
    var dryRun = new TryVariableUpdate(partition.incident().key(), update("2", true), true);
    long digest = partition.digest();

    // when
    var tried = (Answer.VariableUpdateTried) partition.process(dryRun).answer();

    // then
    assertEquals(digest, partition.digest());
    assertEquals(List.of("n is too large"), tried.warnings());

    // when
    partition.process(batch(dryRun.update()));

    // then
    assertEquals(List.of(tried.failure()), finish());
    assertValue(1, instance);
    assertEquals(1, partition.incidents().size());
  }

  @Test
  void shouldKeepTheVariableOfARejectedRetryInAnOlderLog() {
    // given
    partition.follow(17);
    long instance = failingWithStrictMapping();

    // when
    partition.process(batch(update("2", true)));

    // then
    assertTrue(finish().getFirst().startsWith("The variable was set"));
    assertValue(2, instance);
  }

  @Test
  void shouldSetAMemberOnlyInANewerLog() {
    for (int logic : new int[] {17, 18}) {
      // given
      partition.follow(logic);
      partition.deploy(ModelBuilder.process("p").start("s").task("work"));
      long instance = partition.create("p", "{\"a\":{\"b\":1}}");
      partition.fail(partition.activate("work"), 0, 0);

      // when
      partition.process(batch(new VariableUpdate("a.b", "2", "", false, List.of(), false)));
      finish();

      // then
      assertEquals(
          logic == 17 ? "{\"a\":{\"b\":1},\"a.b\":2}" : "{\"a\":{\"b\":2}}",
          partition.variables(instance));
      partition.cancel(instance);
    }
  }

  @Test
  void shouldChangeNothingIfTheElementGetsAnIncidentAgain() {
    // given
    partition.deploy(
        ModelBuilder.process("p").start("s").task("work").type(FakeExpression.failing("no type")));
    long instance = partition.create("p", "{\"n\":1}");
    long incidentKey = partition.incident().key();

    // when
    partition.process(batch(update("2", true)));

    // then
    assertTrue(finish().getFirst().contains("gets an incident again"));
    assertValue(1, instance);
    assertEquals(incidentKey, partition.incident().key());
  }

  @Test
  void shouldNotSetTheVariableForAResolvedIncident() {
    // given
    long instance = failing(1);
    partition.process(batch(update("2", false)));

    // when
    partition.process(new IncidentCommand.ResolveIncident(partition.incident().key(), true));

    // then
    assertEquals(List.of("Expected an active incident, but it is resolved"), finish());
    assertValue(1, instance);
  }

  @Test
  void shouldNeedThePermissionsToUpdateAndToRead() {
    long instance = failing(1);
    var dryRun = new TryVariableUpdate(partition.incident().key(), update("2", true), true);
    for (Permit lacking : List.of(CommandPermits.UPDATE_INSTANCE, CommandPermits.READ_INSTANCE)) {
      // given
      Grants grants = Granted.allBut(lacking, "other");
      String refusal = new Need(lacking, "p").refusal().message();

      // when
      Answer answer = partition.process(PermittedCommand.of(dryRun, grants)).answer();
      partition.process(PermittedCommand.of(batch(dryRun.update()), grants));

      // then
      assertEquals(
          new Answer.VariableUpdateTried(refusal, null, "", "", "", List.of(), null), answer);
      assertEquals(List.of(refusal), finish());
      assertValue(1, instance);
    }
  }

  @Test
  void shouldNotShowAnotherTenantsVariable() {
    // given
    failing(1);
    var dryRun = new TryVariableUpdate(partition.incident().key(), update("2", true), true);

    // when
    var own = partition.process(dryRun);
    Answer other = partition.process(RestrictedCommand.of(dryRun, List.of("a"))).answer();

    // then
    assertEquals(List.of(), own.events());
    assertEquals("1", assertInstanceOf(Answer.VariableUpdateTried.class, own.answer()).oldValue());
    assertEquals("", assertInstanceOf(Answer.VariableUpdateTried.class, other).oldValue());
  }

  @Test
  void shouldBeFoundByAnErasureUntilItEnds() {
    // given
    failing(1);
    var values = new SearchedValues(List.of("ada@example.com"));
    long key =
        ((Answer.Done) partition.process(batch(update("\"ada@example.com\"", false))).answer())
            .key();
    Function<List<String>, List<StateSearch.Found>> found =
        tenants ->
            StateSearch.page(partition.state(), values, tenants, StateSearch.Cursor.START).found();

    // then
    assertEquals(
        List.of(new StateSearch.Found(StateSearch.Part.BATCH_OPERATIONS, key, true, 0)),
        found.apply(List.of()));
    assertEquals(List.of(), found.apply(List.of("a")));

    // when
    finish();

    // then
    assertEquals(List.of(), found.apply(List.of()));
  }

  @Test
  void shouldFindTheReasonOfAnUnfinishedCancellation() {
    // given
    var work = BatchWork.canceling("Asked by ada@example.com");
    partition.process(new CreateBatch(1, 0, work, List.of(new BatchItem(7, 7))));
    var values = new SearchedValues(List.of("ada@example.com"));

    // when
    var page = StateSearch.page(partition.state(), values, List.of(), StateSearch.Cursor.START);

    // then
    assertEquals(
        List.of(StateSearch.Part.BATCH_OPERATIONS),
        page.found().stream().map(StateSearch.Found::part).toList());
  }
}
