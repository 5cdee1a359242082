package io.skep.adapter.sbe.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.sbe.codec.Message.Origin;
import io.skep.domain.engine.Answer.ResourcesDeployed;
import java.util.List;
import org.junit.jupiter.api.Test;

class StagedAnswerTest {
  @Test
  void shouldKeepTheFlagOfADeploymentWithoutOtherFiles() {
    // given
    var answer = new ResourcesDeployed(5, List.of(), "<default>", List.of(), true, List.of());

    // when
    byte[] bytes = Scratch.encode(answer, AnswerCodec::encode);

    // then
    assertEquals(answer, Message.read(bytes, 0, bytes.length, Origin.OWN, AnswerCodec::decode));
  }
}
