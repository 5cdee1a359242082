package io.skep.mover.file;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.mover.file.Entries.Entry;
import io.skep.mover.source.Candidate;
import io.skep.mover.source.Deployment;
import io.skep.mover.source.InstanceTree;
import io.skep.mover.source.Notes;
import io.skep.mover.source.Reading;
import io.skep.mover.source.Resource;
import io.skep.mover.source.Scope;
import io.skep.mover.source.Source;
import io.skep.mover.source.StagingPolicy;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A file of `skep instance export`, or one of nothing but instances. Only its models are held in
/// memory; its documents are unpacked into temporary files.
public final class FileSource implements Source {
  /// The last release whose exports do not name the rules of their models.
  private static final String LAST_WITHOUT_RULES = "0.5";

  private final String name;
  private final Scope scope;
  private final Map<String, Path> documents = new HashMap<>();
  private final List<Path> temporary = new ArrayList<>();
  private Path file = Path.of("");
  private List<Deployment> deployments = List.of();
  private List<StagingPolicy> policies = List.of();
  private @Nullable String givenRules;
  private boolean hasHeader;
  private long count;

  private FileSource(String name, Scope scope) {
    this.name = name;
    this.scope = scope;
  }

  /// Reads it to its end.
  ///
  /// @throws ClientException with the place, if it is cut, is something else, or has a thing twice
  public static FileSource of(Path file, Scope scope) {
    if (Files.isDirectory(file))
      throw new ClientException.Misuse("Expected a file, but '%s' is a directory".formatted(file));
    if (!Files.exists(file) || Files.isRegularFile(file))
      return new FileSource(file.toString(), scope).check(file);
    // A pipe can be read once.
    try (InputStream in = Files.newInputStream(file)) {
      return of(in, file.toString(), scope);
    } catch (IOException e) {
      throw new ClientException.Misuse(
          "Expected to read '%s', but %s".formatted(file, ClientException.reason(e)));
    }
  }

  /// As [#of(Path,Scope)], by way of a temporary file.
  public static FileSource of(InputStream in, String name, Scope scope) {
    var source = new FileSource(name, scope);
    return source.check(source.keep(in));
  }

  private FileSource check(Path path) {
    file = path;
    try (var entries = new Entries(file, name)) {
      var check =
          new FileCheck(
              entries,
              instance -> count += isWanted(instance) ? 1 : 0,
              (id, content) -> documents.put(id, keep(new ByteArrayInputStream(content))));
      check.run();
      deployments = check.deployments();
      policies = check.policies();
      hasHeader = check.hasHeader();
      return this;
    } catch (ClientException e) {
      close();
      throw e;
    }
  }

  /// A temporary file can be read by its owner alone.
  private Path keep(InputStream in) {
    try {
      Path kept = Files.createTempFile("skep-import", "");
      temporary.add(kept);
      try (var out = Files.newOutputStream(kept)) {
        in.transferTo(out);
      }
      return kept;
    } catch (IOException e) {
      close();
      throw new ClientException.Unavailable(
          "Expected to write a temporary file, but " + ClientException.reason(e), e);
    }
  }

  private boolean isWanted(ObjectNode instance) {
    return scope.includes(
        instance.path("process").path("id").asText(),
        InstanceTree.tenantOf(instance),
        instance.path("id").asText());
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public boolean isFile() {
    return true;
  }

  @Override
  public List<Deployment> deployments() {
    if (namesRules()) return deployments;
    String rules = givenRules != null ? givenRules : LAST_WITHOUT_RULES;
    return deployments.stream().map(each -> withRules(each, rules)).toList();
  }

  @Override
  public List<StagingPolicy> stagingPolicies() {
    return policies;
  }

  /// Sets the rules of the models in an export of release 0.5 or earlier, which does not name the
  /// release that has written it.
  ///
  /// @param release such as `0.4`
  /// @throws ClientException.Misuse if the file names its rules, or has no models
  public void assumeRules(String release) {
    if (namesRules() || !hasModel(deployments))
      throw new ClientException.Misuse(
          "Remove --rules, because %s %s"
              .formatted(name, namesRules() ? "names the rules of its models" : "has no models"));
    givenRules = release;
  }

  private boolean namesRules() {
    return files(deployments).anyMatch(each -> each.rules() != null);
  }

  private static boolean hasModel(List<Deployment> some) {
    return files(some).anyMatch(Resource::isModel);
  }

  private static Stream<Resource> files(List<Deployment> some) {
    return some.stream().flatMap(each -> each.resources().stream());
  }

  private static Deployment withRules(Deployment deployment, String rules) {
    List<Resource> files =
        deployment.resources().stream()
            .map(each -> each.isModel() ? each.withRules(rules) : each)
            .toList();
    return new Deployment(deployment.tenantId(), files, deployment.release());
  }

  @Override
  public List<String> modelLosses(List<Deployment> chosen) {
    if (namesRules() || givenRules != null || !hasModel(chosen)) return List.of();
    return List.of(
        "The file does not name the rules of its models, so they get those of release 0.5. If it comes from release 0.4 or earlier, add --rules 0.4");
  }

  @Override
  public long count() {
    return count;
  }

  @Override
  public Stream<Candidate> instances() {
    var entries = new Entries(file, name);
    return Stream.generate(entries::next)
        .takeWhile(Objects::nonNull)
        .filter(entry -> FileCheck.isInstance(entry.json()) && isWanted(entry.json()))
        .map(entry -> candidate(entry, entries.place(entry.line())))
        .onClose(entries::close);
  }

  private static Candidate candidate(Entry entry, String place) {
    return new Candidate(
        entry.json().path("id").asText(),
        () -> new Reading(entry.json().deepCopy(), new Notes()),
        place,
        entry.characters());
  }

  @Override
  public @Nullable InputStream document(JsonNode reference) {
    Path kept = documents.get(reference.path("documentId").asText());
    try {
      return kept == null ? null : Files.newInputStream(kept);
    } catch (IOException e) {
      throw new ClientException.Unavailable(
          "Expected to read '%s', but %s".formatted(kept, ClientException.reason(e)), e);
    }
  }

  @Override
  public List<String> losses() {
    if (hasHeader || count == 1) return List.of();
    return List.of(
        "The file has instances only, and no last line that counts them: check that %d is the correct total"
            .formatted(count));
  }

  @Override
  public void close() {
    for (Path each : temporary) {
      try {
        Files.deleteIfExists(each);
      } catch (IOException _) {
        // The system clears its temporary directory.
      }
    }
  }
}
