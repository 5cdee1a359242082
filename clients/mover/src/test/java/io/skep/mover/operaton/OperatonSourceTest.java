package io.skep.mover.operaton;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.api.Json;
import io.skep.mover.source.Candidate;
import io.skep.mover.source.Deployment;
import io.skep.mover.source.Resource;
import io.skep.mover.source.Scope;
import io.skep.mover.source.Settings;
import io.skep.mover.source.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OperatonSourceTest {
  private static final String BY_ID = "?sortBy=id&sortOrder=asc";

  private RecordedEngine engine;

  @BeforeEach
  void open() throws IOException {
    engine = new RecordedEngine();
    // Converting all cases for each test would take long.
    List<String> needed =
        engine
            .told("/process-definition" + BY_ID)
            .valueStream()
            .filter(each -> each.get("key").asText().matches("versions|messages|cycles|timer"))
            .map(each -> each.get("deploymentId").asText())
            .toList();
    ArrayNode kept = Json.MAPPER.createArrayNode();
    for (JsonNode each : engine.told("/deployment" + BY_ID))
      if (needed.contains(each.get("id").asText())) kept.add(each);
    engine.tell("/deployment" + BY_ID, kept);
  }

  @AfterEach
  void close() {
    engine.close();
  }

  @Test
  void shouldConvertVersionsInTheirOrderWhateverTheClocksSaid() {
    // given
    String first = definition("versions").get("deploymentId").asText();
    for (JsonNode each : engine.told("/deployment" + BY_ID))
      if (each.get("id").asText().equals(first))
        ((ObjectNode) each).put("deploymentTime", "2999-01-01T00:00:00.000+0000");

    // when
    List<Resource> versions = files(Map.of(), "versions.bpmn");

    // then
    assertEquals(
        List.of(Map.of("versions", 1), Map.of("versions", 2)),
        versions.stream().map(Resource::versions).toList());
    assertTrue(text(versions.getFirst()).contains("decisionId=\"grade\""));
  }

  @Test
  void shouldCountOnlyTheFindingsOfTheSelectedProcesses() {
    // when
    int all = findings();
    int some = findings("messages");
    int others = findings("versions", "cycles", "timer");

    // then
    assertTrue(some > 0 && others > 0, some + " and " + others);
    assertEquals(all, some + others);
  }

  private int findings(String... processIds) {
    try (Source source =
        engine.open(Map.of(), new Scope(List.of(processIds), List.of(), List.of()))) {
      source.deployments();
      return source.losses().stream()
          .filter(line -> line.startsWith("Places in the converted models"))
          .flatMap(line -> Pattern.compile("\\d+").matcher(line).results())
          .mapToInt(number -> Integer.parseInt(number.group()))
          .sum();
    }
  }

  @Test
  void shouldGiveMessagesTheKeysOfTheOptions() {
    // when
    String model =
        text(
            files(
                    Map.of(
                        "--correlation-key",
                        List.of("order"),
                        "--message-key",
                        List.of("shipment==parcel")),
                    "messages.bpmn")
                .getFirst());

    // then
    assertTrue(model.matches("(?s).*\"payment\".*\"=order\".*\"shipment\".*\"=parcel\".*"), model);
    assertThrows(
        ClientException.Misuse.class,
        () -> engine.open(Map.of("--message-key", List.of("parcel"))));
  }

  @Test
  void shouldLeaveInstancesOfABrokenModelUntilItIsFixed(@TempDir Path directory)
      throws IOException {
    // given
    String data = dataOf("cycles");
    engine.tell(data, engine.text(data).replace("R4/PT1H", "0 0 0 * * ? 2031"));
    var options = Map.of("--models", List.of(directory.toString()));

    // when
    try (Source source = engine.open(options)) {
      source.deployments();
      var refusal = assertThrows(ClientException.class, () -> engine.read(source, "cycles"));
      assertTrue(refusal.getMessage().contains("years are not supported"), refusal.getMessage());
    }
    String finding =
        Files.readAllLines(directory.resolve("findings.txt")).stream()
            .filter(line -> line.contains("cycles.bpmn: ERROR"))
            .findFirst()
            .orElseThrow();
    Path copy = directory.resolve(finding.substring(0, finding.indexOf(':')));
    Files.writeString(copy, Files.readString(copy).replace("0 0 0 * * ? 2031", "R7/PT1H"));

    // then
    try (Source source = engine.open(options)) {
      source.deployments();
      assertEquals(5, engine.read(source, "cycles").instance().findValue("repetitions").asInt());
    }
  }

  @Test
  void shouldKeepCopiesInTheirDirectoryWhateverTheirNames(@TempDir Path directory)
      throws IOException {
    // given
    var copies = new WorkingCopies(directory.resolve("models"));
    JsonNode deployment =
        Json.object().put("id", "../7").put("deploymentTime", "2027-01-31T10:00:00.000+0000");

    // when
    for (String name : List.of("../../a.bpmn", "C:\\app\\A.bpmn", "b/.."))
      copies.keep(deployment, name, new byte[1], List.of());

    // then
    try (var all = Files.walk(directory)) {
      assertEquals(
          List.of("2_A.bpmn", "_.", "a.bpmn"),
          all.filter(Files::isRegularFile)
              .map(file -> directory.resolve("models/2027-01-31_.._7").relativize(file).toString())
              .sorted()
              .toList());
    }
  }

  @Test
  void shouldCopySharedModelsIntoTenantsThatRunThem() {
    // given
    JsonNode instance =
        ((ObjectNode) engine.told("/process-instance/" + engine.idOf("timer")))
            .put("tenantId", "north");
    String shared = "?processDefinitionWithoutTenantId=true";
    engine.tell(
        "/process-instance/count" + shared + "&withoutTenantId=true",
        Json.object().put("count", 0));
    engine.tell(
        "/process-instance" + shared + "&sortBy=instanceId&sortOrder=asc",
        Json.MAPPER.createArrayNode().add(instance));

    try (Source source = engine.open(Map.of())) {
      // when
      List<String> tenants =
          source.deployments().stream()
              .filter(each -> each.resources().getFirst().name().equals("timer.bpmn"))
              .map(Deployment::tenantId)
              .toList();

      // then
      assertEquals(List.of("<default>", "north"), tenants);
      assertEquals("north", engine.read(source, "timer").instance().get("tenantId").asText());
      assertTrue(source.losses().getFirst().endsWith("north"));
    }
  }

  @Test
  void shouldListAllInSmallPagesWhileOneEnds() {
    // given
    engine.pageLimit = 10;
    var roots = (ArrayNode) engine.told(RecordedEngine.ROOTS);
    List<String> all = roots.findValuesAsText("id");
    var hasEnded = new AtomicBoolean();
    engine.onRequest =
        path -> {
          if (path.startsWith(RecordedEngine.ROOTS + "&firstResult=10")
              && !hasEnded.getAndSet(true)) roots.remove(0);
        };

    try (Source source = engine.open(Map.of())) {
      // when
      source.deployments();
      List<String> listed = source.instances().map(Candidate::id).sorted().toList();

      // then
      assertTrue(hasEnded.get());
      assertEquals(all.stream().sorted().toList(), listed);
    }
  }

  @Test
  void shouldSuspendResumeAndDeleteWithoutListeners() {
    // when
    try (Source source = engine.open(Map.of())) {
      source.control().suspend("a/b");
      source.control().resume("7");
      source.control().delete("gone");
    }

    // then
    assertEquals(
        List.of(
            "PUT /process-instance/a%2Fb/suspended {\"suspended\":true}",
            "PUT /process-instance/7/suspended {\"suspended\":false}",
            "DELETE /process-instance/gone?skipCustomListeners=true&skipIoMappings=true"),
        engine.changes);
  }

  @Test
  void shouldRefuseAddressOfSomethingElse() {
    // given
    var settings = Settings.of(engine.address() + "/engine-rest/other", (_, _, _) -> Json.object());

    // when
    var refusal = assertThrows(ClientException.class, () -> new OperatonKind().open(settings));

    // then
    assertTrue(refusal.getMessage().startsWith("Expected the REST API of Operaton"));
  }

  private List<Resource> files(Map<String, List<String>> options, String name) {
    try (Source source = engine.open(options)) {
      return source.deployments().stream()
          .flatMap(each -> each.resources().stream())
          .filter(file -> file.name().equals(name))
          .toList();
    }
  }

  private JsonNode definition(String processId) {
    return engine
        .told("/process-definition" + BY_ID)
        .valueStream()
        .filter(
            each -> each.get("key").asText().equals(processId) && each.get("version").asInt() == 1)
        .findFirst()
        .orElseThrow();
  }

  /// The path of a model that was deployed alone.
  private String dataOf(String processId) {
    String resources =
        "/deployment/%s/resources".formatted(definition(processId).get("deploymentId").asText());
    return "%s/%s/data".formatted(resources, engine.told(resources).at("/0/id").asText());
  }

  private static String text(Resource file) {
    return new String(file.content(), UTF_8);
  }
}
