package io.skep.mover;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.mover.deploy.Needs;
import io.skep.mover.deploy.Version;
import io.skep.mover.file.ExportWriter;
import io.skep.mover.source.Candidate;
import io.skep.mover.source.Deployment;
import io.skep.mover.source.DocumentReferences;
import io.skep.mover.source.InstanceTree;
import io.skep.mover.source.Notes;
import io.skep.mover.source.Source;
import io.skep.mover.source.StagingPolicy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// One run of `skep instance export`: instances with their documents, then the models that they
/// need.
public final class Export {
  /// An instance is whole in memory until it is written, and may have megabytes.
  private static final Pipeline PIPELINE = new Pipeline(1, 8);

  /// The losses of at most so many instances are listed.
  private static final int MAX_TOLD = 20;

  /// Which models go into the file.
  public enum Models {
    NONE,
    NEEDED,
    ALL
  }

  /// What a run has written, and what not.
  ///
  /// @param running how many of the instances are not suspended, with all that they have called
  /// @param ended the ids of those that did not run when they were read
  /// @param refused a sentence for each instance that could not be read
  /// @param losses a sentence for each missing document, and for what the file omits of an instance
  public record Result(
      long instances,
      long running,
      int deployments,
      List<String> ended,
      List<String> refused,
      List<String> losses) {}

  private final Source source;
  private final ExportWriter out;
  private final Set<Version> used = new HashSet<>();
  private final Set<String> documentIds = new HashSet<>();
  private final Set<Documents.Use> missingDocuments = new HashSet<>();
  private final List<String> ended = new ArrayList<>();
  private final List<String> refused = new ArrayList<>();
  private final List<String> losses = new ArrayList<>();
  private long instances;
  private long running;
  private long withLosses;

  private Export(Source source, ExportWriter out) {
    this.source = source;
    this.out = out;
  }

  /// Writes the whole file, and leaves the writer open.
  ///
  /// @param total of the candidates; -1 if it is not known
  /// @throws io.skep.api.ClientException if the source is lost. The file then lacks its end
  public static Result run(
      Source source,
      Stream<Candidate> candidates,
      long total,
      Models models,
      Writer writer,
      Observer observer)
      throws IOException {
    var export = new Export(source, new ExportWriter(writer));
    try {
      PIPELINE.run(
          candidates.iterator(),
          batch -> {
            batch.forEach(passage -> passage.attempt(passage::read));
            return batch;
          },
          passage -> {
            export.write(passage);
            observer.progress("Exporting instances", export.instances, total);
          });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    observer.progress("Exporting models", 0, -1);
    return export.end(models);
  }

  private void write(InstanceMove passage) {
    passage.attempt(() -> writeDocuments(passage.instance));
    String id = passage.candidate.id();
    if (!passage.faults.isEmpty()) refused.add(id + ": " + passage.faults.getFirst().message());
    else if (!passage.isOpen()) ended.add(id);
    if (!passage.isOpen()) return;
    try {
      out.instance(passage.instance);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Renaming.addVersions(passage.instance, used);
    instances++;
    List<Notes.Note> lost = passage.notes.of(Notes.Kind.LOST);
    if (!lost.isEmpty() && ++withLosses <= MAX_TOLD)
      lost.forEach(each -> losses.add("Instance %s: %s".formatted(id, each.text())));
    if (!InstanceTree.of(passage.instance).running().isEmpty()) running++;
  }

  private void writeDocuments(ObjectNode instance) {
    for (ObjectNode reference : DocumentReferences.within(instance)) {
      String id = DocumentReferences.id(reference);
      var use = new Documents.Use(InstanceTree.tenantOf(instance), id);
      if (documentIds.contains(id) || missingDocuments.contains(use)) continue;
      byte[] content = Documents.content(source, reference, use.tenantId());
      if (content == null) {
        missingDocuments.add(use);
        losses.add("A variable refers to document '%s', which does not exist".formatted(id));
        continue;
      }
      documentIds.add(id);
      try {
        out.document(id, content);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private Result end(Models models) throws IOException {
    List<Deployment> deployments =
        switch (models) {
          case NONE -> List.of();
          case NEEDED -> Needs.of(source.deployments(), used::contains, true);
          case ALL -> source.deployments();
        };
    for (Deployment deployment : deployments) out.deployment(deployment);
    for (StagingPolicy policy : Needs.policiesOf(deployments, source.stagingPolicies()))
      out.stagingPolicy(policy);
    out.end();
    if (withLosses > MAX_TOLD)
      losses.add("%,d more instances have such losses".formatted(withLosses - MAX_TOLD));
    losses.addAll(source.modelLosses(deployments));
    return new Result(instances, running, deployments.size(), ended, refused, losses);
  }
}
