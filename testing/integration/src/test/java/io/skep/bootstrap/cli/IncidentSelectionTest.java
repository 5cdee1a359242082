package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.eventually;
import static io.skep.bootstrap.cli.Models.definitions;
import static io.skep.bootstrap.cli.Models.flow;
import static io.skep.bootstrap.cli.Models.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Which incidents an action takes, and what its confirmation says about them.
@Tag("slow")
@Tag("analysis")
class IncidentSelectionTest {
  private static final String SHOP =
      definitions(
          "shop",
          "<startEvent id='s'/><parallelGateway id='fork'/>"
              + task("mail").replace("id='mail'", "id='mail' name='Send mail'")
              + task("charge")
              + flow("s", "fork")
              + flow("fork", "mail")
              + flow("fork", "charge"));

  private static final String SMTP = "'filter':{'errorMessage':{'$containsIgnoreCase':'smtp'}}";

  @RegisterExtension final CliFixture skep = new CliFixture();

  @BeforeEach
  void failBothTasksOfThreeInstances() {
    skep.deploy(SHOP);
    for (String name : List.of("ada", "bob", "eve")) {
      skep.start("shop -s name=" + name);
      fail("mail", "SMTP 451 temporary failure for <" + name + "@example.com>");
      fail("charge", "Payment outcome unknown");
    }
  }

  private void fail(String type, String message) {
    String key = skep.activate(type, "'timeout':60000").get(0).get("jobKey").asText();
    skep.post("/v2/jobs/" + key + "/failure", "{'retries':0,'errorMessage':'" + message + "'}");
  }

  private List<JsonNode> openAt(String elementId) {
    String filter = "{'filter':{'state':'ACTIVE','elementId':'" + elementId + "'}}";
    return skep.post("/v2/incidents/search", filter).get("items").valueStream().toList();
  }

  private JsonNode summary(String path, String selection) {
    return skep.post("/v2/" + path + "/dry-run", "{" + selection + "}").get("incidents");
  }

  private void note(String of, JsonNode key, String text) {
    skep.post("/v2/" + of + "/" + key.asText() + "/notes", "{'text':'" + text + "'}");
  }

  @Test
  void shouldRetryOnlyTheMatchingIncidentsOfTheSelectedInstances() {
    // given
    String selection =
        SMTP + ",'instanceFilter':{'variables':[{'name':'name','value':{'$like':'*e*'}}]}";
    JsonNode summary = summary("incidents/resolution", selection);
    assertEquals(1, summary.get("count").asInt());
    assertEquals("Send mail", summary.at("/elements/0/elementName").asText());

    // when
    skep.post(
        "/v2/incidents/resolution",
        "{%s,'expectedFingerprint':%s}".formatted(selection, summary.get("fingerprint")));

    // then
    eventually(() -> assertEquals(2, openAt("mail").size()));
    assertEquals("eve", skep.activate("mail", "'timeout':60000").at("/0/variables/name").asText());
    assertEquals(3, openAt("charge").size());
  }

  @Test
  void shouldChangeNothingIfOtherIncidentsOfTheSameNumberAreSelected() {
    for (String path : List.of("incidents/resolution", "process-instances/incident-resolution")) {
      // given
      JsonNode fingerprint = summary(path, SMTP).get("fingerprint");
      skep.ok("incident retry " + openAt("mail").getFirst().get("incidentKey").asText());
      fail("mail", "SMTP 550 unknown user");
      String body = "{%s,'expectedCount':3,'expectedFingerprint':%s}".formatted(SMTP, fingerprint);

      // when
      var refusal = assertThrows(AssertionError.class, () -> skep.post("/v2/" + path, body));

      // then
      assertContains("resolved or raised since", refusal.getMessage());
      assertEquals(3, openAt("mail").size());
    }
  }

  @Test
  void shouldDescribeAnOperationWithoutValues() {
    // when
    skep.ok("incident set -s name=secret --and-retry --yes --error ada@example.com");

    // then
    assertContains(
        "\n  Set name and retry at mail in shop, selected by error message\n",
        skep.ok("operation show " + skep.single("operation list", "batchOperationKey")) + "\n");
  }

  @Test
  void shouldCountByElementAndShowTheNotesBeforeAsking() {
    // given
    JsonNode charge = openAt("charge").getFirst();
    note("incidents", charge.get("incidentKey"), "Do not retry");
    note("process-instances", charge.get("processInstanceKey"), "Customer has called");
    skep.ok("incident retry " + charge.get("incidentKey").asText());
    fail("charge", "Payment outcome unknown");

    // then
    for (String command :
        List.of(
            "incident retry --process shop", "incident retry --all", "incident set --all -s n=1")) {
      String question = skep.run(command).err();
      for (String part :
          List.of(
              "6 incidents:",
              "3 at Send mail in shop",
              "3 at charge in shop",
              "at charge, by demo: Do not retry",
              "Customer has called")) assertContains(part, question);
    }
    JsonNode ofMails = summary("incidents/resolution", SMTP);
    assertEquals(1, ofMails.get("noteCount").asInt());
    assertEquals("Customer has called", ofMails.at("/notes/0/text").asText());
  }
}
