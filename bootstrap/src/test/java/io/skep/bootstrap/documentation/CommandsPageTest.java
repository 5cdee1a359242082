package io.skep.bootstrap.documentation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.cli.CommandNames;
import io.skep.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

class CommandsPageTest {
  private static final Path FILE = Path.of("../docs/reference/cli-commands.md");

  private static final String INTRODUCTION =
      """
      # CLI commands

      <!-- Written by CommandsPageTest with -Dreference.write=true. Do not edit. -->

      This page lists the options of each client command, as `skep COMMAND --help` prints them. For authentication,
      filters and exit codes, see [Command line](cli.md). For the commands that run a server, see `skep --help`.
      """;

  @Test
  void shouldBeTheSameInTheDocumentation() throws IOException {
    // given
    String page = markdown();
    if (Boolean.getBoolean("reference.write")) Files.writeString(FILE, page);

    // then
    assertEquals(page, Files.readString(FILE));
  }

  private static String markdown() {
    CommandLine skep = Terminal.describe();
    skep.setUsageHelpWidth(110);
    skep.setUsageHelpLongOptionsMaxWidth(32);
    var page = new StringBuilder(INTRODUCTION);
    for (String name : new TreeSet<>(CommandNames.all())) {
      page.append("\n## skep ").append(name).append("\n\n```text\n");
      String help = skep.getSubcommands().get(name).getUsageMessage(Ansi.OFF);
      help.lines().forEach(line -> page.append(line.stripTrailing()).append('\n'));
      page.append("```\n");
    }
    return page.toString();
  }
}
