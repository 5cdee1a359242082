package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.eventually;
import static io.skep.bootstrap.cli.CliFixture.masked;
import static io.skep.bootstrap.cli.CliFixture.rows;
import static io.skep.bootstrap.cli.Models.element;
import static io.skep.bootstrap.cli.Models.process;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.cli.Shell.Result;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Commands that start, list and control process instances.
@Tag("slow")
@Tag("cli")
class InstanceCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  @TempDir Path folder;

  @BeforeEach
  void deploy() {
    skep.deploy(Models.ORDER);
  }

  @Test
  void shouldStartWithVariablesOfAllKinds() {
    String started = skep.ok("start order -v {\"a\":{\"b\":1}} -s n=20 -s 't=20 a'");

    String key = skep.single("instance list", "processInstanceKey");
    assertEquals("Started " + key + " of order, version 1\n", started);
    assertEquals(List.of("a={\"b\":1}", "n=20", "t=\"20 a\""), skep.variables(key));
  }

  @Test
  void shouldWaitForTheResultOfAnInstance() {
    skep.deploy(process("empty"));

    assertEquals(
        "Ended ################ of empty, version 1\n{\n  \"a\" : 1\n}\n",
        masked(skep.ok("start empty --wait -s a=1")));
    var creations = skep.proxy.sent("POST /v2/process-instances");
    assertEquals(1, creations.size());
    assertContains(
        "\"awaitCompletion\":true,\"requestTimeout\":60000", creations.getFirst().body());
  }

  @Test
  void shouldGetTheResultWhenWatchingTheInstanceFails() {
    skep.proxy.refuse("POST /v2/process-instances/*/incidents/search", 500, "No");
    var waiting =
        CompletableFuture.supplyAsync(
            () -> skep.ok("start order --wait=600"), Thread::startVirtualThread);
    eventually(() -> assertEquals(1, skep.proxy.sent("POST */incidents/search").size()));

    String key = skep.single("instance list", "processInstanceKey");
    skep.ok("job complete " + skep.jobOf(key) + " -s a=1");
    skep.ok("job complete " + skep.jobOf(key));

    assertContains("\"a\" : 1", waiting.join());
  }

  @Test
  void shouldSendVariablesOfAFileWithAllTheirDigits() throws IOException {
    Path file = Files.writeString(folder.resolve("a.json"), "{\"a\": 12345678901234567890.10}");

    skep.ok("start order -v '@" + file + "'");

    assertContains(
        "{\"a\":12345678901234567890.10}",
        skep.proxy.sent("POST /v2/process-instances").getFirst().body());
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void shouldReadVariablesAfterAByteOrderMark(String encoding) throws IOException {
    Path file =
        Files.writeString(folder.resolve("a.json"), "\uFEFF{\"a\":1}", Charset.forName(encoding));

    assertEquals(List.of("a=1"), skep.variables(skep.start("order -v '@" + file + "'")));
  }

  @Test
  void shouldSetATextThatLooksLikeJson() {
    String key = skep.start("order");

    assertEquals(
        "Set\n",
        skep.ok(
            "instance set " + key + " --set-text 'note=[urgent] call' --set-text zip=8001 -s e="));

    assertEquals(List.of("e=\"\"", "note=\"[urgent] call\"", "zip=\"8001\""), skep.variables(key));
  }

  @Test
  void shouldStartWithABusinessIdAndTags() {
    String key = skep.start("order -b A-1 --tag web --tag new");

    assertEquals(
        List.of("Business ID: A-1", "Tags: web, new"),
        rows(skep.ok("instance show " + key)).subList(1, 3));
  }

  @Test
  void shouldListInstancesByAFilter() {
    String wanted = skep.start("order -b A-1");
    skep.start("order -b B-1");
    skep.ok("job complete " + skep.jobOf(skep.start("order -b A-2")));
    String line = "instance list -b A-* --element pay --started-after ";

    assertEquals(wanted, skep.single(line + "2020-01-31", "processInstanceKey"));
    assertEquals(
        """
        KEY               PROCESS  VERSION  STATE    INCIDENT  STARTED                  ENDED  BUSINESS ID
        ################  order    1        RUNNING            ####-##-## ##:##:## UTC         A-1
        """,
        masked(skep.ok(line + "2020-01-31")));
    assertEquals("No matching instances\n", skep.ok(line + "2100-01-31"));
    assertEquals("2 of 3; --limit shows more", rows(skep.ok("instance list --limit 2")).getLast());
  }

  @Test
  void shouldCancelTheOtherInstancesIfOneHasEnded() {
    String ended = skep.start("order");
    String active = skep.start("order");
    skep.ok("instance cancel " + ended);

    Result result = skep.run("instance cancel " + ended + " " + active);

    assertEquals(1, result.code());
    assertEquals("Canceled " + active + "\n", result.out());
    assertContains("with the keys " + ended + ".", result.err());
    assertEquals(
        List.of("TERMINATED", "TERMINATED"), skep.list("instance list --state all", "state"));
  }

  @Test
  void shouldSayWhyTheServerRefusedWithoutTheRejectionPrefix() {
    skep.deploy(
        process(
            "parent", element("callActivity", "call", "<zeebe:calledElement processId='order'/>")));
    String parent = skep.start("parent");
    String child = skep.single("instance list order", "processInstanceKey");

    assertEquals(
        """
        Expected to cancel a process instance with key '################', but it is created by a parent process instance. Cancel the root process instance '################' instead.
        """,
        masked(skep.fails("instance cancel " + child)));
    assertContains("Called by instance " + parent, skep.ok("instance show " + child));
    assertContains("its child instance", skep.ok("instance show " + parent));
  }

  @Test
  void shouldSuspendAndResumeAnInstance() {
    String key = skep.start("order");

    assertEquals("Suspended " + key + "\n", skep.ok("instance suspend " + key));
    assertContains(
        "Suspended. Run 'skep instance resume " + key + "'", skep.ok("instance show " + key));

    assertEquals("Resumed " + key + "\n", skep.ok("instance resume " + key));
    assertEquals("ACTIVE", skep.single("instance list --state all", "state"));
  }

  @Test
  void shouldDeleteTheHistoryOfAnInstance() {
    String key = skep.start("order");
    skep.ok("instance cancel " + key);

    assertEquals("Deleted " + key + "\n", skep.ok("instance delete " + key));

    eventually(() -> assertEquals(List.of(), skep.list("instance list --state all", "state")));
  }

  @Test
  void shouldRestartAnEndedInstanceAtAnElement() {
    String ended = skep.start("order -s a=1");
    skep.ok("instance cancel " + ended);

    String out = skep.ok("instance restart " + ended + " --at ship -s b=2");

    String restarted = skep.single("instance list", "processInstanceKey");
    assertEquals(ended + "  " + restarted + "  restarted", out.lines().toList().getLast());
    assertEquals(List.of("ship"), skep.activeElements(restarted));
    assertEquals(List.of("a=1", "b=2"), skep.variables(restarted));
  }

  @Test
  void shouldEraseEndedInstancesOnly() {
    String running = skep.start("order");
    skep.ok("instance cancel " + skep.start("order"));
    String kept = "Still running, and not erased: 1 instance. Cancel them, and erase again";

    List<String> tried = rows(skep.ok("instance erase --process order --dry-run"));
    assertEquals(List.of("Would erase 1 instance", kept), tried.subList(0, 2));
    assertContains("processDefinitionId", tried.getLast());
    List<String> erased = rows(skep.ok("instance erase --process order --yes"));

    assertEquals(
        List.of("Erased 1 instance and 0 documents, by operation ################", kept),
        erased.subList(0, 2));
    assertEquals(running, skep.single("instance list --state all", "processInstanceKey"));
    assertContains("No backup contains them", skep.ok("instance show-erasure"));
  }
}
