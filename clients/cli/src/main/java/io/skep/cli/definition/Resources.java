package io.skep.cli.definition;

import io.skep.api.Search;
import io.skep.api.model.DeployedFile;
import io.skep.api.model.DeployedFilePage;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "resources",
    description = "Lists deployed files with their deployment time and author, or downloads one.")
public final class Resources implements Runnable {

  private static final List<String> KINDS = List.of("process", "decisions", "form", "other");

  @Parameters(
      arity = "0..1",
      paramLabel = "ID",
      description =
          "ID of a process, decision requirements graph, form or other resource; * matches any text")
  private @Nullable String id;

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      description = "Filter by kind: process, decisions, form or other")
  private @Nullable String kind;

  @Option(names = "--download", paramLabel = "KEY", description = "Key of the file to download")
  private @Nullable Long key;

  @Option(
      names = "--to",
      paramLabel = "PATH",
      description = "File or directory to download to (default: the current directory)")
  private @Nullable Path to;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Maximum number of results (default: 50)")
  private int limit = 50;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    if (key == null) list();
    else download("/deployed-files/" + key);
  }

  private void list() {
    if (kind != null && !KINDS.contains(kind.toLowerCase(Locale.ROOT)))
      throw new Problem.Misuse(
          "Unknown kind '%2$s'. Use one of %1$s".formatted(String.join(", ", KINDS), kind));
    var answer =
        new Search("deployed-files")
            .where("resourceId", id)
            .where("kind", kind == null ? null : kind.toUpperCase(Locale.ROOT))
            .newestFirst("resourceKey")
            .limit(limit)
            .ask(server, DeployedFilePage::new);
    var table = new Table("KIND", "ID", "VERSION", "STATE", "FILE", "DEPLOYED", "BY", "KEY");
    for (var item : answer.items())
      table.row(
          item.kind(),
          item.resourceId(),
          item.version(),
          item.state(),
          item.resourceName(),
          Output.time(item.deploymentTime()),
          item.deployedBy(),
          item.resourceKey());
    RulesColumn.addTo(table, answer.items().stream().map(DeployedFile::rules).toList());
    output.page(
        answer,
        answer.page(),
        table,
        id == null && kind == null
            ? "Nothing is deployed. Run 'skep deploy FILE'"
            : "No matching resources");
  }

  private void download(String path) {
    var found = new DeployedFile(server.get(path));
    Path place = to == null ? Path.of("") : to;
    Path file = Files.isDirectory(place) ? within(place, found.resourceName()) : place;
    byte[] content = server.file(path + "/content");
    try {
      Files.write(file, content, StandardOpenOption.CREATE_NEW);
    } catch (FileAlreadyExistsException e) {
      throw new Problem(
          "%s already exists. Choose another file with --to"
              .formatted(Table.whole(file.toString())),
          e);
    } catch (IOException e) {
      throw new Problem("Cannot write %s: %s".formatted(Table.whole(file.toString()), e), e);
    }
    if (!output.tookJson(found))
      output.say("Saved %s, %d bytes", Table.whole(file.toString()), content.length);
  }

  /// The user who deployed the file chose its name, so the name must not lead to another folder or
  /// create a hidden file.
  private static Path within(Path folder, String resourceName) {
    String name = resourceName.replaceFirst("(?s)^.*[/\\\\:]", "");
    try {
      if (!name.isEmpty() && !name.startsWith(".")) return folder.resolve(name);
    } catch (InvalidPathException _) {
      // Reported below.
    }
    throw new Problem(
        "The resource is named '%s', which is not a plain file name. Choose a name with --to"
            .formatted(Table.printable(resourceName)));
  }
}
