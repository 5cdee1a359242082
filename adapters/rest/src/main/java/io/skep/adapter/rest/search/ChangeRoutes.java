package io.skep.adapter.rest.search;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.access.caller.Caller;
import io.skep.http.Client;
import io.skep.port.in.Access;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.ChangeWatch;
import io.skep.port.out.Scheduler;
import jakarta.inject.Inject;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Routes that stream changes as server-sent events, so that clients need not poll.
public final class ChangeRoutes implements RouteTable.Source {
  private final ChangeWatch watch;
  private final Scheduler scheduler;
  private final Access access;
  private final Set<Watcher> watchers = ConcurrentHashMap.newKeySet();

  @Inject
  ChangeRoutes(ChangeWatch watch, Scheduler scheduler, Access access) {
    this.watch = watch;
    this.scheduler = scheduler;
    this.access = access;
    access.onChange(() -> watchers.forEach(Watcher::check));
  }

  @Override
  public void addTo(RouteTable table) {
    table.requiring(Operation.WATCH_CHANGES).get("/v2/changes", this::tell);
  }

  private void tell(Request request, Client client) {
    var stream = new ChangeStream(client.stream("text/event-stream"), request.tenants(), scheduler);
    Runnable unwatch = watch.watch(request.tenants(), stream::take);
    var watcher = new Watcher(request.caller(), stream, unwatch);
    if (request.caller().principal() != null) watchers.add(watcher);
    if (!request.caller().equals(Caller.ANYBODY)) stream.expire(watcher::leave);
    client.onGone(
        () -> {
          watcher.leave();
          stream.gone();
        });
    client.onStop(watcher::end);
    // The rights may have changed since the request was admitted.
    if (request.caller().principal() != null) watcher.check();
  }

  /// Ends a stream when its caller's rights are no longer those that it began with.
  private final class Watcher implements Access.Listener {
    private final Caller caller;
    private final ChangeStream stream;
    private final Runnable unwatch;

    Watcher(Caller caller, ChangeStream stream, Runnable unwatch) {
      this.caller = caller;
      this.stream = stream;
      this.unwatch = unwatch;
    }

    void check() {
      access.identify(caller.principal(), this);
    }

    @Override
    public void identified(Caller now) {
      if (!caller.hasSameRights(now)) end();
    }

    @Override
    public void unknown(String reason) {
      end();
    }

    void leave() {
      watchers.remove(this);
      unwatch.run();
    }

    void end() {
      leave();
      stream.end();
    }
  }
}
