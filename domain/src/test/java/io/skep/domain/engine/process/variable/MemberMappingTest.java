package io.skep.domain.engine.process.variable;

import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Which variable an output mapping to a member changes.
class MemberMappingTest {
  private static final String CUSTOMER = "{\"customer\":{\"number\":4,\"town\":\"?\"}}";
  private static final String ANSWER = "{\"customer\":{\"note\":\"x\",\"town\":\"Bern\"}}";
  private static final String CHANGED = "{\"customer\":{\"number\":4,\"town\":\"Bern\"}}";

  /// From `customer.town` to `customer.town`.
  private static final Expression TOWN =
      FakeExpression.of(
          "{customer: {town: customer.town}}",
          visible -> {
            JsonObject source = JsonObject.ofCanonical(visible.context().variable("customer"));
            JsonObject target = JsonObject.ofCanonical(visible.context().target("customer"));
            var merged = new JsonObject.Builder();
            for (int i = 0; i < target.size(); i++)
              if (!target.name(i).equals("town")) merged.append(target.name(i), target, i);
            merged.append("town", source, source.indexOf("town"));
            return JsonObject.of(List.of("customer"), List.of(merged.build().text()));
          });

  private final EngineFixture partition = new EngineFixture();

  private String resultOf(ModelBuilder model, String answer) {
    partition.deploy(model);
    long request = partition.createAwaiting("order", CUSTOMER);
    partition.complete(partition.activate("ask"), answer);
    return partition.resultOf(request);
  }

  private static ModelBuilder order() {
    return ModelBuilder.process("order").start("start");
  }

  @Test
  void shouldKeepTheOtherMembersAndAddNone() {
    assertEquals(CHANGED, resultOf(order().task("ask").outputs(TOWN), ANSWER));
  }

  @Test
  void shouldDoSoInALoop() {
    assertEquals(CHANGED, resultOf(order().each(Each.times(1)).task("ask").outputs(TOWN), ANSWER));
  }

  @Test
  void shouldDoSoOverAnInputOfTheSameName() {
    ModelBuilder model =
        order().task("ask").inputs(FakeExpression.of("input", _ -> json(ANSWER))).outputs(TOWN);

    assertEquals(CHANGED, resultOf(model, "{}"));
  }

  @Test
  void shouldNotCarryAnUnchangedVariableOfASubProcessOutwards() {
    ModelBuilder model =
        order()
            .subProcess("sub")
            .start("sub-start")
            .task("ask")
            .outputs(TOWN)
            .endSubProcess()
            .inputs(FakeExpression.of("input", _ -> json(ANSWER)));

    assertEquals(CUSTOMER, resultOf(model, "{}"));
  }

  @Test
  void shouldChangeTheItemOfALoopWhereItIs() {
    var items = FakeExpression.variable("customers");
    var each = new Each(false, items, "customer", "all", FakeExpression.variable("customer"), null);
    partition.deploy(order().each(each).task("ask").outputs(TOWN));
    long request = partition.createAwaiting("order", "{\"customers\":[{}]}", "all", "customer");

    partition.complete(partition.activate("ask"), CHANGED);

    assertEquals("{\"all\":[{\"number\":4,\"town\":\"Bern\"}]}", partition.resultOf(request));
  }

  @Test
  void shouldChangeAnOuterVariableThatTheResultOfALoopReads() {
    var result =
        FakeExpression.of(
            "[customer]",
            visible -> JsonObject.ofCanonical(visible.context().variable("customer")));
    var each = new Each(false, FakeExpression.list("items", 1), "item", "all", result, null);

    assertEquals(
        "{\"customer\":{\"number\":4,\"town\":\"Bern\"},\"all\":[{\"number\":4,\"town\":\"Bern\"}]}",
        resultOf(order().each(each).task("ask").outputs(TOWN), ANSWER));
  }

  @Test
  void shouldTakeTheLocalVariableUnderLogic3() {
    partition.follow(3);

    assertEquals(ANSWER, resultOf(order().task("ask").outputs(TOWN), ANSWER));
  }
}
