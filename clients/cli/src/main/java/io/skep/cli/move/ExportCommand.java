package io.skep.cli.move;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.api.Endpoint;
import io.skep.cli.argument.InstanceFilter;
import io.skep.cli.batch.Operation;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Controls;
import io.skep.cli.output.Problem;
import io.skep.cli.output.ProgressBar;
import io.skep.mover.Export;
import io.skep.mover.Observer;
import io.skep.mover.skep.SkepSource;
import io.skep.mover.source.Candidate;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "export",
    description =
        "Exports running instances, with their child instances, documents and models, to a file for 'skep instance import'. The instances keep running.")
public final class ExportCommand implements Runnable {
  private static final int MAX_TOLD = 20;

  @Spec private CommandSpec command;

  @Parameters(
      arity = "0..*",
      paramLabel = "KEY",
      description =
          "Process instance keys; omit them to export all instances that match the filter")
  private List<Long> keys = List.of();

  @Mixin private InstanceFilter filter;

  @Option(
      names = {"--output", "-o"},
      paramLabel = "FILE",
      description = "Output file, compressed if it ends in .gz (default: standard output)")
  private @Nullable Path file;

  @Option(
      names = "--models",
      paramLabel = "WHICH",
      description = "Models to include: NEEDED by the instances (default), ALL or NONE")
  private Export.Models models = Export.Models.NEEDED;

  @Option(
      names = "--source-name",
      paramLabel = "NAME",
      description =
          "Name of this cluster in the file; must be unique among the clusters that you import from")
  private String sourceName = SkepSource.USUAL_NAME;

  @Mixin private ProgressBar progress;
  @Mixin private Server server;

  @Override
  public void run() {
    ObjectNode selection = filter.read();
    if (!keys.isEmpty() && !selection.isEmpty())
      throw new Problem.Misuse("Use either a KEY or a filter, not both");
    String state = selection.path("state").asText();
    if (state.equals("COMPLETED") || state.equals("TERMINATED") || selection.has("endDate"))
      throw new Problem.Misuse(
          "The filter selects finished instances. Only running instances can be exported. For a list of finished ones, use 'skep instance export-csv'");
    if (file != null && Files.isDirectory(file))
      throw new Problem.Misuse("'%s' is a directory. Name a file".formatted(file));
    MoverCalls.run(server, api -> tell(export(api, selection)));
  }

  private Export.Result export(Endpoint api, ObjectNode selection) {
    var source = new SkepSource(api, sourceName, selection);
    try {
      return file == null ? toOutput(source) : toFile(source, file);
    } catch (IOException e) {
      throw new Problem(
          "Cannot write %s: %s"
              .formatted(file == null ? "the output" : "'" + file + "'", ClientException.reason(e)),
          e);
    } finally {
      progress.clear();
    }
  }

  private Export.Result toOutput(SkepSource source) throws IOException {
    PrintWriter out = command.commandLine().getOut();
    Export.Result result = write(source, out, Observer.NOBODY);
    if (out.checkError()) throw new IOException("it is closed or full");
    return result;
  }

  /// A file that is there is replaced by a whole one only. The new one is for its owner alone.
  private Export.Result toFile(SkepSource source, Path target) throws IOException {
    if (Files.exists(target) && !Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS))
      return write(source, target, target);
    Path folder = target.toAbsolutePath().resolveSibling(".");
    Path part = Files.createTempFile(folder, "skep-export", ".part");
    part.toFile().deleteOnExit();
    try {
      Export.Result result = write(source, part, target);
      try (var written = FileChannel.open(part, StandardOpenOption.WRITE)) {
        written.force(true);
      }
      Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
      return result;
    } finally {
      Files.deleteIfExists(part);
    }
  }

  private Export.Result write(SkepSource source, Path to, Path name) throws IOException {
    var observer =
        new Observer() {
          @Override
          public void progress(String work, long done, long total) {
            progress.show(work, done, total);
          }
        };
    try (OutputStream plain = Files.newOutputStream(to);
        OutputStream bytes = name.toString().endsWith(".gz") ? new GZIPOutputStream(plain) : plain;
        Writer out = new BufferedWriter(new OutputStreamWriter(bytes, UTF_8))) {
      return write(source, out, observer);
    }
  }

  private Export.Result write(SkepSource source, Writer out, Observer observer) throws IOException {
    long total = keys.isEmpty() ? source.count() : keys.size();
    try (Stream<Candidate> candidates =
        keys.isEmpty()
            ? source.instances()
            : keys.stream().distinct().map(key -> source.candidate(key.toString()))) {
      return Export.run(source, candidates, total, models, out, observer);
    }
  }

  private void tell(Export.Result result) {
    var lines = new ArrayList<String>();
    lines.add(
        "Exported %s and %s%s"
            .formatted(
                Operation.counted(result.instances(), "instance"),
                Operation.counted(result.deployments(), "deployment"),
                file == null ? "" : " to " + file));
    if (result.running() > 0)
      lines.add(
          "Not suspended, and still running here: %,d. To move instances, use 'skep instance import --from skep', which suspends them first"
              .formatted(result.running()));
    lines.addAll(result.losses());
    lines.forEach(line -> command.commandLine().getErr().println(Controls.shown(line)));
    var problems = new ArrayList<>(result.refused().stream().limit(MAX_TOLD).toList());
    if (result.refused().size() > MAX_TOLD)
      problems.add("%,d more are not exported".formatted(result.refused().size() - MAX_TOLD));
    if (!keys.isEmpty() && !result.ended().isEmpty())
      problems.add("Found no running instances with the keys " + String.join(", ", result.ended()));
    if (!problems.isEmpty()) throw new Problem(String.join("\n", problems));
  }
}
