package io.skep.mover.operaton;

import static io.skep.mover.operaton.EngineApi.text;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.ClientException;
import io.skep.converter.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The directory of `--models`, in which users review and fix the converted files. It has a
/// subdirectory for each deployment.
final class WorkingCopies {
  private static final String FINDINGS = "findings.txt";

  private final @Nullable Path directory;
  private final Set<String> taken = new HashSet<>();
  private final StringBuilder findings = new StringBuilder();

  /// @param directory `null` to keep nothing
  WorkingCopies(@Nullable Path directory) {
    this.directory = directory;
  }

  /// Writes a file unless it is there.
  ///
  /// @param deployment an item of `/deployment`
  /// @return what is there, if that is something else; else `null`
  byte @Nullable [] keep(JsonNode deployment, String name, byte[] converted, List<Finding> found) {
    if (directory == null) return null;
    String place = placeOf(deployment, name);
    Path file = directory.resolve(place);
    try {
      if (Files.exists(file)) {
        byte[] there = Files.readAllBytes(file);
        if (!Arrays.equals(there, converted)) return there;
      } else {
        // Write atomically, because a partial file would count as edited by the user.
        Path part = directory.resolve(place + ".part");
        Files.createDirectories(part.getParent());
        Files.move(Files.write(part, converted), file, ATOMIC_MOVE);
      }
    } catch (IOException e) {
      throw unusable(file, e);
    }
    for (Finding each : found)
      findings.append(
          "%s: %s%s: %s %s\n"
              .formatted(
                  place,
                  each.severity(),
                  each.elementId().isEmpty() ? "" : " at '" + each.elementId() + "'",
                  each.message(),
                  each.advice()));
    return null;
  }

  /// Writes the findings of the files that the user has not edited.
  void finish() {
    if (directory == null) return;
    try {
      Files.writeString(Files.createDirectories(directory).resolve(FINDINGS), findings);
    } catch (IOException e) {
      throw unusable(directory.resolve(FINDINGS), e);
    }
  }

  String whereFindingsAre() {
    return directory == null
        ? "--models DIRECTORY lists them"
        : "See " + directory.resolve(FINDINGS);
  }

  /// The name of a resource is any text, often a path of the machine that has deployed it.
  private String placeOf(JsonNode deployment, String name) {
    String day = text(deployment, "deploymentTime").replaceFirst("T.*", "");
    String folder = plain(day + "_" + text(deployment, "id")) + "/";
    String file = plain(name.replaceFirst("(?s).*[/\\\\]", ""));
    String place = folder + file;
    for (int n = 2; !taken.add(place.toLowerCase(Locale.ROOT)); n++)
      place = folder + n + "_" + file;
    return place;
  }

  private static String plain(String name) {
    return name.replaceAll("[^A-Za-z0-9._-]|^\\.", "_");
  }

  private static ClientException unusable(Path file, IOException cause) {
    return new ClientException.Unavailable(
        "Expected to keep converted models in '%s', but %s"
            .formatted(file, ClientException.reason(cause)),
        cause);
  }
}
