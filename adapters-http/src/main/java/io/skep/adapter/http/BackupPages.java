package io.skep.adapter.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedStage;

import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonSyntaxException;
import io.skep.http.Response;
import io.skep.port.in.backup.Backups;
import io.skep.port.in.backup.Backups.BackupException;
import io.skep.port.in.backup.Backups.BackupReport;
import io.skep.port.in.backup.Backups.PartitionReport;
import io.skep.port.in.backup.ScheduledBackups;
import io.skep.port.out.backup.BackupStore.Part;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The management endpoints for backups, in Zeebe's format.
@Singleton
public final class BackupPages {
  private static final String BACKUPS = "/actuator/backups";
  private static final String STATE = "state";

  /// The second name is that of later versions of Zeebe.
  private static final Pattern PATH =
      Pattern.compile("/actuator/(?:backups|backupRuntime)(?:/([^/]+)(/check)?)?");

  private final Backups backups;
  private final ScheduledBackups scheduled;

  @Inject
  BackupPages(Optional<Backups> backups, Optional<ScheduledBackups> scheduled) {
    this.backups = backups.orElse(null);
    this.scheduled = scheduled.orElse(null);
  }

  /// The pages for a program that reads the store itself.
  public static BackupPages of(Backups backups) {
    return new BackupPages(Optional.of(backups), Optional.empty());
  }

  /// Waits for the body of the answer to a request without a body.
  ///
  /// @param path one of these pages, and `method` one that it allows
  /// @throws CompletionException with a [BackupException] if it is refused
  public byte[] call(String method, String path) {
    Matcher matcher = PATH.matcher(path);
    if (!matcher.matches())
      throw new IllegalArgumentException("Expected a page of backups, but got " + path);
    return run(method, matcher.group(1), new byte[0]).toCompletableFuture().join().body();
  }

  /// Why the last backup that was due is not there, empty if nothing is wrong.
  String problem() {
    return scheduled == null ? "" : scheduled.problem();
  }

  static boolean has(String path) {
    return PATH.matcher(path).matches();
  }

  /// Answers a request about backups.
  ///
  /// @param body as it came
  /// @return `null` if there is no such page
  CompletionStage<Response> answer(String method, String path, byte[] body) {
    if (backups == null) return null;
    Matcher matcher = PATH.matcher(path);
    if (!matcher.matches()) return null;
    String id = matcher.group(1);
    String allowed = id == null ? "GET, HEAD, POST" : "GET, HEAD, DELETE";
    if (matcher.group(2) != null) allowed = "POST";
    else if (STATE.equals(id)) allowed = "GET, HEAD";
    if (!List.of(allowed.split(", ")).contains(method))
      return completedStage(
          Endpoints.notAllowed(method, path, allowed.replace(", ", " or "), allowed));
    try {
      return run(method, id, body).exceptionally(failure -> refusal(path, failure));
    } catch (IllegalArgumentException e) {
      return completedStage(Responses.error(400, "Bad Request", path, e.getMessage()));
    }
  }

  private CompletionStage<Response> run(String method, String id, byte[] body) {
    if (method.equals("POST") && id != null)
      return backups.check(number(id)).thenApply(report -> Responses.json(200, fields(report)));
    if (method.equals("POST")) {
      OptionalLong wanted = wanted(body);
      return wanted.isEmpty()
          ? backups.takeNext().thenApply(BackupPages::scheduled)
          : backups.take(wanted.getAsLong()).thenApply(_ -> scheduled(wanted.getAsLong()));
    }
    if (STATE.equals(id))
      return backups.state().thenApply(state -> Responses.json(200, BackupStateJson.of(state)));
    if (id == null)
      return backups
          .all()
          .thenApply(all -> Responses.json(200, all.stream().map(BackupPages::fields).toList()));
    long backupId = number(id);
    return method.equals("DELETE")
        ? backups.delete(backupId).thenApply(_ -> Responses.empty(204))
        : backups.find(backupId).thenApply(report -> Responses.json(200, fields(report)));
  }

  private static Response scheduled(long backupId) {
    return Responses.json(
        202,
        new TreeMap<>(
            Map.of(
                "backupId",
                backupId,
                "message",
                "A backup with id %d has been scheduled. Use GET %s/%d to monitor the status."
                    .formatted(backupId, BACKUPS, backupId))));
  }

  /// Empty if the cluster is to choose the id.
  private static OptionalLong wanted(byte[] body) {
    if (body.length == 0) return OptionalLong.empty();
    try {
      JsonObject json = JsonObject.parseWhole(body);
      int i = json.indexOf("backupId");
      // Any other property is more likely a mistyped id.
      if (json.size() == 0) return OptionalLong.empty();
      String id = i < 0 ? "" : new String(json.value(i), UTF_8);
      return id.equals("null") ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(id));
    } catch (JsonSyntaxException | NumberFormatException _) {
      // Said below.
    }
    throw new IllegalArgumentException(
        "Expected a body such as {\"backupId\": 1}, with a whole number of 1 or more, or no body");
  }

  private static long number(String id) {
    try {
      return Long.parseLong(id);
    } catch (NumberFormatException _) {
      throw new IllegalArgumentException(
          "Expected the id of a backup, which is a whole number, but it is '%s'".formatted(id));
    }
  }

  private static Map<String, Object> fields(BackupReport report) {
    var fields = new LinkedHashMap<String, Object>();
    fields.put("backupId", report.id());
    fields.put("state", report.state().name());
    if (!report.failure().isEmpty()) fields.put("failureReason", report.failure());
    fields.put("details", report.partitions().stream().map(BackupPages::fields).toList());
    if (!report.clusterId().isEmpty()) fields.put("clusterId", report.clusterId());
    if (report.isForeign()) fields.put("foreign", true);
    return fields;
  }

  private static Map<String, Object> fields(PartitionReport report) {
    var fields = new LinkedHashMap<String, Object>();
    fields.put("partitionId", report.partitionId());
    fields.put("state", report.state().name());
    Part part = report.stored();
    if (part == null) return fields;
    if (!part.failure().isEmpty()) fields.put("failureReason", part.failure());
    fields.put("createdAt", part.createdAt().toString());
    fields.put("lastUpdatedAt", part.updatedAt().toString());
    if (!part.snapshot().isEmpty()) fields.put("snapshotId", part.snapshot());
    fields.put("checkpointPosition", part.position());
    fields.put("brokerId", part.nodeId());
    fields.put("brokerVersion", part.version());
    fields.put("sizeInBytes", part.bytes());
    fields.put("newBytes", part.newBytes());
    return fields;
  }

  private static Response refusal(String path, Throwable failure) {
    Throwable cause = failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
    if (!(cause instanceof BackupException refused))
      return Responses.error(500, "Internal Server Error", path, cause.toString());
    String reason = refused.getMessage();
    return switch (refused.reason()) {
      case NO_STORE, INVALID_ID -> Responses.error(400, "Bad Request", path, reason);
      case NOT_FOUND -> Responses.error(404, "Not Found", path, reason);
      case ID_TAKEN -> Responses.error(409, "Conflict", path, reason);
      case UNREACHABLE -> Responses.error(503, "Service Unavailable", path, reason);
      case STORE_FAILED -> Responses.error(502, "Bad Gateway", path, reason);
    };
  }

  /// Where there is something to be asked for.
  List<String> paths() {
    return backups == null ? List.of() : List.of(BACKUPS);
  }
}
