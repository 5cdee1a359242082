package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.bootstrap.BrokerWithCallers.Answer;
import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.domain.limit.Limit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Notes and cancellation reasons, through the REST API of a broker with three partitions.
@Tag("slow")
@Tag("access")
class NoteRoutesTest {
  @TempDir static Path directory;
  private static BrokerWithCallers broker;
  private static Api admin;
  private static PersonalDataInputs inputs;

  @BeforeAll
  static void start() throws IOException {
    broker = new BrokerWithCallers(directory);
    admin = broker.as(PersonalDataInputs.ADMIN);
    inputs = new PersonalDataInputs(admin);
  }

  @AfterAll
  static void stop() {
    if (broker != null) broker.close();
  }

  private static String keyIn(String instance, String entity, String field) {
    return admin
        .search(entity, ReadSamples.ofInstance(instance))
        .items()
        .getFirst()
        .path(field)
        .asText();
  }

  private static String add(Api api, String owner, String text) {
    return api.post(owner + "/notes", "{'text':'%s'}".formatted(text))
        .json()
        .path("noteKey")
        .asText();
  }

  private static List<String> shown(Answer page) {
    return page.items().stream()
        .map(
            note ->
                "%s %s: %s"
                    .formatted(
                        note.path("type").asText(),
                        note.path("author").asText(),
                        note.path("text").asText()))
        .toList();
  }

  private static List<String> notesOf(String instance) {
    return shown(admin.search("notes", ReadSamples.ofInstance(instance)));
  }

  private static Api clerk(String name) {
    return broker.as(
        new DrawnPermissions(
                name, List.of(), Set.of("USER_TASK READ ASSIGNEE", "USER_TASK COMPLETE ASSIGNEE"))
            .caller());
  }

  @Test
  void shouldGiveAClerkOnlyTheNotesOfTheirTask() {
    // given
    String instance = inputs.start("ask", "{}");
    String taskKey = keyIn(instance, "tasks", "userTaskKey");
    String task = "tasks/" + taskKey;
    admin.post("user-tasks/" + taskKey + "/assignment", "{'assignee':'ada'}");
    String ofOperator = add(admin, "process-instances/" + instance, "Suspicious");
    String forClerk = add(admin, task, "Please call");
    Api ada = clerk("ada");

    // when
    String own = add(ada, task, "Called");

    // then
    assertEquals(
        List.of("USER_TASK admin: Please call", "USER_TASK ada: Called"),
        shown(ada.search(task + "/notes", "{}")));
    assertEquals(
        List.of(),
        ada.search(task + "/notes", "{'$or':[{'noteKey':'%s'}]}".formatted(ofOperator)).items());
    assertEquals(List.of(), ada.search("notes", "{}").items());
    assertEquals(403, clerk("eve").search(task + "/notes", "{}").status());
    assertEquals(403, clerk("eve").post(task + "/notes", "{'text':'No'}").status());
    assertEquals(403, ada.post(task + "/notes", "{'text':'No','author':'admin'}").status());
    assertEquals(
        403, ada.post("process-instances/" + instance + "/notes", "{'text':'No'}").status());
    assertEquals(404, ada.delete(task + "/notes/" + ofOperator).status());
    assertEquals(409, ada.delete(task + "/notes/" + forClerk).status());
    assertEquals(204, ada.delete(task + "/notes/" + own).status());
    assertEquals(
        List.of("PROCESS_INSTANCE admin: Suspicious", "USER_TASK admin: Please call"),
        notesOf(instance));
  }

  @Test
  void shouldKeepNotesAfterTheEndAndAuditThemWithoutTheirText() {
    // given
    String instance = inputs.start("work", "{}");
    String path = "process-instances/" + instance;
    admin.post("jobs/" + keyIn(instance, "jobs", "jobKey") + "/failure", "{'retries':0}");
    String note =
        add(admin, "incidents/" + keyIn(instance, "incidents", "incidentKey"), "Secret cause");
    admin.delete(path + "/notes/" + add(admin, path, "Secret typo"));

    // when
    assertEquals(204, admin.post(path + "/cancellation", "{'reason':'Secret reason'}").status());

    // then
    assertEquals(
        List.of("INCIDENT admin: Secret cause", "CANCELLATION admin: Secret reason"),
        notesOf(instance));
    add(admin, path, "Secret refund");
    assertEquals(204, admin.delete(path + "/notes/" + note).status());
    assertEquals(
        List.of("CANCELLATION admin: Secret reason", "PROCESS_INSTANCE admin: Secret refund"),
        notesOf(instance));
    Answer audit =
        admin.search(
            "audit-logs",
            "{'processInstanceKey':'%s','entityDescription':{'$exists':true}}".formatted(instance));
    assertEquals(
        List.of(
            "note added",
            "note added",
            "note deleted",
            "with a reason",
            "note added",
            "note deleted"),
        audit.json().findValuesAsText("entityDescription").stream()
            .filter(text -> text.matches("note.*|with a.*"))
            .toList());
    assertFalse(audit.body().contains("Secret"), audit::body);
    Api stranger = broker.as(new Caller("eve", Set.of(Role.ADMINISTER), List.of("other")));
    assertEquals(List.of(), stranger.search("notes", "{}").items());
  }

