package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Commands for saved views.
@Tag("slow")
@Tag("cli")
class ViewCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  @AfterEach
  void deleteViews() {
    for (String key : skep.list("view list --all", "savedViewKey")) skep.ok("view delete " + key);
  }

  @Test
  void shouldCreateShareRenameAndDeleteAView() {
    skep.ok("view create Stuck 'http://localhost:8080/#/instances?process=order'");
    assertContains("/#/instances?process=order\n", skep.ok("view show Stuck"));
    assertContains("Stuck  instances  demo   private", skep.ok("view list"));

    skep.ok("view set Stuck --group ops --group audit --tenant '<default>'");
    JsonNode renamed = skep.json("view set Stuck --name 2027");
    assertEquals("process=order", renamed.path("query").asText());
    assertContains("Visibility: ops, audit in tenant <default>", skep.ok("view show 2027"));
    assertContains("(tenant <default>)", skep.ok("view set 2027 --shared"));
    assertContains("(private)", skep.ok("view set 2027 --private --page incidents"));
    assertContains("/#/incidents\n", skep.ok("view show 2027"));

    skep.ok("view delete " + renamed.path("savedViewKey").asText());
    assertContains("No saved views", skep.ok("view list"));
  }

  @Test
  void shouldKeepTheChartsOfADashboard() {
    String charts = "[{\"title\":\"Load\",\"type\":\"instances\",\"query\":\"process=order\"}]";
    skep.ok("view create Mine tasks");
    skep.ok("view create Orders dashboard --charts '" + charts + "'");

    skep.ok("view set Orders --name Sales");

    assertEquals(List.of("Sales"), skep.list("view list --page dashboard", "name"));
    assertContains("Load   instances  process=order", skep.ok("view show Sales"));
  }

  @Test
  void shouldRejectWhatIsUnclear() {
    skep.ok("view create Open tasks");
    skep.ok("view create Open instances");

    assertContains("Several views have the name 'Open'", skep.fails("view delete Open"));
    assertContains("No view has the name 'Closed'", skep.fails("view show Closed"));
    assertContains("only one of", skep.run("view create A tasks --shared --private").err());
    assertContains("JSON array", skep.run("view create A dashboard --charts '['").err());
    assertContains("name a page of the console", skep.fails("view create A http://localhost"));
    assertEquals(2, skep.list("view list", "name").size());
  }
}
