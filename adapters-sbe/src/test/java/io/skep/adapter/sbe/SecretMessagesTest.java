package io.skep.adapter.sbe;

import static io.skep.adapter.sbe.codec.MadeUpMessages.describe;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.sbe.codec.SbeLogCodec;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.clustervariable.ClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.DistributeClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.UpdateClusterVariable;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DistributeDeployment;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.evaluation.EvaluationCommand.EvaluateExpression;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What came with secrets, in the log and between members.
class SecretMessagesTest {
  private static final JsonObject SOME = JsonObject.parse("{\"a\":1}".getBytes(UTF_8));
  private static final byte[] ONE = {'1'};

  @Test
  void shouldKeepWhatTheOlderMessagesHaveNoRoomFor() {
    var codec = new SbeLogCodec();
    var process =
        new DeployedProcess("p", 1, 2, new Resource("p.bpmn", ONE), "t", false, true, null);
    for (Command command :
        List.of(
            new DistributeDeployment(1, List.of(process)),
            new CreateClusterVariable("a", ONE, "t", true, SOME),
            new UpdateClusterVariable("a", ONE, "t", true, SOME),
            new DistributeClusterVariable(new ClusterVariable(1, "a", "t", ONE, true, SOME)),
            new EvaluateExpression("=a", SOME, "t", 7)))
      assertEquals(describe(command), describe(codec.decode(codec.encode(command))));
  }
}
