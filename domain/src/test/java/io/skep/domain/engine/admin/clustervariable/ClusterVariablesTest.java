package io.skep.domain.engine.admin.clustervariable;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.DeleteClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.UpdateClusterVariable;
import io.skep.domain.engine.process.evaluation.EvaluationCommand.EvaluateExpression;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.json.JsonObject;
import org.junit.jupiter.api.Test;

class ClusterVariablesTest {
  private static final String TENANT = EngineFixture.TENANT;

  private final Partitions partitions = new Partitions(2);

  private static CreateClusterVariable create(String name, String value, String tenantId) {
    return new CreateClusterVariable(name, value.getBytes(UTF_8), tenantId);
  }

  private void run(Command command) {
    partitions.get(1).process(command);
    partitions.settle();
  }

  private Rejection.Reason refusal(Command command) {
    Answer answer = partitions.get(1).process(command).answer();
    return assertInstanceOf(Rejection.class, answer).reason();
  }

  /// What expressions see on a partition.
  private String seen(int partitionId) {
    EngineFixture partition = partitions.get(partitionId);
    partition.create("order");
    String variables = partition.variables(partition.element("work").key());
    partition.work("work");
    return variables.substring(variables.indexOf("\"vars\""), variables.length() - 2);
  }

  private void deploy() {
    partitions.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("work")
            .inputs(FakeExpression.mapping("about", visible -> visible.value("camunda")))
            .end("end"));
  }

  @Test
  void shouldBeSeenByExpressionsOnAllPartitions() {
    // given
    deploy();

    // when
    run(create("url", "\"http://all\"", ""));
    run(create("limit", "5", ""));
    run(create("url", "\"http://own\"", TENANT));
    run(create("url", "\"http://other\"", "other"));

    // then
    String expected =
        "\"vars\":{\"cluster\":{\"limit\":5,\"url\":\"http://all\"},\"tenant\":{\"url\":\"http://own\"},\"env\":{\"limit\":5,\"url\":\"http://own\"}}";
    for (int id = 1; id <= 2; id++) assertEquals(expected, seen(id));

    // and when
    run(new UpdateClusterVariable("limit", "6".getBytes(UTF_8), ""));
    run(new DeleteClusterVariable("url", TENANT));

    // then
    expected =
        "\"vars\":{\"cluster\":{\"limit\":6,\"url\":\"http://all\"},\"tenant\":{},\"env\":{\"limit\":6,\"url\":\"http://all\"}}";
    for (int id = 1; id <= 2; id++) assertEquals(expected, seen(id));
  }

  @Test
  void shouldRefuseWhatIsThereAlreadyOrIsNot() {
    run(create("url", "1", ""));
    assertEquals(Rejection.Reason.ALREADY_EXISTS, refusal(create("url", "2", "")));
    assertEquals(
        Rejection.Reason.NOT_FOUND,
        refusal(new UpdateClusterVariable("url", "2".getBytes(UTF_8), TENANT)));
    assertEquals(Rejection.Reason.NOT_FOUND, refusal(new DeleteClusterVariable("other", "")));
    assertEquals(
        Rejection.Reason.INVALID_ARGUMENT,
        refusal(create("large", '"' + "x".repeat(ClusterVariables.MAX_BYTES) + '"', "")));
  }

  @Test
  void shouldBeThereAfterARestart() {
    // given
    EngineFixture partition = partitions.get(1);
    run(create("url", "1", ""));

    // when
    partition.restart();

    // then
    assertEquals(
        "{\"cluster\":{\"url\":1},\"tenant\":{},\"env\":{\"url\":1}}",
        new String(partition.state().clusterVariables().textFor(TENANT), UTF_8));

    // and when
    run(new DeleteClusterVariable("url", ""));
    partition.restart();

    // then
    assertNull(partition.state().clusterVariables().textFor(TENANT));
  }

  @Test
  void shouldEvaluateWithoutAProcess() {
    Answer answer =
        partitions
            .get(2)
            .process(new EvaluateExpression("a text", JsonObject.empty(), TENANT, 0))
            .answer();
    assertEquals(
        "\"a text\"",
        new String(assertInstanceOf(Answer.ExpressionEvaluated.class, answer).result(), UTF_8));
  }
}
