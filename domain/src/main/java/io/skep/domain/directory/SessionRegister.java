package io.skep.domain.directory;

import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/// The keys and sign-outs that all gateways need to validate browser sessions. The sessions
/// themselves are stored in the browsers.
///
/// @param keys the newest first
/// @param signOuts of sessions that would otherwise still be valid
public record SessionRegister(List<SessionKey> keys, List<SignOut> signOuts) {
  public static final SessionRegister EMPTY = new SessionRegister(List.of(), List.of());

  public SessionRegister {
    keys = List.copyOf(keys);
    signOuts = List.copyOf(signOuts);
  }

  /// How many keys and sign-outs there are.
  public int size() {
    return keys.size() + signOuts.size();
  }

  /// The keys and sign-outs that another register does not have.
  public SessionRegister without(SessionRegister other) {
    if (equals(other)) return EMPTY;
    return new SessionRegister(without(keys, other.keys), without(signOuts, other.signOuts));
  }

  private static <T> List<T> without(List<T> all, List<T> others) {
    var excluded = new HashSet<>(others);
    return all.stream().filter(each -> !excluded.contains(each)).toList();
  }

  /// Applies the two differences between this register and a later one.
  SessionRegister changed(SessionRegister removed, SessionRegister added) {
    if (removed.size() + added.size() == 0) return this;
    SessionRegister kept = without(removed);
    return new SessionRegister(
        Stream.concat(added.keys.stream(), kept.keys.stream()).toList(),
        Stream.concat(kept.signOuts.stream(), added.signOuts.stream()).toList());
  }

  /// A key that seals sessions. It allows impersonating any user, so it is never shown.
  ///
  /// @param secret random, from a gateway
  /// @param createdAtMs epoch milliseconds, by the machine's clock
  public record SessionKey(String id, String secret, long createdAtMs) {
    @Override
    public String toString() {
      return "SessionKey " + id;
    }
  }

  /// A session that was signed out before it expired.
  ///
  /// @param untilMs when the session expires, epoch milliseconds
  public record SignOut(String sessionId, long untilMs) {}
}
