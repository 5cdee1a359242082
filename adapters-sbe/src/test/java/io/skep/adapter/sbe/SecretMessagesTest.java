package io.skep.adapter.sbe;

import static io.skep.adapter.sbe.codec.MadeUpMessages.describe;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.adapter.sbe.codec.CommandCodec;
import io.skep.adapter.sbe.codec.SbeLogCodec;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer.JobsActivated;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.clustervariable.ClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.DistributeClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.UpdateClusterVariable;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DistributeDeployment;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.evaluation.EvaluationCommand.EvaluateExpression;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.secret.SecretCommand.WithholdJobs;
import io.skep.domain.engine.process.job.secret.SecretSlot;
import io.skep.domain.json.JsonObject;
import io.skep.port.out.Reply;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  @ParameterizedTest
  @ValueSource(ints = {6, 7})
  void shouldGiveJobsWithSecretsOnlyToGatewaysThatFillThemIn(int version) throws IOException {
    // given
    var plain =
        new ActivatedJob(
            Routing.key(1, 1),
            "work",
            2,
            "p",
            3,
            4,
            "e",
            5,
            SOME,
            "w",
            6,
            7,
            SOME,
            "t",
            JobKind.BPMN_ELEMENT,
            List.of(),
            null);
    var jobs = List.of(plain.withSecrets(SOME, List.of(new SecretSlot("A", 1, 2))), plain);
    byte[] request =
        CommandCodec.encode(new ActivateJobs("work", "w", 1, 2, List.of(), List.of(), 3_000));
    request[6] = (byte) version;
    var withheld = new CopyOnWriteArrayList<WithholdJobs>();

    try (var api = new CommandApiFixture();
        var peer = RawPeer.introduced(api.server.port())) {
      api.partitions.behave(
          submission -> {
            if (submission.command() instanceof WithholdJobs command) withheld.add(command);
            else submission.answer(new JobsActivated(jobs, false));
          });

      // when
      peer.write(RawPeer.frame(writer -> writer.request(1, 1, 10_000, request)));

      // then
      assertEquals(
          new Reply.Answered(
              version == 6
                  ? new JobsActivated(List.of(plain), true)
                  : new JobsActivated(jobs, false)),
          assertInstanceOf(Frame.Replied.class, peer.read()).reply());
      assertEquals(version == 6 ? 1 : 0, withheld.size());
    }
  }
}
