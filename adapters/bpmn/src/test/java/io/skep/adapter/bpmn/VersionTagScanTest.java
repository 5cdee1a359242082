package io.skep.adapter.bpmn;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.engine.process.deployment.Resource;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The scan that replaces parsing when a partition is restored.
class VersionTagScanTest {
  private static final List<String> TAGS =
      List.of(
          "",
          "<z:versionTag value='1.0'/>",
          "<z:versionTag value=''/>",
          "<z:versionTag value=' a \t b&#10;&amp;ü '/>",
          "<z:versionTag/>",
          "<z:versionTag z:value='qualified'/>",
          "<z:versionTag value='plain' z:value='qualified'/>",
          "<versionTag xmlns='http://camunda.org/schema/zeebe/1.0' value='default'/>",
          "<o:versionTag value='foreign'/>",
          "<o:box><z:versionTag value='nested'/></o:box>",
          "<!-- <z:versionTag value='comment'/> -->");

  private static final List<String> PROPERTIES =
      List.of("other", "other", "inbound.type", "inbound&#46;type");

  private final ResourceReader reader = new ResourceReader();

  @Test
  void shouldFindTheTagOfEachProcessInAFile() {
    Resource file = file(process("a", TAGS.get(1), "other") + process("b", "", "other"), false);

    assertEquals(Optional.of("1.0"), reader.scanVersionTag(file, "a"));
    assertEquals(Optional.of(""), reader.scanVersionTag(file, "b"));
    assertEquals(Optional.empty(), reader.scanVersionTag(file, "missing"));
  }

  @Test
  void shouldLeaveInboundConnectorsAndBrokenFilesToTheParser() {
    Resource webhook = file(process("a", "", "inbound.type"), false);
    var broken = new Resource("a.bpmn", "<definitions".getBytes(UTF_8));

    assertEquals(Optional.empty(), reader.scanVersionTag(webhook, "a"));
    assertEquals(Optional.empty(), reader.scanVersionTag(broken, "a"));
  }

  @Test
  @Tag("slow")
  void shouldAgreeWithTheParserWheneverItHasAResult() {
    long seed = Seeds.first();
    var random = new SplittableRandom(seed);
    int compared = 0;
    for (int i = 0; i < 200; i++) {
      String processes = drawProcess("a", random) + drawProcess("b", random);
      Resource file = file(processes, random.nextBoolean());
      for (var parsed : reader.summarize(file).entrySet()) {
        Optional<String> scanned = reader.scanVersionTag(file, parsed.getKey());
        if (scanned.isEmpty()) continue;
        compared++;
        String context = "seed %d: %s".formatted(seed, processes);
        assertEquals(parsed.getValue().versionTag(), scanned.get(), context);
        assertEquals(List.of(), parsed.getValue().inbound(), context);
      }
    }
    assertTrue(compared > 10, "seed %d: only %d were compared".formatted(seed, compared));
  }

  private static String drawProcess(String id, SplittableRandom random) {
    String tags = draw(TAGS, random) + (random.nextInt(4) == 0 ? draw(TAGS, random) : "");
    return process(id, tags, draw(PROPERTIES, random));
  }

  private static String draw(List<String> choices, SplittableRandom random) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static String process(String id, String extensions, String property) {
    return """
    <process id='%1$s' isExecutable='true'><extensionElements>%2$s</extensionElements>
      <startEvent id='%1$s-start'><extensionElements>
        <z:properties><z:property name='%3$s' value='io.camunda:webhook:1'/></z:properties>
      </extensionElements></startEvent>
    </process>
    """
        .formatted(id, extensions, property);
  }

  private static Resource file(String processes, boolean isUtf16) {
    String text =
        """
        <definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' id='d' targetNamespace='x'
          xmlns:z='http://camunda.org/schema/zeebe/1.0' xmlns:o='urn:other'>%s</definitions>
        """
            .formatted(processes);
    return new Resource("a.bpmn", text.getBytes(isUtf16 ? UTF_16 : UTF_8));
  }
}
