package io.skep.bootstrap;

import static io.skep.bootstrap.PersonalDataInputs.PATIENTLY;
import static io.skep.domain.access.ResourceType.PROCESS_DEFINITION;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Inputs;
import io.skep.adapter.config.Role;
import io.skep.bootstrap.BrokerWithCallers.Answer;
import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.bootstrap.command.RestoreArguments;
import io.skep.bootstrap.command.RestoreCommand;
import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.caller.Caller;
import io.skep.harness.ClusterSpec;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Erasure by value, the receipt, and erasures after a restore, on one broker.
@Tag("slow")
@Tag("history")
class ErasureReceiptTest {
  private static final String ADA = "ada@example.com";
  private static final String ERASURE = "process-instances/erasure";
  private static final String BY_VALUE = "{'values':['%s']}".formatted(ADA);

  private static final String WAITS_FOR_SIGNAL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="erasure">
        <signal id="named" name="=who"/>
        <process id="signal" isExecutable="true">
          <startEvent id="start"/>
          <sequenceFlow id="flow" sourceRef="start" targetRef="catch"/>
          <intermediateCatchEvent id="catch"><signalEventDefinition signalRef="named"/></intermediateCatchEvent>
        </process>
      </definitions>
      """;

  @TempDir Path directory;

  @Test
  void shouldListWhatAFilterLeavesAndThenEraseItByValue() throws Exception {
    try (var broker = new BrokerWithCallers(directory)) {
      // given
      Api api = broker.as(PersonalDataInputs.ADMIN);
      var inputs = new PersonalDataInputs(api);
      for (String name : List.of("parent", "buffered message", "decision", "document name"))
        inputs.erasable().get(name).accept(ADA);
      inputs.remaining().values().forEach(input -> input.accept(ADA));

      // when
      String filter =
          "{'filter':{'processDefinitionId':'rate','variables':[{'name':'person','value':'%s'}]}}"
              .formatted(ADA);
      JsonNode receipt = api.post(ERASURE, filter).json();

      // then
      Set<String> lasting =
          Set.of(
              "variables RUNNING",
              "variables PART_OF_WORD",
              "causes RUNNING",
              "causes PART_OF_WORD",
              "causes USER_NAME",
              "decision-instances PART_OF_WORD",
              "stored-responses PART_OF_WORD",
              "tasks USER_NAME",
              "audit-logs RETAINED",
              "cluster-variables MANAGED",
              "resources MANAGED");
      var all = new TreeSet<>(lasting);
      for (String place :
          List.of(
              "variables",
              "causes",
              "buffered-messages",
              "decision-instances",
              "documents",
              "stored-responses")) all.add(place + " NOT_SELECTED");
      assertEquals(all, entries(receipt));
      assertEquals(1, receipt.path("erasedInstances").asInt());
      assertFalse(receipt.toString().contains(ADA));
      assertEquals(1, daysUntil(receipt, "buffered-messages"));
      assertEquals(365, daysUntil(receipt, "audit-logs"));

      // when
      String tried = api.skep("instance", "erase", "--value", ADA, "--dry-run");
      String printed = api.skep("instance", "erase", "--value", ADA, "--yes");

      // then
      String items = "1 instance, 1 decision instance, 1 message and 1 document";
      assertTrue(tried.startsWith("0\nWould erase " + items), tried);
      assertTrue(
          tried.matches("(?s).*process instance +[^\\n]*variable .*\\n\\d+ +message .*"), tried);
      assertTrue(printed.startsWith("0\nErased " + items), printed);
      assertTrue(printed.contains("cluster-variables") && !printed.contains(ADA), printed);
      assertEquals(new TreeSet<>(lasting), entries(api.post(ERASURE, BY_VALUE).json()));
      assertEquals(List.of(), api.search("messages", "{}").items());
      String operations = api.skep("operation", "list");
      assertTrue(
          operations.contains("erase decision instance") && !operations.contains("delete"),
          operations);
      String omitted = "some values of the filter";
      String withShortValue = filter.replace("}]", "},{'name':'age','value':'36'}]");
      assertFalse(receipt.toString().contains(omitted));
      assertTrue(api.post(ERASURE, withShortValue).body().contains(omitted));
    }
  }

  @Test
  void shouldRefuseBadValuesAndCallersWhoCannotSeeEverything() throws Exception {
    try (var broker = new BrokerWithCallers(directory)) {
      // given
      Api api = broker.as(PersonalDataInputs.ADMIN);
      var inputs = new PersonalDataInputs(api);
      inputs.erasable().get("decision").accept(ADA);
      var grants =
          new Grants.Builder()
              .on(new Permit(ResourceType.PERSONAL_DATA, PermissionType.DELETE), "*")
              .on(new Permit(PROCESS_DEFINITION, PermissionType.DELETE_PROCESS_INSTANCE), "*");

      // then
      for (String body :
          List.of(
              "{'values':[]}",
              "{'values':['ada']}",
              "{'values':[12345]}",
              "{'values':'ada king'}",
              "{'values':['ada king'],'filter':{}}"))
        assertEquals(400, api.post(ERASURE, body).status(), body);
      for (Permit lacking :
          List.of(
              new Permit(PROCESS_DEFINITION, PermissionType.READ_PROCESS_INSTANCE),
              new Permit(ResourceType.DECISION_DEFINITION, PermissionType.READ_DECISION_INSTANCE),
              new Permit(ResourceType.MESSAGE, PermissionType.READ),
              new Permit(
                  ResourceType.DECISION_DEFINITION, PermissionType.DELETE_DECISION_INSTANCE))) {
        Answer refused = as(broker, grants).post(ERASURE, BY_VALUE);
        assertEquals(403, refused.status(), refused::body);
        assertTrue(refused.body().contains(lacking.toString()), refused::body);
        grants.on(lacking, "*");
      }
      JsonNode receipt = as(broker, grants).post(ERASURE, BY_VALUE).json();
      assertEquals(1, receipt.path("erasedDecisionInstances").asInt());
      assertTrue(
          receipt
              .path("notSearched")
              .toString()
              .contains("audit-logs that the caller cannot read"));
    }
  }

  @Test
  void shouldEraseAndReportOnlyTheTenantsOfTheCaller() throws Exception {
    try (var broker = new BrokerWithCallers(directory)) {
      // given: an ended instance, and one that waits for a signal, in the default tenant
      Api api = broker.as(PersonalDataInputs.ADMIN);
      var inputs = new PersonalDataInputs(api);
      inputs.erasable().get("variable").accept(ADA);
      api.upload("deployments", "resources", Map.of("signal.bpmn", WAITS_FOR_SIGNAL)).json();
      inputs.start("signal", "{'who':'%s'}".formatted(ADA));

      // when
      JsonNode other = ofTenant(broker, "other").post(ERASURE, BY_VALUE).json();
      JsonNode own = ofTenant(broker, "<default>").post(ERASURE, BY_VALUE).json();

      // then
      assertEquals(0, other.path("erasedInstances").asInt());
      assertEquals(0, other.path("runningInstances").asInt());
      assertEquals(Set.of(), entries(other));
      assertEquals(1, own.path("erasedInstances").asInt());
      assertEquals(
          Set.of("variables RUNNING", "causes RUNNING", "event-subscriptions RUNNING"),
          entries(own));
      for (JsonNode receipt : List.of(other, own))
        assertFalse(receipt.toString().contains("a search failed"), receipt::toString);
    }
  }

  private static Api ofTenant(BrokerWithCallers broker, String tenantId) {
    return broker.as(new Caller("admin", PersonalDataInputs.ADMIN.roles(), List.of(tenantId)));
  }

  @Test
  void shouldFindANameInJsonThatIsStoredAsAString() throws Exception {
    try (var broker = new BrokerWithCallers(directory)) {
      // given: as Python writes JSON
      Api api = broker.as(PersonalDataInputs.ADMIN);
      var inputs = new PersonalDataInputs(api);
      String escaped = "J\\\\u00f6rg Wei\\\\u00df";
      for (String name : List.of("variable", "decision")) {
        inputs.erasable().get(name).accept(escaped);
        inputs.erasable().get(name).accept(escaped + "er");
      }

      // when
      JsonNode receipt = api.post(ERASURE, "{'values':['Jörg Weiß']}").json();

      // then
      assertEquals(1, receipt.path("erasedInstances").asInt());
      assertEquals(1, receipt.path("erasedDecisionInstances").asInt());
      assertTrue(entries(receipt).contains("variables PART_OF_WORD"), receipt::toString);
    }
  }

  @Test
  void shouldFindAValueInFilesAndBytes() throws Exception {
    try (var broker = new BrokerWithCallers(directory, PersonalDataInputs.ENGINE_REST)) {
      // given: at each of the three positions that Base64 distinguishes
      Api api = broker.as(PersonalDataInputs.ADMIN);
      var inputs = new PersonalDataInputs(api);
      for (String name : List.of("File variable", "Bytes variable"))
        for (String text : List.of(ADA, " " + ADA, "  " + ADA, "n" + ADA, "bob@example.com"))
          inputs.erasable().get(name).accept(text);

      // when
      JsonNode receipt = api.post(ERASURE, BY_VALUE).json();

      // then
      assertEquals(6, receipt.path("erasedInstances").asInt());
      assertEquals(4, api.search("process-instances", "{}").items().size());
      assertEquals(Set.of("variables PART_OF_WORD", "causes PART_OF_WORD"), entries(receipt));
    }
  }

  @Test
  void shouldEraseStoredResponsesAndKeepTheirKeys() throws Exception {
    try (var broker =
        new BrokerWithCallers(withStore("responses").with(PersonalDataInputs.ENGINE_REST))) {
      // given
      Api api = broker.as(PersonalDataInputs.ADMIN);
      Api own = ofTenant(broker, "<default>");
      var inputs = new PersonalDataInputs(api);
      inputs.erasable().get("rejection").accept(ADA);
      Supplier<Answer> named = () -> upload(own, "named", ADA + ".txt", "hello");
      Supplier<Answer> containing = () -> upload(own, "containing", "a.txt", "To " + ADA);
      Supplier<Answer> unrelated = () -> upload(own, "unrelated", "n" + ADA + ".txt", "hello");
      Supplier<Answer> started =
          () ->
              api.withKey("started")
                  .post(
                      "/engine-rest/process-definition/key/ask/start",
                      "{'businessKey':'order-7','variables':{'a':{'value':'%s'}}}".formatted(ADA));
      named.get().json();
      containing.get().json();
      JsonNode kept = unrelated.get().json();
      inputs.cancel(started.get().json().path("id").asText());
      Api other = ofTenant(broker, "other");
      JsonNode foreign = upload(other, "foreign", ADA + ".txt", "hello").json();

      // when
      JsonNode receipt = own.post(ERASURE, BY_VALUE).json();

      // then
      assertEquals(2, receipt.path("erasedDocuments").asInt());
      for (Supplier<Answer> repeat : List.of(named, containing, started)) {
        Answer answer = repeat.get();
        assertTrue(answer.body().contains("has run once"), answer::toString);
      }
      assertEquals(kept, unrelated.get().json());
      assertEquals(foreign, upload(other, "foreign", ADA + ".txt", "hello").json());

      // when
      api.post(ERASURE, "{'values':['%s','n%s']}".formatted(ADA, ADA)).json();

      // then
      Path data = directory.resolve("responses");
      PATIENTLY.value(() -> FilesWithText.kinds(data, ADA), Set::isEmpty, Set::toString);
    }
  }

  private static Answer upload(Api api, String key, String name, String content) {
    return api.withKey(key).upload("documents", "file", Map.of(name, content));
  }

  @Test
  void shouldEraseTheDocumentsOfAnInstanceThatIsGone() throws Exception {
    try (var broker = new BrokerWithCallers(directory)) {
      // given
      Api api = broker.as(PersonalDataInputs.ADMIN);
      var inputs = new PersonalDataInputs(api);
      inputs.erasable().get("task upload").accept(ADA);
      String key =
          api.search("process-instances", "{}")
              .items()
              .getFirst()
              .path("processInstanceKey")
              .asText();
      api.post("process-instances/" + key + "/deletion", "{}");
      PATIENTLY.until(
          "the deletion", () -> api.search("process-instances", "{}").items().isEmpty());
      assertEquals(1, inputs.existingDocuments().size());

      // when
      String printed = api.skep("instance", "erase", key, "--yes");

      // then
      assertTrue(printed.contains("Erased 0 instances and 1 document"), printed);
      assertEquals(List.of(), inputs.existingDocuments());
    }
  }

  @Test
  void shouldApplyAnErasureAgainAfterARestore() throws Exception {
    // given: a backup with ended and running instances of a person, who is erased afterward
    String running;
    String other;
    try (var broker = new BrokerWithCallers(withStore("before"))) {
      Api api = broker.as(PersonalDataInputs.ADMIN);
      var inputs = new PersonalDataInputs(api);
      for (String name :
          List.of("parent", "file in a draft", "buffered message", "decision", "document content"))
        inputs.erasable().get(name).accept(ADA);
      running = inputs.start("ask", "{'a':'%s'}".formatted(ADA));
      other = inputs.start("rate", "{'person':'bob@example.com'}");
      api.post("backups/runtime", "{'backupId':1}").json();
      PATIENTLY.value(
          () -> api.get("backups/runtime/1").json().path("state").asText(),
          "COMPLETED"::equals,
          state -> state);
      assertFalse(restore("early").contains("Warning"));
      inputs.cancel(running);
      assertTrue(entries(api.post(ERASURE, BY_VALUE).json()).contains("backups IN_BACKUP"));
      // An erasure that finds nothing has no record, so it must not promise one.
      assertTrue(
          entries(api.post(ERASURE, "{'values':['eve@example.com']}").json())
              .contains("backups IN_BACKUP_WITHOUT_RECORD"));
    }
    assertEquals(Set.of(), FilesWithText.kinds(directory.resolve("backups/erasures"), ADA));

    // when
    String printed = restore("after");

    // then
    assertTrue(printed.contains("Erasures since the backup: 1."), printed);
    Path restored = directory.resolve("after");
    assertTrue(FilesWithText.kinds(restored, ADA).containsAll(Set.of("history", "document")));
    try (var broker = new BrokerWithCallers(withStore("after"))) {
      Api api = broker.as(PersonalDataInputs.ADMIN);
      PATIENTLY.value(
          () -> api.get("cluster").body(),
          body -> body.contains("such as " + running),
          body -> body);
      assertEquals(2, api.search("process-instances", "{}").items().size());
      assertEquals(204, api.post("process-instances/" + running + "/cancellation", "{}").status());
      PATIENTLY.until("the last pass", () -> !Files.exists(restored.resolve("data/erasures")));
      PATIENTLY.value(() -> FilesWithText.kinds(restored, ADA), Set::isEmpty, Set::toString);
      assertEquals(200, api.get("process-instances/" + other).status());
    }
  }

  private ClusterSpec withStore(String name) {
    return ClusterSpec.in(directory.resolve(name))
        .partitions(2)
        .with(
            "zeebe.broker.data.directory=" + directory.resolve(name).resolve("data"),
            "zeebe.broker.data.backup.store=FILESYSTEM",
            "zeebe.broker.data.backup.filesystem.basePath=" + directory.resolve("backups"));
  }

  private String restore(String name) {
    var arguments = new ArrayList<String>();
    withStore(name).settings().forEach((key, value) -> arguments.add(key + "=" + value));
    var inputs = new Inputs(arguments, Map.of(), Map.of(), null, directory, directory);
    var printed = new ByteArrayOutputStream();
    RestoreCommand.run(
        RestoreArguments.ofRestore(List.of("--backup=1"), Map.of()),
        List.of(),
        Configuration.load(Role.BROKER, inputs),
        new PrintStream(printed, true, UTF_8));
    return printed.toString(UTF_8);
  }

  private static Api as(BrokerWithCallers broker, Grants.Builder grants) {
    return broker.as(new Caller("eve", Set.of(), List.of(), false, grants.build("eve", List.of())));
  }

  /// Each as its place and reason, without the files that the brokers are still replacing.
  private static Set<String> entries(JsonNode receipt) {
    var entries = new TreeSet<String>();
    for (JsonNode each : receipt.path("remaining"))
      entries.add(each.path("place").asText() + " " + each.path("reason").asText());
    entries.remove("broker-files FILES_PENDING");
    return entries;
  }

  private static long daysUntil(JsonNode receipt, String place) {
    Instant erasedAt = Instant.parse(receipt.path("erasedAt").asText());
    for (JsonNode each : receipt.path("remaining"))
      if (each.path("place").asText().equals(place))
        return Duration.between(erasedAt, Instant.parse(each.path("until").asText()))
            .plusHours(1)
            .toDays();
    throw new AssertionError("Expected " + place + " in " + receipt);
  }
}
