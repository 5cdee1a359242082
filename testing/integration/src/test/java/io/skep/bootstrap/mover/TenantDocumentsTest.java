package io.skep.bootstrap.mover;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.access.UserLine;
import io.skep.api.Endpoint;
import io.skep.api.Json;
import io.skep.api.Multipart;
import io.skep.api.Refusal;
import io.skep.bootstrap.EmbeddedBroker;
import io.skep.bootstrap.InJvmCluster;
import io.skep.cli.Terminal;
import io.skep.harness.ClusterSpec;
import io.skep.mover.http.SourceEndpoint;
import io.skep.mover.source.DocumentReferences;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Who can read the documents that a user with all tenants imports or uploads. Each other user has
/// the one tenant of their name.
@Tag("slow")
@Tag("migration")
class TenantDocumentsTest {
  private static final List<String> TENANTS = List.of("blue", "green", "red");
  private static final String ADMIN = "admin";
  private static final String PASSWORD = "a-password-of-the-test";
  private static final String MODEL =
      Site.model(
          "sign",
          "<userTask id='a'><extensionElements><zeebe:userTask/></extensionElements></userTask>");

  private static final Map<String, Endpoint> apis = new HashMap<>();
  private static EmbeddedBroker broker;

  @TempDir Path directory;

  @BeforeAll
  static void start(@TempDir Path home) throws IOException {
    var users =
        new ArrayList<>(List.of(UserLine.of(ADMIN, "administer", "", PASSWORD.toCharArray())));
    for (String tenant : TENANTS)
      users.add(UserLine.of(tenant, "operate", tenant, PASSWORD.toCharArray()));
    var spec =
        ClusterSpec.in(home)
            .inMemory()
            .with(
                "skep.access.users=" + Files.write(home.resolve("users"), users),
                "zeebe.broker.gateway.multiTenancy.enabled=true");
    broker = new InJvmCluster(spec).start().embedded();
    for (String tenant : TENANTS)
      as(ADMIN)
          .send(
              new Multipart()
                  .text("tenantId", "text/plain", tenant)
                  .file("resources", "sign.bpmn", MODEL.getBytes(UTF_8))
                  .postTo("/deployments"));
  }

  @AfterAll
  static void stop() {
    apis.values().forEach(Endpoint::close);
    broker.close();
  }

  @Test
  void shouldGiveADocumentToTheMappedTenantOfItsInstance() throws IOException {
    Path file = export("mapped", "text", "old");

    importing(file, "--map-tenant", "old=green", "--dry-run");
    assertEquals(List.of(), readers("mapped"));
    String first = importing(file, "--map-tenant", "old=green");
    String again = importing(file, "--map-tenant", "old=green");

    assertTrue(first.contains("1 moved"), first);
    assertTrue(again.contains("1 already here"), again);
    assertFalse(again.contains("all tenants"), again);
    assertEquals(List.of("green"), readers("mapped"));
    assertThrows(Refusal.class, () -> as("blue").send("DELETE", "/documents/mapped", null));
  }

  @Test
  void shouldGiveEachTenantItsOwnCopy() throws IOException {
    // given
    Path file = export("both", "text", "blue", "green");

    // when
    String tried = importing(file, "--dry-run");
    importing(file);

    // then
    assertTrue(tried.contains("because another tenant uses its original ID"), tried);
    assertEquals(List.of("blue"), readers(idOf("both", "blue")));
    assertEquals(List.of("green"), readers(idOf("both", "green")));
  }

  @Test
  void shouldLeaveTheDocumentOfAnotherTenantAloneAndFindItsCopyAgain() throws IOException {
    // given
    upload("red", "/documents?documentId=taken", "{}");
    Path file = export("taken", "for blue", "blue");

    // when
    importing(file);

    // then
    String copy = idOf("taken", "blue");
    assertNotEquals("taken", copy);
    assertEquals(List.of("red"), readers("taken"));
    assertEquals(List.of("blue"), readers(copy));
    assertEquals("for blue", new String(as("blue").bytes("/documents/" + copy), UTF_8));

    as("red").send("DELETE", "/documents/taken", null);
    importing(file);
    assertEquals(List.of(), readers("taken"));
  }

  @Test
  void shouldRefuseAnIdUnderWhichTheTenantHasOtherContent() throws IOException {
    upload("blue", "/documents?documentId=other", "{}");

    String printed = importing(export("other", "another text", "blue"));

    assertTrue(printed.contains("a document with different content already has that ID"), printed);
  }

  @Test
  void shouldNameADocumentThatAllTenantsCanReadUntilItIsImportedAgain() throws IOException {
    upload(ADMIN, "/documents?documentId=open", "{}");
    Path file = export("open", "text", "blue");

    String printed = importing(file);
    as(ADMIN).send("DELETE", "/documents/open", null);
    importing(file);

    assertTrue(printed.contains("all tenants can read: 1 (open)"), printed);
    assertEquals(List.of("blue"), readers("open"));
  }