  private static String ended() {
    String instance = inputs.start("ask", "{}");
    assertEquals(204, admin.post("process-instances/" + instance + "/cancellation", "{}").status());
    return instance;
  }

  private static Api allowed(String name, String permission) {
    return broker.as(new DrawnPermissions(name, List.of(), Set.of(permission)).caller());
  }

  @Test
  void shouldGuardTheNotesOfAnEndedInstance() {
    // given
    String instance = ended();
    String path = "process-instances/" + instance;
    String other = ended();
    String foreign = add(admin, "process-instances/" + other, "Of another instance");
    Api stranger = broker.as(new Caller("eve", Set.of(Role.ADMINISTER), List.of("other")));

    // when
    String note = add(allowed("ola", "PROCESS_DEFINITION UPDATE_PROCESS_INSTANCE ask"), path, "Ok");

    // then
    Api ofOthers = allowed("per", "PROCESS_DEFINITION UPDATE_PROCESS_INSTANCE work");
    assertEquals(403, ofOthers.post(path + "/notes", "{'text':'No'}").status());
    assertEquals(403, ofOthers.delete(path + "/notes/" + note).status());
    assertEquals(404, stranger.post(path + "/notes", "{'text':'No'}").status());
    assertEquals(404, stranger.delete(path + "/notes/" + note).status());
    assertEquals(404, admin.delete(path + "/notes/" + foreign).status());
    assertEquals(404, admin.post("process-instances/7/notes", "{'text':'No'}").status());
    assertEquals(List.of("PROCESS_INSTANCE ola: Ok"), notesOf(instance));
    assertEquals(1, notesOf(other).size());
  }

  @Test
  void shouldLimitAndEraseTheNotesOfAnEndedInstance() {
    // given
    String instance = ended();
    String path = "process-instances/" + instance;
    assertEquals(
        add(admin.withKey("late"), path, "Alan Turing called"),
        add(admin.withKey("late"), path, "Alan Turing called"));
    for (int i = 1; i < 100; i++) assertFalse(add(admin, path, "Note " + i).isEmpty());
    assertEquals(409, admin.post(path + "/notes", "{'text':'One more'}").status());

    // when
    JsonNode receipt = admin.post("process-instances/erasure", "{'values':['Alan Turing']}").json();

    // then
    assertEquals(1, receipt.path("erasedInstances").asInt());
    PersonalDataInputs.PATIENTLY.until("the deletion", () -> notesOf(instance).isEmpty());
  }

  @Test
  void shouldRefuseATextThatCannotBeReadWithoutTheHistory(@TempDir Path own) throws IOException {
    try (var plain = new BrokerWithCallers(own, "skep.broker.history.enabled=false")) {
      // given
      Api api = plain.as(PersonalDataInputs.ADMIN);
      String path = "process-instances/" + new PersonalDataInputs(api).start("ask", "{}");

      // when
      Answer note = api.post(path + "/notes", "{'text':'Lost'}");
      Answer reason = api.post(path + "/cancellation", "{'reason':'Lost'}");

      // then
      for (Answer refused : List.of(note, reason))
        assertTrue(refused.body().contains("HISTORY_DISABLED"), refused::body);
      assertEquals(204, api.post(path + "/cancellation", "{}").status());
    }
  }

  @Test
  void shouldLimitTheTextAndAddARepeatedNoteOnce() {
    // given
    String instance = inputs.start("ask", "{}");
    String path = "process-instances/" + instance;
    String longest = "😀".repeat(Limit.NOTE_TEXT.max());

    // when, then
    for (String body :
        List.of(
            "{}",
            "{'text':' '}",
            "{'text':1}",
            "{'text':'a','to':1}",
            "{'text':'%sx'}".formatted(longest)))
      assertEquals(400, admin.post(path + "/notes", body).status(), body);
    assertEquals(
        400, admin.post(path + "/cancellation", "{'reason':'%sx'}".formatted(longest)).status());
    assertEquals(
        add(admin.withKey("once"), path, longest), add(admin.withKey("once"), path, longest));
    assertEquals(List.of("PROCESS_INSTANCE admin: " + longest), notesOf(instance));
  }

  @Test
  void shouldEraseAnInstanceByAValueInItsReasonAndReportOneThatRuns() {
    // given
    String canceled = inputs.start("ask", "{}");
    String running = inputs.start("ask", "{}");
    add(admin, "process-instances/" + running, "Ask Grace Hopper.");
    admin
        .post(
            "process-instances/cancellation",
            "{'filter':%s,'reason':'Grace Hopper has left'}"
                .formatted(ReadSamples.ofInstance(canceled)))
        .json();
    PersonalDataInputs.PATIENTLY.until("the cancellation", () -> !notesOf(canceled).isEmpty());
    assertEquals(List.of("CANCELLATION admin: Grace Hopper has left"), notesOf(canceled));

    // when
    JsonNode receipt =
        admin.post("process-instances/erasure", "{'values':['Grace Hopper']}").json();

    // then
    assertEquals(1, receipt.path("erasedInstances").asInt());
    assertEquals(1, receipt.path("runningInstances").asInt());
    assertTrue(receipt.path("remaining").toString().contains("\"notes\""), receipt::toString);
    PersonalDataInputs.PATIENTLY.until("the deletion", () -> notesOf(canceled).isEmpty());
  }
}
