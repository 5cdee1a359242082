package io.skep.domain.engine.admin.clustervariable;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.ClusterVariableDescribed;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.UpdateClusterVariable;
import org.junit.jupiter.api.Test;

class DescribedVariablesTest {
  private static final byte[] ONE = {'1'};

  private final EngineFixture engine = new EngineFixture();

  @Test
  void shouldKeepKindAlwaysAndMetadataUnlessTheyAreReplaced() {
    // given
    engine.process(new CreateClusterVariable("a", ONE, "", true, json("{'n':1}")));
    engine.restart();

    // when
    Answer kept = engine.process(new UpdateClusterVariable("a", ONE, "")).answer();
    Answer replaced =
        engine.process(new UpdateClusterVariable("a", ONE, "", true, json("{}"))).answer();

    // then
    assertEquals(new ClusterVariableDescribed(true, json("{'n':1}")), kept);
    assertEquals(new ClusterVariableDescribed(true, json("{}")), replaced);
  }

  @Test
  void shouldCountMetadataTowardsTheLimit() {
    // given
    var large = json("{'n':'%s'}".formatted("x".repeat(ClusterVariables.MAX_BYTES)));

    // when
    Answer answer = engine.process(new CreateClusterVariable("a", ONE, "", false, large)).answer();

    // then
    assertRejected(Rejection.Reason.INVALID_ARGUMENT, answer);
  }
}
