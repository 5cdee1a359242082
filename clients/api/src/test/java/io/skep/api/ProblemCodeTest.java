package io.skep.api;

import static io.skep.api.ProblemCode.JOB_LEASED;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;

class ProblemCodeTest {
  private final ObjectNode problem =
      Json.MAPPER.createObjectNode().put("detail", "but a lease token must be provided");

  @Test
  void shouldUseOnlyTheCode() {
    assertFalse(JOB_LEASED.isCodeOf(problem));
    assertFalse(JOB_LEASED.isCodeOf(problem.put("code", "OF_A_LATER_RELEASE")));
    assertTrue(JOB_LEASED.isCodeOf(problem.put("code", "JOB_LEASED").put("detail", "reworded")));
  }
}
