package io.skep.adapter.rest.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.search.Changes;
import io.skep.domain.search.Changes.Change;
import io.skep.http.JsonWriter;
import io.skep.http.ResponseStream;
import io.skep.port.in.TenantScope;
import io.skep.port.out.Scheduler;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The stream of change events to one client. Changes that arrive while the client is not reading
/// are merged into one event, so no queue builds up.
final class ChangeStream {
  /// With more, anything may have changed.
  private static final int MOST_INSTANCES = 500;

  /// The keep-alive interval, which is shorter than the idle timeouts of proxies and clients.
  private static final long SIGN_OF_LIFE_MS = 15_000;

  /// How long after an event the next one comes at the earliest.
  private static final long PAUSE_MS = 200;

  /// How long a stream lasts whose client has said who it is.
  private static final long CREDENTIALS_MS = 300_000;

  private static final byte[] NOTHING_NEW = ":\n\n".getBytes(UTF_8);

  private final ResponseStream out;
  private final TenantScope tenants;
  private final Scheduler scheduler;
  private final Set<Long> instances = new LinkedHashSet<>();
  private final Set<String> entities = new LinkedHashSet<>();
  private boolean isEverything;
  private boolean isPausing;
  private boolean ended;
  private Scheduler.Cancellable signOfLife = () -> {};
  private Scheduler.Cancellable expiry = () -> {};

  ChangeStream(ResponseStream out, TenantScope tenants, Scheduler scheduler) {
    this.out = out;
    this.tenants = tenants;
    this.scheduler = scheduler;
    live();
  }

  private synchronized void live() {
    if (ended) return;
    out.write(NOTHING_NEW);
    signOfLife = scheduler.schedule(SIGN_OF_LIFE_MS, this::live);
  }

  /// Schedules the end of the stream, so that it does not outlive the client's token or user. The
  /// client then reconnects, and is authenticated again.
  ///
  /// @param ending runs then, before the answer ends
  synchronized void expire(Runnable ending) {
    expiry =
        scheduler.schedule(
            CREDENTIALS_MS,
            () -> {
              ending.run();
              end();
            });
  }

  synchronized void take(Changes changes) {
    if (ended) return;
    isEverything |= !changes.isWhole();
    for (Change change : changes.changes()) {
      // All clients learn of a change without a tenant, but not of its instance.
      boolean isOwn = tenants.sees(change.tenantId());
      if (!isOwn && !change.tenantId().isEmpty()) continue;
      if (isOwn && change.processInstanceKey() != 0) instances.add(change.processInstanceKey());
      entities.addAll(change.entities());
    }
    if (instances.size() > MOST_INSTANCES) isEverything = true;
    if (isEverything) instances.clear();
    tell();
  }

  private synchronized void tell() {
    if (ended || isPausing || (!isEverything && entities.isEmpty())) return;
    isPausing = true;
    scheduler.schedule(PAUSE_MS, this::goOn);
    if (!out.isReady()) return;
    out.write(event());
    instances.clear();
    entities.clear();
    isEverything = false;
  }

  private synchronized void goOn() {
    isPausing = false;
    tell();
  }

  private byte[] event() {
    List<String> keys = instances.stream().map(String::valueOf).toList();
    byte[] data =
        new JsonWriter()
            .open()
            .bool("isEverything", isEverything)
            .texts("processInstanceKeys", keys)
            .texts("entities", List.copyOf(entities))
            .close()
            .bytes();
    return ("event: change\ndata: " + new String(data, UTF_8) + "\n\n").getBytes(UTF_8);
  }

  /// The client has closed its connection.
  synchronized void gone() {
    ended = true;
    signOfLife.cancel();
    expiry.cancel();
  }

  /// Ends the response normally. The client reconnects, possibly to another gateway.
  void end() {
    synchronized (this) {
      if (ended) return;
      gone();
    }
    out.end();
  }
}
