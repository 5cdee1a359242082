package io.skep.cli.move;

import io.skep.api.ClientException;
import io.skep.cli.move.ModelFiles.Model;
import io.skep.cli.output.Problem;
import io.skep.converter.Conversion;
import io.skep.converter.Finding.Severity;
import io.skep.converter.Resource;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Writes the results of `skep convert`. All conflicts are found before the first file is written.
final class ConvertedFiles {
  private static final int MOST_NAMED = 5;

  record Entry(Model model, Conversion conversion) {
    /// False for a file that cannot be read. One that needs no change is copied, so that the
    /// results can be deployed together.
    boolean hasResult() {
      return conversion.isChanged() || !conversion.has(Severity.ERROR);
    }

    /// The forms first: a model that is converted already would not make them again.
    List<Resource> results() {
      var results = new ArrayList<>(conversion.forms());
      if (hasResult()) results.add(conversion.resource());
      return results;
    }

    /// Not by its whole name, which need not survive as a text in the system's encoding.
    Path fileOf(Resource result) {
      Path own = model.destination();
      boolean isOwn = result.fileName().equals(own.getFileName().toString());
      return isOwn ? own : own.resolveSibling(result.fileName());
    }
  }

  private record Result(Model source, Resource resource, boolean isItsOwnSource) {}

  private final List<Entry> entries;
  private final boolean isInPlace;

  /// @param conversions one for each model
  ConvertedFiles(ModelFiles models, List<Conversion> conversions) {
    isInPlace = models.folder() == null;
    entries =
        IntStream.range(0, conversions.size())
            .mapToObj(i -> new Entry(models.all().get(i), conversions.get(i)))
            .toList();
  }

  List<Entry> entries() {
    return entries;
  }

  /// @param force whether files that differ are replaced. Those that were read never are, but each
  ///   by its own result, in place
  void write(boolean force) {
    Set<Path> inputs =
        entries.stream().map(each -> each.model().real()).collect(Collectors.toSet());
    var writes = new LinkedHashMap<Path, Resource>();
    var taken = new ArrayList<String>();
    for (var planned : plan().entrySet()) {
      Path file = planned.getKey();
      Result result = planned.getValue();
      try {
        boolean exists = Files.exists(file);
        if (exists && Arrays.equals(Files.readAllBytes(file), result.resource().content()))
          continue;
        if (exists && !result.isItsOwnSource()) {
          if (inputs.contains(file.toRealPath()))
            throw new Problem.Misuse(
                "The result of '%2$s' would replace '%1$s'. %3$s"
                    .formatted(
                        file,
                        result.source().file(),
                        isInPlace ? "Rename it" : "Use another --out, or --in-place"));
          if (!force) taken.add(file.toString());
        }
        writes.put(exists ? file.toRealPath() : file, result.resource());
      } catch (IOException e) {
        throw unwritable(file, e);
      }
    }
    if (!taken.isEmpty()) throw taken(taken);
    writes.forEach(ConvertedFiles::replace);
    if (isInPlace) entries.forEach(ConvertedFiles::deleteIfRenamed);
  }

  private Map<Path, Result> plan() {
    var results = new LinkedHashMap<Path, Result>();
    for (Entry entry : entries) {
      for (Resource resource : entry.results()) {
        Path file = entry.fileOf(resource);
        boolean isItsOwnSource = isInPlace && file.equals(entry.model().file());
        Result other = results.put(file, new Result(entry.model(), resource, isItsOwnSource));
        if (other != null && !Arrays.equals(other.resource().content(), resource.content()))
          throw new Problem.Misuse(
              "'%2$s' and '%3$s' give different results for '%1$s'. Convert them into different folders"
                  .formatted(file, other.source().file(), entry.model().file()));
      }
    }
    return results;
  }

  /// Whole or not at all, so that a full disk leaves a model as it was.
  static void replace(Path file, Resource resource) {
    Path temporary = file.toAbsolutePath().resolveSibling(".skep-" + UUID.randomUUID());
    try {
      Path folder = temporary.getParent();
      if (folder != null) Files.createDirectories(folder);
      try {
        if (Files.exists(file)) Files.copy(file, temporary, StandardCopyOption.COPY_ATTRIBUTES);
        Files.write(temporary, resource.content());
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(temporary);
      }
    } catch (IOException e) {
      throw unwritable(file, e);
    }
  }

  private static void deleteIfRenamed(Entry entry) {
    Path file = entry.model().file();
    if (!entry.hasResult() || entry.fileOf(entry.conversion().resource()).equals(file)) return;
    try {
      Files.delete(file);
    } catch (IOException e) {
      throw unwritable(file, e);
    }
  }

  private static Problem taken(List<String> files) {
    String named = String.join(", ", files.subList(0, Math.min(files.size(), MOST_NAMED)));
    if (files.size() > MOST_NAMED) named += " and %d more".formatted(files.size() - MOST_NAMED);
    return new Problem.Misuse(
        "These files exist with different content: %s. Nothing was written. Use --force, or another --out"
            .formatted(named));
  }

  private static Problem unwritable(Path file, IOException failure) {
    String reason =
        switch (failure) {
          case AccessDeniedException _ -> "permission is denied";
          case FileAlreadyExistsException inTheWay ->
              "'" + inTheWay.getFile() + "' is not a directory";
          default -> ClientException.reason(failure);
        };
    return new Problem("Cannot write '%s': %s".formatted(file, reason), failure);
  }
}
