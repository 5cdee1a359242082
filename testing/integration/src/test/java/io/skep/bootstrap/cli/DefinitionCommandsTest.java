package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.masked;
import static io.skep.bootstrap.cli.CliFixture.parse;
import static io.skep.bootstrap.cli.Models.process;
import static io.skep.bootstrap.cli.Models.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.cli.Shell.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Commands that deploy, list and evaluate definitions.
@Tag("slow")
@Tag("cli")
class DefinitionCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  @TempDir Path folder;

  @Test
  void shouldDeployTheModelsOfAFolder() throws IOException {
    skep.deploy(process("order", task("pay")));
    Files.writeString(folder.resolve("order.bpmn"), Models.ORDER);
    Files.writeString(folder.resolve("notes.txt"), "not this");

    String deployed = skep.ok("deploy '" + folder + "'");

    assertEquals(
        """
        DEPLOYED  VERSION  KEY
        order     2        ################
        """,
        masked(deployed));
    assertContains(skep.single("process list", "processDefinitionKey"), deployed);
    assertEquals(
        """
        PROCESS  VERSION  NAME  FILE        KEY
        order    2              order.bpmn  ################
        """,
        masked(skep.ok("process list")));
    assertEquals(List.of("1", "2"), skep.list("process list --all-versions", "version"));
    assertEquals(
        List.of("model.bpmn", "order.bpmn"), skep.list("process list-files", "resourceName"));
  }

  @Test
  void shouldListTheDefaultVersionAndMarkAStagedOne() {
    skep.deploy(process("order", task("pay")));
    skep.deploy(Models.ORDER, "--staged");
    skep.deploy(process("refund", task("pay")), "--staged");

    assertEquals("1", skep.single("process list", "version"));
    assertEquals(
        List.of(
            "order 1 model.bpmn ################",
            "order 2 model.bpmn ################ STAGED OR ROLLED BACK"),
        CliFixture.rows(skep.ok("process list --process order --all-versions")).stream()
            .skip(1)
            .map(String::strip)
            .sorted()
            .toList());
    assertContains("Add --all-versions", skep.ok("process list --process refund"));
  }

  @Test
  void shouldSkipBuildFoldersAndNameThePathsOfRejectedFiles() throws IOException {
    for (String name : List.of("src", "target", "node_modules"))
      Files.writeString(
          Files.createDirectory(folder.resolve(name)).resolve("o.bpmn"), Models.ORDER);
    Files.writeString(folder.resolve("rate.dmn"), Models.RATE);
    String line = "deploy '" + folder + "'";

    assertFalse(skep.ok(line).contains("unchanged"));
    assertEquals(
        List.of(
            "DEPLOYED VERSION KEY",
            "order 1 ################ unchanged",
            "rate 1 ################ unchanged"),
        CliFixture.rows(skep.ok(line)));

    Path copy = Files.writeString(folder.resolve("o.bpmn"), Models.ORDER);
    assertContains(
        "Files:\n  %s\n  %s".formatted(copy, folder.resolve("src/o.bpmn")), skep.fails(line));
  }

  @Test
  void shouldWarnOfNamesInAModelThatReferToNothing() throws IOException {
    skep.deploy(Models.ORDER);
    skep.deploy(Models.RATE);
    deployForm();
    Path file = folder.resolve("typos.bpmn");
    String model =
        process(
            "typos",
            Models.element(
                "scriptTask", "a", "<zeebe:script expression='=%s(uuid())' resultVariable='x'/>"),
            Models.element("callActivity", "b", "<zeebe:calledElement processId='%s'/>"),
            Models.element(
                "businessRuleTask",
                "c",
                "<zeebe:calledDecision decisionId='%s' resultVariable='x'/>"),
            Models.element("userTask", "d", "<zeebe:userTask/><zeebe:formDefinition formId='%s'/>"),
            Models.element(
                "callActivity",
                "e",
                "<zeebe:calledElement processId='={f: function(x) x, y: f(id)}.y'/>"),
            Models.element("callActivity", "f", "<zeebe:calledElement processId='typos'/>"));

    Files.writeString(file, model.formatted("uper case", "ordr", "rat", "entri"));
    // A deployment leaves its warnings out if the history answers late.
    CliFixture.eventually(
        () ->
            assertEquals(
                """
        Warning: element a of typos: The FEEL function 'uper case' does not exist. Did you mean 'upper case'?
        Warning: element b of typos: The process 'ordr' is not deployed. Did you mean 'order'?
        Warning: element c of typos: The decision 'rat' is not deployed. Did you mean 'rate'?
        Warning: element d of typos: The form 'entri' is not deployed. Did you mean 'entry'?
        """,
                skep.run("deploy '" + file + "'").err()));

    Files.writeString(file, model.formatted("upper case", "order", "rate", "entry"));
    assertEquals("", skep.run("deploy '" + file + "'").err());
    assertContains("The process 'order' is not in the checked files", skep.ok("check " + file));
    CliFixture.eventually(
        () ->
            assertContains(
                "'order' is not deployed.\n", skep.run("deploy --tenant eu '" + file + "'").err()));
  }

  @Test
  void shouldWarnOfUncaughtErrorsAndMisspelledVariablesAsCheckDoes() throws IOException {
    Path file = folder.resolve("lost.bpmn");
    Files.writeString(
        file,
        """
        <definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' targetNamespace='t'>
          <error id='late' errorCode='late'/>
          <process id='lost' isExecutable='true'>
            <startEvent id='s'/><exclusiveGateway id='x'/>
            <sequenceFlow id='a' sourceRef='s' targetRef='x'/>
            <sequenceFlow id='b' sourceRef='x' targetRef='e'>
              <conditionExpression>=kind = 1 or knid = 2</conditionExpression>
            </sequenceFlow>
            <endEvent id='e'><errorEventDefinition errorRef='late'/></endEvent>
          </process>
        </definitions>
        """);

    for (String output : List.of(skep.run("deploy " + file).err(), skep.ok("check " + file))) {
      assertContains("No event catches the error 'late'", output);
      assertContains("'knid', and uses a similar name. Did you mean 'kind'?", output);
    }
  }

  @Test
  void shouldRejectDeletingAVersionWithAnInstanceOnAnyPartition() {
    skep.deploy(Models.ORDER);
    String path =
        "/v2/resources/" + skep.single("process list", "processDefinitionKey") + "/deletion";

    for (String instance : skep.startThree("order")) {
      var refusal =
          assertThrows(AssertionError.class, () -> skep.post(path, "{'rejectIfRunning':true}"));
      assertContains("A version with running instances cannot be deleted", refusal.getMessage());
      assertContains("status=409", refusal.getMessage());
      skep.ok("instance cancel " + instance);
    }

    skep.post(path, "{'rejectIfRunning':true}");
    assertEquals("DELETED", skep.single("process list-files", "state"));
  }

  @Test
  void shouldDrainADeletedVersionUntilItsLastInstanceOnAnyPartitionHasEnded() {
    skep.deploy(Models.ORDER);
    String key = skep.single("process list", "processDefinitionKey");
    List<String> instances = skep.startThree("order").stream().sorted().toList();

    skep.post("/v2/resources/" + key + "/deletion", "{}");

    for (String instance : instances) {
      assertEquals("DRAINING", skep.single("process list-files", "state"));
      assertEquals(List.of(1, 0), List.of(countInState("DRAINING"), countInState("DELETED")));
      skep.ok("instance cancel " + instance);
    }
    assertEquals("DELETED", skep.single("process list-files", "state"));
    assertEquals(List.of(0, 1), List.of(countInState("DRAINING"), countInState("DELETED")));
  }

  private int countInState(String state) {
    return skep.post("/v2/process-definitions/search", "{'filter':{'state':'%s'}}".formatted(state))
        .path("items")
        .size();
  }

  @Test
  void shouldListFilesWithTimeAndAuthor() throws IOException {
    skep.deploy(Models.ORDER);
    deployForm();

    assertEquals(
        """
        KIND  ID     VERSION  STATE   FILE        DEPLOYED                 BY    KEY
        FORM  entry  1        ACTIVE  entry.form  ####-##-## ##:##:## UTC  demo  ################
        """,
        masked(skep.ok("process list-files --kind form")));
  }

  @Test
  void shouldDownloadIntoTheFolderAndOverwriteNothing() throws IOException {
    String content = deployForm();
    Path target = Files.createDirectory(folder.resolve("downloads"));
    String arguments = skep.single("process list-files", "resourceKey") + " --to '" + target + "'";
    skep.proxy.once(
        "GET /v2/deployed-files/*", skep.patched("{'resourceName':'../forms/entry.form'}"));

    skep.ok("process download " + arguments);

    assertEquals(content, Files.readString(target.resolve("entry.form")));
    assertContains(
        "already exists. Choose another file with --to",
        skep.fails("process download " + arguments));
  }

  private String deployForm() throws IOException {
    String content = "{ \"id\": \"entry\", \"components\": [] }";
    skep.ok("deploy '" + Files.writeString(folder.resolve("entry.form"), content) + "'");
    return content;
  }

  @Test
  void shouldShowTheRulesOfAnEvaluation() {
    skep.deploy(Models.RATE);
    String report = "rate, version 1: 5\n  input Amount = 20\n  rule 3: Rate = 5\n";

    assertEquals(report, skep.ok("evaluate rate -s amount=20"));

    assertEquals(
        report,
        skep.ok("decision show " + skep.single("decision list", "decisionEvaluationInstanceKey")));
    assertEquals(
        """
        KEY                 DECISION  VERSION  TIME                     INSTANCE  RULES  RESULT
        ################-1  rate      1        ####-##-## ##:##:## UTC            3      5
        """,
        masked(skep.ok("decision list --decision rate")));
  }

  @Test
  void shouldFindADecisionThatCallsAKnowledgeModelByItsKey() {
    skep.deploy(
        """
        <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="prices" name="Prices" namespace="x">
          <businessKnowledgeModel id="rate" name="rate">
            <encapsulatedLogic><literalExpression><text>10</text></literalExpression></encapsulatedLogic>
          </businessKnowledgeModel>
          <decision id="price" name="Price">
            <knowledgeRequirement><requiredKnowledge href="#rate"/></knowledgeRequirement>
            <literalExpression><text>rate() + 1</text></literalExpression>
          </decision>
        </definitions>""");

    var keys = skep.json("evaluate price").findValuesAsText("decisionEvaluationInstanceKey");

    assertEquals(List.of("", skep.single("decision list", "decisionEvaluationInstanceKey")), keys);
  }

  @Test
  void shouldFailIfADecisionFails() {
    skep.deploy(Models.RATE);

    Result result = skep.run("evaluate rate -s amount=0");

    String failure =
        parse(skep.run("evaluate rate -s amount=0 --json").out()).get("failureMessage").asText();
    assertContains("rate", failure);
    assertEquals(new Result(1, "", failure + "\n"), result);
  }

  @Test
  void shouldKeepWarningsApartFromTheResultOfAnExpression() {
    assertEquals("3\n", skep.ok("evaluate =a+1 -s a=2"));
    assertEquals(
        new Result(0, "null\n", "Warning: [NO_VARIABLE_FOUND] No variable found with name 'a'\n"),
        skep.run("evaluate =a"));
  }

  @Test
  void shouldWriteACompletionScriptWithoutARequest() {
    assertContains("_picocli_skep_deploy", skep.ok("completion"));
    assertEquals(List.of(), skep.proxy.requests);
  }
}
