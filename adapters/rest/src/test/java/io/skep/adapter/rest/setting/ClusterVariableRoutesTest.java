package io.skep.adapter.rest.setting;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.rest.command.FakeEngine;
import io.skep.domain.engine.Answer.ExpressionEvaluated;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.DeleteClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.UpdateClusterVariable;
import io.skep.domain.engine.process.evaluation.EvaluationCommand.EvaluateExpression;
import io.skep.domain.json.JsonObject;
import io.skep.port.out.Reply.Answered;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClusterVariableRoutesTest {
  private static final String GLOBAL = "/v2/cluster-variables/global";

  private final FakeEngine engine = new FakeEngine();

  @BeforeEach
  void add() {
    new ClusterVariableRoutes(engine).addTo(engine.table);
  }

  @Test
  void shouldTakeNullForAnExpectedValue() {
    // when
    engine.call("PUT " + GLOBAL + "/url", "{\"value\":1,\"expectedValue\":null}");

    // then
    assertEquals(
        "null", assertInstanceOf(UpdateClusterVariable.class, engine.command()).expected());
  }

  @Test
  void shouldTakeAnyJsonForAValue() {
    // when
    String answer = engine.call("POST " + GLOBAL, "{\"name\":\"url\",\"value\":{\"a\":[1]}}");

    // then
    var create = assertInstanceOf(CreateClusterVariable.class, engine.command());
    assertEquals("url={\"a\":[1]}", create.name() + "=" + new String(create.value(), UTF_8));
    assertEquals(
        "200 {\"name\":\"url\",\"value\":\"{\\\"a\\\":[1]}\",\"scope\":\"GLOBAL\",\"tenantId\":null,\"kind\":\"JSON\",\"metadata\":{}}",
        answer);

    // and when
    engine.call("PUT " + GLOBAL + "/url", "{\"value\":null}");

    // then
    var update = assertInstanceOf(UpdateClusterVariable.class, engine.command());
    assertEquals("null", new String(update.value(), UTF_8));
  }

  @Test
  void shouldKnowWhoseItIs() {
    assertEquals(
        "204", engine.call("DELETE /v2/cluster-variables/tenants/<default>/url", "").trim());
    assertEquals(new DeleteClusterVariable("url", "<default>"), engine.command());
  }

  @Test
  void shouldSayThatThereIsOneAlready() {
    engine.reply = new Answered(new Rejection(Rejection.Reason.ALREADY_EXISTS, "there is one"));
    String answer = engine.call("POST " + GLOBAL, "{\"name\":\"url\",\"value\":1}");
    assertTrue(answer.startsWith("409 ") && answer.contains("\"detail\":\"there is one\""), answer);
  }

  @Test
  void shouldEvaluateAnExpression() {
    // given
    engine.reply = new Answered(new ExpressionEvaluated("7".getBytes(UTF_8), List.of("beware")));

    // when
    String answer =
        engine.call(
            "POST /v2/expression/evaluation", "{\"expression\":\"=a\",\"variables\":{\"a\":7}}");

    // then
    var variables = JsonObject.parse("{\"a\":7}".getBytes(UTF_8));
    assertEquals(new EvaluateExpression("=a", variables, "<default>", 0), engine.command());
    assertEquals(
        "200 {\"expression\":\"=a\",\"result\":7,\"warnings\":[{\"message\":\"beware\"}],\"referencedSecrets\":[]}",
        answer);
  }
}
