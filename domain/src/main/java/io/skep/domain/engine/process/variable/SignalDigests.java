package io.skep.domain.engine.process.variable;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The checksums of the last large values that signals have carried. They identify such a value
/// when a receiver stores it, which can be many turns later. A wrong match only stores another
/// value in the same way.
///
/// @param digests the newest last, as an immutable list
@NullMarked
public record SignalDigests(List<Long> digests) {
  static final SignalDigests NONE = new SignalDigests(List.of());

  private static final int MAX_DIGESTS = 64;

  public boolean isEmpty() {
    return digests.isEmpty();
  }

  boolean has(long digest) {
    return digests.contains(digest);
  }

  SignalDigests and(long digest) {
    var all = new ArrayList<>(digests);
    all.removeIf(known -> known == digest);
    if (all.size() == MAX_DIGESTS) all.removeFirst();
    all.add(digest);
    return new SignalDigests(List.copyOf(all));
  }

  public void write(StateWriter out) {
    out.writeInt(digests.size());
    digests.forEach(out::writeLong);
  }

  public static SignalDigests read(StateReader in) {
    var digests = new ArrayList<Long>();
    for (int left = in.readCount(); left > 0; left--) digests.add(in.readLong());
    return new SignalDigests(List.copyOf(digests));
  }
}
