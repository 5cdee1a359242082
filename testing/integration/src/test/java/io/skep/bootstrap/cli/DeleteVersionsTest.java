package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.Models.element;
import static io.skep.bootstrap.cli.Models.process;
import static io.skep.bootstrap.cli.Models.task;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// `skep process delete-versions`.
@Tag("slow")
@Tag("cli")
class DeleteVersionsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  @TempDir Path folder;

  private void deployTogether(String... models) throws IOException {
    var line = new StringBuilder("deploy");
    for (int i = 0; i < models.length; i++)
      line.append(" '%s'".formatted(Files.writeString(folder.resolve(i + ".bpmn"), models[i])));
    skep.ok(line.toString());
  }

  private static String call(String processId, String binding) {
    return element(
        "callActivity",
        "call",
        "<zeebe:calledElement processId='%s' %s/>".formatted(processId, binding));
  }

  private static String tagged(String tag) {
    return "<extensionElements><zeebe:versionTag value='%s'/></extensionElements>".formatted(tag);
  }

  private List<String> remaining() {
    var versions = new ArrayList<String>();
    for (JsonNode each : skep.json("process list --all-versions").get("items"))
      if (each.get("state").asText().equals("ACTIVE"))
        versions.add(each.get("processDefinitionId").asText() + " " + each.get("version"));
    return versions.stream().sorted().toList();
  }

  @Test
  void shouldKeepTheNewestVersionsAndThoseInUse() {
    // given a suspended instance of version 2, a rolled-back version 6 and a rollout of version 7
    for (int version = 1; version <= 6; version++) {
      skep.deploy(process("order", task("t" + version)));
      if (version == 2) skep.ok("instance suspend " + skep.start("order"));
    }
    skep.ok("process rollback order --to-version 5");
    skep.deploy(process("order", task("t7")), "--staged");
    skep.ok("process set-rollout order --version 7 --percent 10");
    skep.deploy(process("other", task("a")));
    skep.deploy(process("other", task("b")));
    skep.deploy(process("other", task("c")));
    List<String> before = remaining();

    // when
    String preview = skep.ok("process delete-versions --process order --keep 2 --dry-run");
    String unconfirmed = skep.run("process delete-versions --process order --keep 2").err();

    // then
    assertContains("keep: 1 running instance", preview);
    assertContains("Would delete 2 of 3 old versions", preview);
    assertContains("Delete 2 versions? Add --yes to confirm", unconfirmed);
    assertContains("or --all", skep.run("process delete-versions --keep 2 --yes").err());
    assertContains(
        "--keep of 1 or more", skep.run("process delete-versions --all --keep 0 --yes").err());
    assertEquals(before, remaining());

    // when
    String result = skep.ok("process delete-versions --process order --keep 2 --yes");

    // then
    assertContains("Deleted 2 of 3 old versions", result);
    assertEquals(
        List.of(
            "order 2", "order 4", "order 5", "order 6", "order 7", "other 1", "other 2", "other 3"),
        remaining());
  }

  @Test
  void shouldKeepTheVersionsThatRemainingOnesAreBoundTo() throws IOException {
    // given that `order` calls `pay` of its deployment, which calls the `bank` with a tag
    for (String tag : List.of("a", "b", "b", "c"))
      skep.deploy(process("bank", tagged(tag), task("t" + remaining().size())));
    for (String tag : List.of("a", "b", "c")) {
      deployTogether(
          process("order", task("wait"), call("=\"pay\"", "bindingType='deployment'")),
          process("pay", call("bank", "bindingType='versionTag' versionTag='" + tag + "'")));
      if (tag.equals("b")) skep.start("order");
    }

    // when
    JsonNode ofPay = skep.json("process delete-versions --process pay --keep 1 --yes").get("items");
    skep.ok("process delete-versions --all --keep 1 --yes");

    // then
    assertEquals(List.of("KEEP", "KEEP"), ofPay.findValuesAsText("action"));
    assertEquals("called by version 1 of order", ofPay.get(0).get("reason").asText());
    assertEquals(List.of("bank 3", "bank 4", "order 2", "order 3", "pay 2", "pay 3"), remaining());
  }
}
