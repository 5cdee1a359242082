package io.skep.gateway.audit;

import io.skep.domain.engine.admin.audit.Actor;
import io.skep.domain.engine.admin.audit.Attempt;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Verb;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Counts the refused attempts of one period for the audit log. Equal attempts share a counter, and
/// so do attempts beyond the limits, which bounds both the memory and the number of entries.
///
/// Not thread-safe.
final class AttemptCounts {
  /// The most distinct attempts per actor. Further attempts are grouped by their subject.
  static final int MOST_OF_ACTOR = 10;

  /// The most distinct attempts in total. Further attempts keep their subject and lose their actor.
  static final int MOST = 500;

  static final String OTHERS = "further attempts";

  private static final class Count {
    int untaken;
    boolean wasTaken;
  }

  /// The key is the attempt with a count of 1.
  private final Map<Attempt, Count> counts = new LinkedHashMap<>();

  private final Map<Actor, Integer> byActor = new HashMap<>();

  /// Counts an attempt.
  ///
  /// @return whether it is the first of its kind in this period, so that [#takeNew] returns it
  boolean add(Attempt attempt) {
    Attempt kind = kindOf(attempt);
    Count count = counts.get(kind);
    boolean isNew = count == null;
    if (count == null) {
      count = new Count();
      counts.put(kind, count);
      byActor.merge(kind.actor(), 1, Integer::sum);
    }
    count.untaken = (int) Math.min(Integer.MAX_VALUE, (long) count.untaken + attempt.times());
    return isNew;
  }

  private Attempt kindOf(Attempt attempt) {
    var own = new Attempt(attempt.actor(), attempt.act(), attempt.failure(), 1);
    boolean hasRoom = counts.size() < MOST;
    if (counts.containsKey(own)
        || (hasRoom && byActor.getOrDefault(attempt.actor(), 0) < MOST_OF_ACTOR)) return own;
    Act others = Act.on(attempt.act().subject(), Verb.UNKNOWN, 0).described(OTHERS);
    var ofActor = new Attempt(attempt.actor(), others, attempt.failure(), 1);
    return hasRoom || counts.containsKey(ofActor)
        ? ofActor
        : new Attempt(Actor.UNKNOWN, others, attempt.failure(), 1);
  }

  /// Takes the kinds of attempts that have not been taken yet in this period.
  List<Attempt> takeNew() {
    return take(false);
  }

  /// Takes all counts that have not been taken yet, and starts a new period.
  List<Attempt> takeAll() {
    List<Attempt> taken = take(true);
    counts.clear();
    byActor.clear();
    return taken;
  }

  private List<Attempt> take(boolean withRepeated) {
    var taken = new ArrayList<Attempt>();
    counts.forEach(
        (kind, count) -> {
          if (count.untaken == 0 || (count.wasTaken && !withRepeated)) return;
          taken.add(new Attempt(kind.actor(), kind.act(), kind.failure(), count.untaken));
          count.untaken = 0;
          count.wasTaken = true;
        });
    return taken;
  }
}
