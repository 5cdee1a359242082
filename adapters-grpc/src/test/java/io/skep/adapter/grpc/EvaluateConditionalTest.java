package io.skep.adapter.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.EvaluateConditionalRequest;
import io.skep.domain.engine.Answer.ConditionsEvaluated;
import io.skep.domain.engine.process.condition.ConditionCommand.EvaluateConditional;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class EvaluateConditionalTest {
  @AutoClose private final ServerFixture fixture = new ServerFixture();

  @Test
  void shouldReturnTheStartedInstances() {
    // given
    fixture.gateway.answerWith(new ConditionsEvaluated(5, List.of(Samples.CREATED), "<default>"));

    // when
    var response =
        fixture.stub.evaluateConditional(
            EvaluateConditionalRequest.newBuilder()
                .setVariables("{\"x\":5}")
                .setProcessDefinitionKey(21)
                .build());

    // then
    assertEquals(
        new EvaluateConditional(JsonObject.parse("{\"x\":5}".getBytes(UTF_8)), 21, "<default>"),
        fixture.gateway.nextCommand());
    assertEquals(5, response.getConditionalEvaluationKey());
    assertEquals(
        Samples.CREATED.processInstanceKey(),
        response.getProcessInstances(0).getProcessInstanceKey());
    assertEquals(
        Samples.CREATED.processDefinitionKey(),
        response.getProcessInstances(0).getProcessDefinitionKey());
  }
}
