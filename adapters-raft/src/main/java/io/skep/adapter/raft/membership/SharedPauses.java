package io.skep.adapter.raft.membership;

import io.skep.adapter.raft.membership.Frame.MalformedException;
import io.skep.domain.cluster.gossip.Member;
import io.skep.port.out.ProviderPauses;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Shares the pauses of providers in the [Extension] of each member's gossip record.
///
/// A gateway pushes its record only to brokers, so brokers publish the pauses of gateways as their
/// own. The other gateways then have them at once, and they outlast their gateway.
@NullMarked
public final class SharedPauses implements ProviderPauses {
  /// In one record, which must stay small. Those that end last are published.
  static final int MOST_PUBLISHED = 64;

  private static final Logger LOG = LoggerFactory.getLogger(SharedPauses.class);

  /// A pause in a record. A member can read it long after it was written, so it needs the wall
  /// clock; the length limits what a clock that is behind can add.
  ///
  /// @param untilEpochMs by the clock of the member that has announced it
  record Notice(long credential, long untilEpochMs, long lengthMs, String code) {}

  /// @param untilMs monotonic
  private record Running(Notice notice, long untilMs) {}

  private final Extension extension;
  private final boolean isBroker;
  private final InstantSource clock;
  private final LongSupplier monotonicMs;
  private final Map<Long, Running> published = new HashMap<>();
  private final Map<Long, Running> heard = new HashMap<>();

  /// What each member's record had last. A record changes for many reasons, and a notice counts
  /// only once.
  private final Map<String, List<Notice>> read = new HashMap<>();

  /// Hears nothing before [ClusterMembership#watch(SharedPauses)].
  public SharedPauses(Extension extension, boolean isBroker) {
    this(extension, isBroker, InstantSource.system(), () -> System.nanoTime() / 1_000_000);
  }

  SharedPauses(
      Extension extension, boolean isBroker, InstantSource clock, LongSupplier monotonicMs) {
    this.extension = extension;
    this.isBroker = isBroker;
    this.clock = clock;
    this.monotonicMs = monotonicMs;
  }

  @Override
  public synchronized void announce(long credential, Pause pause) {
    long lengthMs = pause.remainingMs();
    var notice = new Notice(credential, clock.millis() + lengthMs, lengthMs, pause.code());
    extend(published, new Running(notice, monotonicMs.getAsLong() + lengthMs));
    publish();
  }

  @Override
  public synchronized @Nullable Pause heardOf(long credential) {
    Running running = heard.get(credential);
    if (running == null) return null;
    long remainingMs = running.untilMs() - monotonicMs.getAsLong();
    return remainingMs > 0 ? new Pause(remainingMs, running.notice().code()) : null;
  }

  /// Takes the record of another member.
  synchronized void changed(Member member) {
    if (!member.status().isPresent()) read.remove(member.id());
    // Otherwise the member has none, or an older member has dropped it on the way.
    else if (member.extension().length > 0) read(member);
  }

  private void read(Member member) {
    List<Notice> notices;
    try {
      notices = Extension.pauses(member.extension());
    } catch (MalformedException e) {
      LOG.warn("Could not decode the pauses of member '{}': {}", member.id(), e.getMessage());
      return;
    }
    List<Notice> before = read.put(member.id(), notices);
    for (Notice notice : notices) {
      long remainingMs = Math.min(notice.lengthMs(), notice.untilEpochMs() - clock.millis());
      if (remainingMs <= 0 || (before != null && before.contains(notice))) continue;
      var running = new Running(notice, monotonicMs.getAsLong() + remainingMs);
      extend(heard, running);
      if (isBroker && member.address() == null) extend(published, running);
    }
    publish();
  }

  /// Removes the pauses that have ended. To be called now and then.
  synchronized void tick() {
    long nowMs = monotonicMs.getAsLong();
    heard.values().removeIf(running -> running.untilMs() <= nowMs);
    if (published.values().removeIf(running -> running.untilMs() <= nowMs)) publish();
  }

  private static void extend(Map<Long, Running> pauses, Running running) {
    pauses.merge(
        running.notice().credential(),
        running,
        (old, next) ->
            old.notice().equals(next.notice()) || old.untilMs() >= next.untilMs() ? old : next);
  }

  private void publish() {
    List<Running> longest =
        published.values().stream()
            .sorted(Comparator.comparingLong(Running::untilMs).reversed())
            .limit(MOST_PUBLISHED)
            .toList();
    published.values().retainAll(longest);
    extension.publishPauses(longest.stream().map(Running::notice).toList());
  }
}
