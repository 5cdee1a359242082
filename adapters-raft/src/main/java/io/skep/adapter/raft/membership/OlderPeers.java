package io.skep.adapter.raft.membership;

import io.skep.adapter.raft.membership.Frame.MalformedException;
import io.skep.domain.cluster.PreviousRelease;
import io.skep.domain.cluster.gossip.Envelope;
import io.skep.domain.cluster.gossip.Member;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps nodes that are older than the [PreviousRelease] out of gossip. Such a node then learns of
/// no broker, and no other node learns of it. Not thread-safe.
@NullMarked
final class OlderPeers {
  private static final Logger LOG = LoggerFactory.getLogger(OlderPeers.class);

  /// A gateway has a new ID after each start.
  private static final int MAX_REMEMBERED = 1_000;

  private final Set<String> refused = new HashSet<>();

  /// A message without the records of older nodes; `null` if its sender is one.
  @Nullable Envelope filter(Envelope envelope) {
    for (Member member : envelope.news()) if (member.id().equals(envelope.from())) judge(member);
    if (refused.contains(envelope.from())) return null;
    List<Member> news = envelope.news().stream().filter(member -> !isOlder(member)).toList();
    return new Envelope(
        envelope.cluster(), envelope.from(), envelope.fromAddress(), news, envelope.message());
  }

  private void judge(Member sender) {
    if (refused.size() == MAX_REMEMBERED) refused.clear();
    if (!isOlder(sender)) refused.remove(sender.id());
    else if (refused.add(sender.id()))
      LOG.error(
          "Refused {}, because only Skep {} or later can join this cluster. Stop it, and upgrade it",
          describe(sender),
          PreviousRelease.NAME);
  }

  static boolean isOlder(Member member) {
    return PreviousRelease.isNewerThan(versionOf(member));
  }

  /// Such as `'broker/1' with Skep 0.5.0`.
  static String describe(Member member) {
    return "'%s' with Skep %s".formatted(member.id(), versionOf(member));
  }

  private static String versionOf(Member member) {
    try {
      return ProfileCodec.version(member.profile());
    } catch (MalformedException _) {
      // The membership reports it.
      return "";
    }
  }
}
