package io.skep.domain.engine.process.variable;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.UpdateClusterVariable;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.process.variable.Expectation.Value;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExpectationTest {
  private static final String STORED = "{\"a\":{\"x\":1.5,\"y\":[100,\"s\"]},\"none\":null}";

  private final EngineFixture partition = new EngineFixture();
  private long instance;

  @BeforeEach
  void start() {
    partition.deploy(ModelBuilder.process("p").start("s").task("work"));
    instance = partition.create("p", STORED);
  }

  private Answer set(long key, boolean local, Expectation expected) {
    return partition.process(new SetVariables(key, json("{\"b\":1}"), local, expected)).answer();
  }

  private static Expectation expecting(String name, String json) {
    return new Expectation(List.of(new Value(name, json)), null);
  }

  @Test
  void shouldIgnoreTheOrderOfMembersAndTheNotationOfNumbers() {
    Answer answer = set(instance, false, expecting("a", "{\"y\":[1e2,\"s\"],\"x\":1.5}"));

    assertInstanceOf(Answer.Done.class, answer);
    assertEquals(STORED.replace("null}", "null,\"b\":1}"), partition.variables(instance));
  }

  @Test
  void shouldSetNothingIfAValueDiffers() {
    for (Expectation wrong :
        List.of(
            expecting("a", "{\"x\":1.5}"),
            expecting("a", "{\"x\":\"1.5\",\"y\":[100,\"s\"]}"),
            expecting("a", "{\"x\":1.5,\"y\":[\"s\",100]}"),
            expecting("a", "1e99999999999"),
            expecting("none", ""),
            expecting("missing", "null")))
      assertRejected(Reason.INVALID_STATE, set(instance, false, wrong));

    assertEquals(STORED, partition.variables(instance));
  }

  @Test
  void shouldCompareTheVariableThatTheChangeWouldReplace() {
    long task = partition.element("work").key();

    assertRejected(Reason.INVALID_STATE, set(task, true, expecting("none", "null")));
    assertInstanceOf(Answer.Done.class, set(task, true, expecting("none", "")));
    assertInstanceOf(Answer.Done.class, set(task, false, expecting("none", "null")));
  }

  @Test
  void shouldUpdateAClusterVariableOnlyIfItHasTheExpectedValue() {
    partition.process(new CreateClusterVariable("c", "1".getBytes(UTF_8), ""));
    var update = new UpdateClusterVariable("c", "2".getBytes(UTF_8), "", false, json("{}"), "1.0");

    assertInstanceOf(Answer.Done.class, partition.process(update).answer());
    assertRejected(Reason.INVALID_STATE, partition.process(update).answer());
  }

  @Test
  void shouldAnswerARightAndAWrongGuessAlikeIfTheSenderMayNotRead() {
    var others = OnlyProcesses.of(List.of("other"));

    Answer right =
        set(instance, false, new Expectation(List.of(new Value("none", "null")), others));
    Answer wrong = set(instance, false, new Expectation(List.of(new Value("none", "1")), others));

    assertRejected(Reason.FORBIDDEN, right);
    assertEquals(right, wrong);
  }
}
