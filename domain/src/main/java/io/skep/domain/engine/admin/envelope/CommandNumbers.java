package io.skep.domain.engine.admin.envelope;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Command;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;

/// Deduplicates the [NumberedCommand]s that gateways retry, with one bit for each recent number of
/// each gateway. A number is used up whatever the result of its command, so it is recorded outside
/// the turn and is never rolled back.
public final class CommandNumbers {
  /// At least this many numbers below a gateway's highest one are tracked. Older ones are refused.
  public static final int WINDOW = 1 << 15;

  /// A gateway does not repeat a command that it first sent longer ago than this.
  public static final long RETRY_MS = 5 * 60_000;

  /// A gateway is forgotten only after it has been idle for this long, far beyond [#RETRY_MS].
  static final long IDLE_MS = 60 * 60_000;

  /// This many gateways are remembered however idle they seem, because the clock may have jumped.
  static final int KEPT_GATEWAYS = 16;

  private final List<Gateway> gateways = new ArrayList<>();

  private static final class Gateway {
    final long id;
    long lastCommandMs;

    /// The number that bit 0 stands for.
    long first;

    BitSet used = new BitSet();

    Gateway(long id) {
      this.id = id;
    }

    boolean use(long number) {
      if (number < first) return false;
      if (number - first >= 2 * WINDOW) startAt(number - WINDOW);
      int bit = (int) (number - first);
      if (used.get(bit)) return false;
      used.set(bit);
      return true;
    }

    private void startAt(long number) {
      long dropped = number - first;
      used = dropped >= used.length() ? new BitSet() : used.get((int) dropped, used.length());
      first = number;
    }
  }

  /// Marks the number of a command as used, if it has one.
  ///
  /// @param nowMs the partition's time, epoch milliseconds
  /// @return `false` if the number was used before, or is older than the tracked window
  public boolean use(Command command, long nowMs) {
    if (!(command instanceof NumberedCommand numbered)) return true;
    Gateway gateway = findOrAdd(numbered.gateway(), nowMs);
    gateway.lastCommandMs = nowMs;
    return gateway.use(numbered.number());
  }

  private Gateway findOrAdd(long id, long nowMs) {
    for (int i = 0; i < gateways.size(); i++) if (gateways.get(i).id == id) return gateways.get(i);
    gateways.sort(Comparator.comparingLong(gateway -> gateway.lastCommandMs));
    while (gateways.size() >= KEPT_GATEWAYS && nowMs - gateways.getFirst().lastCommandMs > IDLE_MS)
      gateways.removeFirst();
    gateways.add(new Gateway(id));
    return gateways.getLast();
  }

  /// Whether no gateway has sent a numbered command.
  public boolean isEmpty() {
    return gateways.isEmpty();
  }

  /// Writes the section of the snapshot head.
  public void write(StateWriter out) {
    out.writeInt(gateways.size());
    for (Gateway gateway : gateways) {
      out.writeLong(gateway.id).writeLong(gateway.lastCommandMs).writeLong(gateway.first);
      out.writeBytes(gateway.used.toByteArray());
    }
  }

  /// Reads what [#write] has written into an empty table.
  public void read(StateReader in) {
    for (int i = in.readCount(); i > 0; i--) {
      var gateway = new Gateway(in.readLong());
      gateway.lastCommandMs = in.readLong();
      gateway.first = in.readLong();
      gateway.used = BitSet.valueOf(in.readBytes());
      gateways.add(gateway);
    }
  }
}
