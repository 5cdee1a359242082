package io.skep.adapter.raft.membership;

import io.skep.adapter.raft.membership.Frame.MalformedException;
import io.skep.adapter.raft.membership.Frame.Reader;
import io.skep.adapter.raft.membership.Frame.Writer;
import io.skep.adapter.raft.membership.SharedPauses.Notice;
import io.skep.domain.cluster.reach.LinkReport;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Composes the extension of this member's gossip record: its guards, its [LinkReport], any
/// [SharedPauses], and a broker's run ID. Earlier releases ignore what follows the parts that they
/// know. Thread-safe.
public final class Extension {
  private final Consumer<byte[]> publisher;
  private final long runId;
  private byte[] guards = new byte[0];
  private LinkReport links = LinkReport.NONE;
  private List<Notice> pauses = List.of();

  /// Publishes nothing before it has the guards.
  ///
  /// @param publisher must not block
  public Extension(Consumer<byte[]> publisher) {
    this(publisher, 0);
  }

  /// Creates a broker's extension.
  ///
  /// @param runId see [io.skep.port.out.Membership#runId]
  public Extension(Consumer<byte[]> publisher, long runId) {
    this.publisher = publisher;
    this.runId = runId;
  }

  /// Publishes changed guards, as [RequirementCodec] has encoded them.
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

  /// Publishes the pauses if they have changed.
  synchronized void publishPauses(List<Notice> notices) {
    if (notices.equals(pauses)) return;
    pauses = notices;
    if (guards.length > 0) publish();
  }

  private void publish() {
    var report = new Writer();
    for (List<Integer> nodeIds : List.of(links.reached(), links.unreachable())) {
      report.i32(nodeIds.size());
      nodeIds.forEach(report::i32);
    }
    var out = new Writer().raw(guards).block(report.bytes());
    if (!pauses.isEmpty() || runId != 0) {
      var list = new Writer().i32(pauses.size());
      for (Notice each : pauses)
        list.i64(each.credential()).i64(each.untilEpochMs()).i64(each.lengthMs()).text(each.code());
      out.block(list.bytes());
    }
    if (runId != 0) out.i64(runId);
    publisher.accept(out.bytes());
  }

  /// Reads the pauses from another member's extension, which is not empty.
  static List<Notice> pauses(byte[] extension) throws MalformedException {
    var in = new Reader(extension);
    RequirementCodec.report(in);
    if (!in.isAtEnd()) in.part("a report of links");
    if (in.isAtEnd()) return List.of();
    Reader list = in.part("a list of pauses");
    var notices = new ArrayList<Notice>();
    for (int left = list.count(26, "pauses"); left > 0; left--)
      notices.add(
          new Notice(
              list.i64("a credential"),
              list.i64("an end"),
              list.i64("a length"),
              list.text("a code")));
    return List.copyOf(notices);
  }

  /// Reads the run ID from another member's extension, which is not empty.
  ///
  /// @return 0 for a gateway, or if the member's release has none
  static long runId(byte[] extension) throws MalformedException {
    var in = new Reader(extension);
    RequirementCodec.report(in);
    if (!in.isAtEnd()) in.part("a report of links");
    if (!in.isAtEnd()) in.part("a list of pauses");
    return in.isAtEnd() ? 0 : in.i64("a run ID");
  }

  /// Reads the report from another member's extension, which is not empty.
  ///
  /// @return [LinkReport#NONE] if the member's release has none
  static LinkReport links(byte[] extension) throws MalformedException {
    var in = new Reader(extension);
    RequirementCodec.report(in);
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
