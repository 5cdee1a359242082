package io.skep.adapter.raft.membership;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.raft.membership.Frame.MalformedException;
import io.skep.adapter.raft.membership.Frame.Reader;
import io.skep.adapter.raft.membership.Frame.Writer;
import io.skep.domain.requirement.NodeRequirements;
import io.skep.domain.requirement.Requirement;
import io.skep.domain.requirement.RequirementReport;
import io.skep.domain.requirement.StoredPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// Encodes guards for gossip and for the data directory. A newer release may append fields and add
/// kinds of guards, which this one skips. In gossip, the [Extension] continues after a report.
final class RequirementCodec {
  private RequirementCodec() {}

  static byte[] encode(RequirementReport report) {
    var out = new Writer().block(encode(report.guards()));
    out.u8(report.isAccepted() ? 1 : 0).u8(report.isEnforced() ? 1 : 0);
    return write(out, report.required()).bytes();
  }

  static RequirementReport report(byte[] bytes) throws MalformedException {
    return report(new Reader(bytes));
  }

  static RequirementReport report(Reader in) throws MalformedException {
    return new RequirementReport(
        node(in), in.u8("the acceptance") == 1, in.u8("the enforcement") == 1, guards(in));
  }

  static byte[] encode(StoredPolicy policy) {
    var out = write(new Writer().u8(policy.isEnforced() ? 1 : 0), policy.required());
    out.i32(policy.nodes().size());
    new TreeMap<>(policy.nodes()).forEach((id, node) -> out.text(id).block(encode(node)));
    return out.bytes();
  }

  static StoredPolicy policy(byte[] bytes) throws MalformedException {
    var in = new Reader(bytes);
    boolean isEnforced = in.u8("the enforcement") == 1;
    List<Requirement> required = guards(in);
    var nodes = new TreeMap<String, NodeRequirements>();
    for (int left = in.count(6, "nodes"); left > 0; left--)
      nodes.put(in.text("a node ID"), node(in));
    return new StoredPolicy(isEnforced, required, nodes);
  }

  private static byte[] encode(NodeRequirements node) {
    var out = write(new Writer(), node.active());
    write(out, node.exempt().stream().map(Requirement::of).toList());
    return out.u8(node.servesClients() ? 1 : 0).bytes();
  }

  private static NodeRequirements node(Reader outer) throws MalformedException {
    Reader in = outer.part("the guards of a node");
    return new NodeRequirements(
        guards(in),
        guards(in).stream().map(Requirement::kind).toList(),
        in.u8("the gateway flag") == 1);
  }

  private static Writer write(Writer out, List<Requirement> guards) {
    out.i32(guards.size());
    // A pattern can be longer than a text.
    for (Requirement guard : guards)
      out.text(guard.kind().id()).block(guard.pattern().getBytes(UTF_8));
    return out;
  }

  private static List<Requirement> guards(Reader in) throws MalformedException {
    var guards = new ArrayList<Requirement>();
    for (int left = in.count(6, "guards"); left > 0; left--) {
      Requirement.Kind kind = Requirement.Kind.of(in.text("a kind of guard"));
      String pattern = new String(in.block("a pattern"), UTF_8);
      if (kind != null) guards.add(new Requirement(kind, pattern));
    }
    return guards;
  }
}