  @Test
  void shouldNotExportADocumentThatTheTenantOfTheInstanceCannotRead() throws IOException {
    // given
    JsonNode secret = upload("red", "/documents", "{}");
    var start = Json.object().put("processDefinitionId", "sign").put("tenantId", "blue");
    start.putObject("variables").set("stolen", secret);
    String key = as("blue").post("/process-instances", start).path("processInstanceKey").asText();
    Path file = directory.resolve("out.jsonl");

    // when
    String printed = skep(List.of("instance", "export", key, "-o", file.toString()));

    // then
    assertTrue(printed.contains("which does not exist"), printed);
    assertFalse(Files.readString(file).contains("{\"document\":"));
  }

  @Test
  void shouldGiveTheFileOfATaskToTheTenantOfTheTask() throws IOException {
    importing(export("task", "text", "red"));
    var filter = Json.object().set("filter", Json.object().put("tenantId", "red"));
    String task = as(ADMIN).post("/user-tasks/search", filter).at("/items/0/userTaskKey").asText();
    String path = "/tasks/" + task + "/documents";

    assertEquals(List.of("red"), readers(upload(ADMIN, path, "{}").path("documentId").asText()));
    assertEquals(403, refusalOf(ADMIN, path, "blue"));
  }

  @Test
  void shouldRefuseAnUploadForATenantThatTheCallerDoesNotHave() {
    assertEquals(403, refusalOf("blue", "/documents?documentId=refused", "green"));
    assertEquals(400, refusalOf(ADMIN, "/documents?documentId=refused", "no tenant"));
    assertEquals(List.of(), readers("refused"));
  }

  private static int refusalOf(String user, String path, String tenant) {
    String metadata = Json.object().put("tenantId", tenant).toString();
    return assertThrows(Refusal.class, () -> upload(user, path, metadata)).status();
  }

  private static JsonNode upload(String user, String path, String metadata) {
    return as(user)
        .send(
            new Multipart()
                .text("metadata", "application/json", metadata)
                .file("file", "a.txt", "text".getBytes(UTF_8))
                .postTo(path));
  }

  private static List<String> readers(String id) {
    var readers = new ArrayList<String>();
    for (String tenant : TENANTS) {
      try {
        as(tenant).bytes("/documents/" + id);
        readers.add(tenant);
      } catch (Refusal e) {
        assertEquals(404, e.status());
      }
    }
    return readers;
  }

  /// The id that the tenant's instance refers to now.
  private static String idOf(String variable, String tenant) throws IOException {
    var filter = Json.object().set("filter", Json.object().put("name", variable));
    String value = as(tenant).post("/variables/search", filter).at("/items/0/value").asText();
    return Json.MAPPER.readTree(value).path("documentId").asText();
  }

  /// One instance for each tenant, with a variable that is named as the document.
  private Path export(String id, String content, String... tenants) throws IOException {
    String base64 = Base64.getEncoder().encodeToString(content.getBytes(UTF_8));
    var lines = new ArrayList<String>();
    lines.add("{'format':'skep-export','version':1}");
    lines.add("{'document':{'documentId':'%s','base64':'%s'}}".formatted(id, base64));
    for (String tenant : tenants)
      lines.add(
          "{'formatVersion':1,'source':'old','id':'%1$s-%2$s','tenantId':'%2$s','process':{'id':'sign'},'children':[{'elementId':'a'}],'variables':{'%1$s':%3$s}}"
              .formatted(id, tenant, DocumentReferences.of(id, "a.txt", "text/plain")));
    lines.add("{'end':{'instances':%d,'deployments':0,'documents':1}}".formatted(tenants.length));
    lines.replaceAll(line -> line.replace('\'', '"'));
    return Files.write(directory.resolve(id + ".jsonl"), lines);
  }

  private String importing(Path file, String... options) {
    var arguments = new ArrayList<>(List.of("instance", "import", file.toString()));
    arguments.addAll(List.of(options));
    return skep(arguments);
  }

  private String skep(List<String> arguments) {
    var text = new StringWriter();
    var out = new PrintWriter(text);
    var variables =
        Map.of(
            "SKEP_ADDRESS",
            "http://127.0.0.1:" + broker.restPort(),
            "CAMUNDA_BASIC_AUTH_USERNAME",
            ADMIN,
            "CAMUNDA_BASIC_AUTH_PASSWORD",
            PASSWORD,
            "XDG_STATE_HOME",
            directory.toString());
    Terminal.run(out, out, variables, arguments);
    return text.toString();
  }

  private static Endpoint as(String user) {
    var credentials = Map.of("SKEP_SOURCE_USERNAME", user, "SKEP_SOURCE_PASSWORD", PASSWORD);
    return apis.computeIfAbsent(
        user, _ -> SourceEndpoint.open("127.0.0.1:" + broker.restPort() + "/v2", credentials));
  }
}
