package io.skep.bootstrap.documentation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.bpmn.model.BpmnFile;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// The models of `docs/reference/bpmn.md` can be deployed as they stand there.
class ModelsTest {
  private static final Path PAGE = Path.of("../docs/reference/bpmn.md");
  private static final Pattern BLOCK =
      Pattern.compile("^```xml\n(.*?)^```$", Pattern.MULTILINE | Pattern.DOTALL);
  private static final Pattern PROCESS = Pattern.compile("<process id=\"([^\"]+)\"");
  private static final String PLACE = "<!-- the example -->";

  @TestFactory
  Stream<DynamicTest> shouldBeDeployed() throws IOException {
    // given
    List<String> blocks =
        BLOCK.matcher(Files.readString(PAGE)).results().map(block -> block.group(1)).toList();
    String frame = blocks.getFirst();
    assertTrue(frame.contains(PLACE), frame);
    assertTrue(blocks.size() > 3, "Expected models in " + PAGE);

    return blocks.stream()
        .skip(1)
        .map(
            example ->
                DynamicTest.dynamicTest(
                    nameOf(example), () -> deploy(frame.replace(PLACE, example))));
  }

  private static String nameOf(String example) {
    var process = PROCESS.matcher(example);
    assertTrue(process.find(), () -> "Expected a process, but there is none in " + example);
    return process.group(1);
  }

  private static void deploy(String model) {
    // given
    var engine = new Engine(1, 1, (_, content) -> BpmnFile.read(content), /* recording */ false);
    var resource = new Resource("example.bpmn", model.getBytes(UTF_8));

    // when
    var outcome = engine.process(new DeployResources(List.of(resource), "<default>"), 1_000, 1, 1);

    // then
    assertInstanceOf(Answer.ResourcesDeployed.class, outcome.answer(), () -> "" + outcome.answer());
  }
}
