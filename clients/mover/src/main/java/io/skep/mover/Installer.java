package io.skep.mover;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.api.ClientException;
import io.skep.api.Endpoint;
import io.skep.api.Refusal;
import io.skep.api.Request;
import io.skep.api.model.InstanceImportFinding;
import io.skep.api.model.InstanceImportResult;
import io.skep.api.model.InstanceImportResults;
import io.skep.mover.MoveOptions.Flag;
import io.skep.mover.Outcome.Fault;
import io.skep.mover.source.InstanceTree;
import io.skep.mover.source.Notes;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/// Makes instances fit for the target, and has it install or check them. Any thread may call.
final class Installer {
  /// A quarter of what a gateway takes by default.
  private static final int MAX_BODY_BYTES = 1 << 20;

  private static final Duration MAX_PAUSE = Duration.ofSeconds(3);
  private static final int MAX_TRIES = 25;

  private final Endpoint api;
  private final Renaming renaming;
  private final Documents documents;
  private final MoveOptions options;
  private final boolean isDryRun;

  Installer(
      Endpoint api, Renaming renaming, Documents documents, MoveOptions options, boolean isDryRun) {
    this.api = api;
    this.renaming = renaming;
    this.documents = documents;
    this.options = options;
    this.isDryRun = isDryRun;
  }

  /// Of an instance that is read.
  void prepare(InstanceMove passage) {
    String tenantId = InstanceTree.tenantOf(passage.instance);
    passage.attempt(() -> renaming.apply(passage));
    passage.attempt(() -> documents.bring(passage.instance, tenantId, passage.notes));
    Rounding.apply(passage.instance, passage.notes);
    boolean isLossy = !passage.notes.of(Notes.Kind.LOST).isEmpty();
    if (passage.isOpen() && isLossy && options.has(Flag.STRICT))
      passage.refuse("Expected no data loss because of --strict, but some data would be lost");
  }

  /// Reads and installs some, in as few requests as their sizes allow.
  List<InstanceMove> move(List<InstanceMove> all) {
    var batch = new ArrayList<Sent>();
    long bytes = 0;
    for (InstanceMove passage : all) {
      passage.attempt(passage::read);
      prepare(passage);
      if (!passage.isOpen()) continue;
      Sent sent = Sent.of(passage);
      passage.instance = passage.instance.objectNode();
      if (bytes + sent.json.length > MAX_BODY_BYTES) {
        install(batch);
        batch.clear();
        bytes = 0;
      }
      batch.add(sent);
      bytes += sent.json.length;
    }
    install(batch);
    return all;
  }

  /// Of one that is prepared.
  void install(InstanceMove passage) {
    install(List.of(Sent.of(passage)));
  }

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Sent(InstanceMove passage, byte[] json) {
    static Sent of(InstanceMove passage) {
      return new Sent(passage, passage.instance.toString().getBytes(UTF_8));
    }
  }

  private void install(List<Sent> batch) {
    List<Sent> rest = batch;
    for (int tries = 1; !rest.isEmpty(); tries++) {
      rest = send(rest);
      if (rest.isEmpty()) return;
      if (tries == MAX_TRIES)
        throw new ClientException.Unavailable(
            "Expected the cluster to accept instances, but: "
                + rest.getFirst().passage.result.faults().stream()
                    .findFirst()
                    .map(InstanceImportFinding::message)
                    .orElse(""),
            null);
      LockSupport.parkNanos(
          Math.min(MAX_PAUSE.toNanos(), Duration.ofMillis(20L << tries).toNanos()));
    }
  }

  /// @return those that have to be sent again
  private List<Sent> send(List<Sent> batch) {
    List<InstanceImportResult> results;
    try {
      String path = "/process-instances/import" + (isDryRun ? "/dry-run" : "");
      var request = Request.of("POST", path, "application/json", body(batch));
      results = new InstanceImportResults(api.send(request)).results();
    } catch (Refusal e) {
      if (e.status() != 400 && e.status() != 413)
        throw new ClientException.Unavailable(
            "Expected %s to accept instances, but: %s".formatted(api.base(), e.detail()), e);
      // One of them is beyond a limit of requests, or all together are.
      if (batch.size() == 1) batch.getFirst().passage.refuse(e.detail());
      else batch.forEach(one -> install(List.of(one)));
      return List.of();
    }
    if (results.size() != batch.size())
      throw new ClientException.Unavailable(
          "Expected %d results from %s, but got %d"
              .formatted(batch.size(), api.base(), results.size()),
          null);
    var failed = new ArrayList<Sent>();
    for (int i = 0; i < batch.size(); i++) {
      batch.get(i).passage.result = results.get(i);
      if (results.get(i).status().equals("FAILED")) failed.add(batch.get(i));
      else take(batch.get(i).passage, results.get(i));
    }
    return Collections.unmodifiableList(failed);
  }

  private static void take(InstanceMove passage, InstanceImportResult result) {
    for (var each : result.workedOut()) passage.notes.workedOut(each.path(), each.message());
    for (var each : result.faults()) {
      var fault = new Fault(each.path(), each.message());
      boolean isOfModel = fault.path().matches(".*\\.(process|form)(\\.\\w+)?");
      if (!(passage.lacksModel && isOfModel)) passage.faults.add(fault);
    }
  }

  private byte[] body(List<Sent> batch) {
    var body = new ByteArrayOutputStream();
    String head =
        (options.has(Flag.SUSPENDED) ? "\"suspended\":true," : "")
            + (options.has(Flag.AGAIN) ? "\"againIfEnded\":true," : "");
    body.writeBytes(("{" + head + "\"instances\":[").getBytes(UTF_8));
    for (int i = 0; i < batch.size(); i++) {
      if (i > 0) body.write(',');
      body.writeBytes(batch.get(i).json);
    }
    body.writeBytes("]}".getBytes(UTF_8));
    return body.toByteArray();
  }
}
