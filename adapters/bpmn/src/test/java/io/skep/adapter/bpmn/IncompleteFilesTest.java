package io.skep.adapter.bpmn;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A file that lacks a part is rejected with a message that names it. An entry of an earlier log
/// keeps its outcome, which for some files is a fault that takes no position.
class IncompleteFilesTest {
  private static final String ONE = "<literalExpression><text>1</text></literalExpression>";

  private final Engine engine = new Engine(1, 1, new ResourceReader(), false);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "<context/> | a > context | Must have at least one 'contextEntry' | PROCESSING_ERROR",
        "<context><contextEntry>ONE</contextEntry><contextEntry>ONE</contextEntry></context> | a > context > contextEntry | Must have a 'variable' | PROCESSING_ERROR",
        "<invocation><literalExpression/></invocation> | a > invocation > literalExpression | Must have a 'text' | PROCESSING_ERROR",
        "<invocation/> | a > invocation | Must have an expression | INVALID_ARGUMENT",
        "<literalExpression/> | a > literalExpression | Must have a 'text' | INVALID_ARGUMENT",
        "<informationRequirement><requiredDecision href=''/></informationRequirement>ONE | a > informationRequirement > requiredDecision | Expected 'href' to name a decision | INVALID_ARGUMENT",
      })
  void shouldNameTheMissingPartOfADecision(
      String content, String element, String problem, Reason inLogic17) {
    // given
    String file =
        """
        <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="rules" name="Rules" namespace="test">
          <decision id="a" name="A">%s</decision>
        </definitions>"""
            .formatted(content.replace("ONE", ONE));

    // when
    Rejection earlier = deploy("a.dmn", file, 17);
    long earlierPosition = engine.position();
    Rejection now = deploy("a.dmn", file, Engine.LOGIC_VERSION);

    // then
    assertEquals(inLogic17, earlier.reason(), earlier::message);
    assertEquals(inLogic17 == Reason.PROCESSING_ERROR, earlierPosition == 0);
    assertEquals(Reason.INVALID_ARGUMENT, now.reason());
    String expected = "- Element: %s\n    - ERROR: %s".formatted(element, problem);
    assertTrue(now.message().contains(expected), now::message);
  }

  @Test
  @Timeout(value = 60, threadMode = ThreadMode.SEPARATE_THREAD)
  void shouldNotStallOnALongNameOfAMissingKnowledgeModel() {
    // given
    String file =
        """
        <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="rules" name="Rules" namespace="test">
          <decision id="a" name="A"><invocation>%s</invocation></decision>
        </definitions>"""
            .formatted(ONE.replace("1", "x".repeat(1_000_000)));

    // when
    String message = deploy("a.dmn", file, Engine.LOGIC_VERSION).message();

    // then
    assertTrue(message.contains("no BKM found with name 'xxx"), message);
  }

  @Test
  void shouldNotLetALongValueDisplaceTheCause() {
    // given
    String file =
        """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="test">
          <process id="p" isExecutable="true"><startEvent id="s"/><serviceTask id="%s"/></process>
        </definitions>"""
            .formatted("x".repeat(40_000));

    // when
    String message = deploy("a.bpmn", file, Engine.LOGIC_VERSION).message();

    // then
    assertTrue(message.contains("taskDefinition") && message.contains("- Line: 2"), message);
  }

  @Test
  void shouldNameTheElementThatListsAMissingFlow() {
    // given
    String file =
        """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="test">
          <process id="p" isExecutable="true">
            <startEvent id="s"><outgoing>deleted</outgoing></startEvent>
          </process>
        </definitions>""";

    // when
    String message = deploy("a.bpmn", file, Engine.LOGIC_VERSION).message();

    // then
    assertTrue(message.contains("- Element: s > outgoing"), message);
    assertTrue(message.contains("no sequenceFlow has the id 'deleted'\n    - Line: 3"), message);
  }

  private Rejection deploy(String name, String file, int logicVersion) {
    var resource = new Resource(name, file.getBytes(UTF_8));
    var deploy = new DeployResources(List.of(resource), Tenants.DEFAULT);
    return assertInstanceOf(
        Rejection.class, engine.process(deploy, logicVersion, 1, 1, 1).answer());
  }
}
