package io.skep.adapter.raft.membership;

import io.skep.adapter.raft.membership.Frame.MalformedException;
import io.skep.adapter.raft.membership.Frame.Reader;
import io.skep.adapter.raft.membership.Frame.Writer;
import io.skep.domain.cluster.reach.LinkReport;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Composes the extension of this member's gossip record: its guards, and then its [LinkReport].
/// Earlier releases read the guards and ignore the rest. Thread-safe.
public final class Extension {
  private final Consumer<byte[]> publisher;
  private byte[] guards = new byte[0];
  private LinkReport links = LinkReport.NONE;

  /// Publishes nothing before it has the guards.
  ///
  /// @param publisher must not block
  public Extension(Consumer<byte[]> publisher) {
    this.publisher = publisher;
  }

  /// Publishes changed guards, as [GuardCodec] has encoded them.
  public synchronized void publishGuards(byte[] encoded) {
    guards = encoded;
    publish();
  }

  /// Publishes a report if it has changed.
  synchronized void publishLinks(LinkReport report) {
    if (report.equals(links)) return;
    links = report;
    if (guards.length > 0) publish();
  }

  private void publish() {
    var report = new Writer();
    for (List<Integer> nodeIds : List.of(links.reached(), links.unreachable())) {
      report.i32(nodeIds.size());
      nodeIds.forEach(report::i32);
    }
    publisher.accept(new Writer().raw(guards).block(report.bytes()).bytes());
  }

  /// Reads the report from another member's extension, which is not empty.
  ///
  /// @return [LinkReport#NONE] if the member's release has none
  static LinkReport links(byte[] extension) throws MalformedException {
    var in = new Reader(extension);
    GuardCodec.report(in);
    if (in.isAtEnd()) return LinkReport.NONE;
    Reader report = in.part("a report of links");
    return new LinkReport(nodeIds(report), nodeIds(report));
  }

  private static List<Integer> nodeIds(Reader in) throws MalformedException {
    var nodeIds = new ArrayList<Integer>();
    for (int left = in.count(4, "node IDs"); left > 0; left--) nodeIds.add(in.i32("a node ID"));
    return List.copyOf(nodeIds);
  }
}
