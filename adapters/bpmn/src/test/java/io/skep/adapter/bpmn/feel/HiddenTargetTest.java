package io.skep.adapter.bpmn.feel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.bpmn.feel.syntax.FeelSyntaxException;
import io.skep.domain.expression.Evaluation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Output mappings to members of a variable that a local one of the same name hides.
class HiddenTargetTest {
  private static final String LOCAL = "{\"c\":{\"note\":0,\"a\":{\"town\":1,\"zip\":2}}}";

  /// @param paths each is source and target of a mapping
  private static String outputs(String outer, String... paths) throws FeelSyntaxException {
    var mappings = new ArrayList<Mapping>();
    for (String path : paths)
      mappings.add(new Mapping(List.of(path.split("\\.", -1)), Feel.parse(path)));
    Evaluation evaluation = Feel.outputs(mappings).evaluate(Scope.of(LOCAL).within(outer));
    return new String(((Evaluation.Value) evaluation).json(), UTF_8);
  }

  @Test
  void shouldReadEachSourceFromTheLocalVariable() throws FeelSyntaxException {
    assertEquals(
        "{\"c\":{\"id\":4,\"a\":{\"street\":7,\"town\":1,\"zip\":2}}}",
        outputs(
            "{\"c\":{\"id\":4,\"a\":{\"street\":7,\"town\":8,\"zip\":9}}}", "c.a.town", "c.a.zip"));
  }

  @Test
  void shouldMakeAVariableThatHasNothingButTheMember() throws FeelSyntaxException {
    assertEquals("{\"c\":{\"a\":{\"town\":1}}}", outputs("{}", "c.a.town"));
  }

  @Test
  void shouldReplaceTheWholeVariableIfAMappingSaysSo() throws FeelSyntaxException {
    assertEquals(LOCAL, outputs("{\"c\":{\"id\":4}}", "c.a.town", "c"));
  }
}
