package io.skep.adapter.http;

import io.skep.domain.cluster.layout.ClusterChange;
import io.skep.domain.cluster.layout.LayoutRequest;
import io.skep.domain.cluster.layout.ZoneRequest;
import io.skep.domain.protocol.QueryResult.LayoutRead;
import io.skep.http.Response;
import io.skep.port.in.admin.ClusterChanges;
import io.skep.port.in.admin.ClusterChanges.ChangeException;
import io.skep.port.in.admin.ClusterChanges.Refusal;
import io.skep.port.in.admin.ClusterPlan;
import io.skep.port.in.admin.ClusterPurge;
import io.skep.port.in.admin.ClusterRecovery;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/// Shows and changes what the cluster should look like, at the paths of Zeebe's management
/// endpoint.
@Singleton
final class ClusterPages {
  static final String CLUSTER = "/actuator/cluster";
  private static final String BROKERS = CLUSTER + "/brokers";
  private static final String CHANGES = CLUSTER + "/changes";
  private static final String PARTITIONING = CLUSTER + "/partitioning";
  private static final String ZONES = CLUSTER + "/zones";

  private final Optional<ClusterPlan> plan;
  private final ClusterChanges changes;
  private final Optional<ClusterRecovery> recovery;
  private final Optional<ClusterPurge> purge;

  /// @param plan a broker's, which it knows also while partition 1 has no leader
  @Inject
  ClusterPages(
      Optional<ClusterPlan> plan,
      ClusterChanges changes,
      Optional<ClusterRecovery> recovery,
      Optional<ClusterPurge> purge) {
    this.recovery = recovery;
    this.purge = purge;
    this.plan = plan;
    this.changes = changes;
  }

  /// Empty on a gateway.
  Optional<Supplier<Response>> rebalance() {
    return plan.map(
        broker ->
            () -> {
              broker.rebalance();
              return Responses.text("text/plain", "");
            });
  }

  /// @param target the path with its query
  /// @return `null` if there is no such page
  CompletionStage<Response> answer(String method, String path, String target, byte[] body) {
    String allowed = methodsAt(path);
    if (allowed == null) return null;
    if (!List.of(allowed.split(", ")).contains(method))
      return CompletableFuture.completedStage(
          Endpoints.notAllowed(method, path, allowed.replace(", ", " or "), allowed));
    boolean isRead = method.equals("GET") || method.equals("HEAD");
    try {
      if (isAboutZones(path)) ZoneRequests.checkQuery(target);
      return (isRead ? show(path) : change(method, path, new ChangeRequests(target), body))
          .exceptionally(failure -> refusal(path, failure));
    } catch (IllegalArgumentException e) {
      return CompletableFuture.completedStage(
          Responses.error(400, "Bad Request", path, e.getMessage()));
    }
  }

  static boolean has(String path) {
    return methodsAt(path) != null;
  }

  private static String methodsAt(String path) {
    if (path.equals(CLUSTER)) return "GET, HEAD, PATCH";
    if (path.equals(BROKERS)) return "POST";
    if (path.equals(PARTITIONING) || path.equals(ZONES)) return "PUT";
    return switch (path.substring(0, path.lastIndexOf('/') + 1)) {
      case BROKERS + "/", ZONES + "/" -> "POST, DELETE";
      case CHANGES + "/" -> "GET, HEAD, DELETE";
      default -> null;
    };
  }

  private static boolean isAboutZones(String path) {
    return path.equals(PARTITIONING) || path.startsWith(ZONES);
  }

  private CompletionStage<Response> show(String path) {
    if (path.startsWith(CHANGES)) return showChange(path, changeId(path));
    return read()
        .thenApply(
            read -> {
              var page = LayoutJson.cluster(read.layout(), read.waitingFor());
              purge.ifPresent(purges -> LayoutJson.addPurge(page, read.layout(), purges));
              return Responses.json(200, page);
            });
  }

  private CompletionStage<Response> showChange(String path, long id) {
    // A change that began through another member may not have arrived here yet.
    return read()
        .thenCompose(
            read ->
                id > read.layout().version() && plan.isPresent()
                    ? changes.read()
                    : CompletableFuture.completedStage(read))
        .thenApply(
            read -> {
              ClusterChange change = read.layout().change();
              if (change != null && change.id() == id)
                return Responses.json(200, LayoutJson.change(read.layout(), read.waitingFor()));
              if (id > 0 && purge.isPresent() && purge.get().lastCompletedChangeId() == id)
                return Responses.json(200, LayoutJson.purge(purge.get()));
              return Responses.error(
                  404,
                  "Not Found",
                  path,
                  "Expected the id of the current or last change, which is %s, but got %d. Earlier changes have ended, and are not kept"
                      .formatted(change == null ? "none" : change.id(), id));
            });
  }

  private static long changeId(String path) {
    return ChangeRequests.number(path.substring(path.lastIndexOf('/') + 1), "the id of a change");
  }

  private CompletionStage<LayoutRead> read() {
    if (plan.isPresent() && !plan.get().isLayoutLoaded())
      return CompletableFuture.failedStage(
          new ChangeException(
              Refusal.UNREACHABLE,
              "Expected this broker to know the cluster's layout, but it is still starting. Try again, or ask another broker"));
    return plan.map(broker -> CompletableFuture.completedStage(broker.layout()))
        .orElseGet(changes::read);
  }

  private CompletionStage<Response> change(
      String method, String path, ChangeRequests requests, byte[] body) {
    String id = path.substring(path.lastIndexOf('/') + 1);
    if (path.startsWith(CHANGES)) {
      if (requests.isDryRun())
        throw new IllegalArgumentException("Expected no dryRun parameter when canceling a change");
      if (requests.isForced())
        throw new IllegalArgumentException("Expected no force parameter when canceling a change");
      return changes
          .cancel(changeId(path))
          .thenApply(layout -> Responses.json(200, LayoutJson.cluster(layout, "")));
    }
    boolean isAdded = method.equals("POST");
    LayoutRequest request =
        switch (path) {
          case CLUSTER -> requests.ofPatch(body);
          case BROKERS -> requests.ofBrokers(body);
          case PARTITIONING -> ZoneRequests.ofPartitioning(body);
          case ZONES -> ZoneRequests.ofMigration(body);
          default -> {
            if (!isAboutZones(path)) yield requests.ofBroker(id, isAdded);
            yield isAdded ? ZoneRequests.ofAddition(id, body) : new ZoneRequest.Remove(id);
          }
        };
    if (requests.isForced())
      return recovery
          .orElseThrow()
          .recover(request, requests.isDryRun())
          .thenApply(planned -> Responses.json(202, RecoveryJson.plan(planned)));
    return changes
        .begin(request, requests.isDryRun())
        .thenApply(begun -> Responses.json(202, LayoutJson.plan(begun)));
  }

  private static Response refusal(String path, Throwable failure) {
    Throwable cause = failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
    if (!(cause instanceof ChangeException refused))
      return Responses.error(500, "Internal Server Error", path, cause.toString());
    return switch (refused.refusal()) {
      case INVALID -> Responses.error(400, "Bad Request", path, refused.getMessage());
      case CONFLICT -> Responses.error(409, "Conflict", path, refused.getMessage());
      case UNREACHABLE -> Responses.error(503, "Service Unavailable", path, refused.getMessage());
    };
  }
}
