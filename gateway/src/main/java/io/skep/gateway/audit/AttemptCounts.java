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

/// The refused attempts of one period. Equal ones are counted together, and so are those beyond the
/// limits: however many there are, they take a bounded memory and make a bounded number of entries.
///
/// Not safe for use by several threads.
final class AttemptCounts {
  /// So many different attempts of one actor are told apart. Of further ones the subject is kept.
  static final int MOST_OF_ACTOR = 10;

  /// Beyond so many different attempts, further ones keep their subject and lose their actor.
  static final int MOST = 500;

  static final String OTHERS = "further attempts";

  private static final class Count {
    int untaken;
    boolean wasTaken;
  }

  /// By the attempt as if it were made once.
  private final Map<Attempt, Count> counts = new LinkedHashMap<>();

  private final Map<Actor, Integer> byActor = new HashMap<>();

  /// Counts an attempt.
  ///
  /// @return whether [#takeNew] has one more for it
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

  /// Those that have not been taken in this period.
  List<Attempt> takeNew() {
    return take(false);
  }

  /// All that was counted since it was last taken. A new period begins.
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
