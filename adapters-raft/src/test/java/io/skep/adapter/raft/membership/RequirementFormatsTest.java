package io.skep.adapter.raft.membership;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.cluster.gossip.Envelope;
import io.skep.domain.cluster.gossip.GossipMessage;
import io.skep.domain.cluster.gossip.Member;
import io.skep.domain.cluster.gossip.MemberStatus;
import io.skep.domain.cluster.reach.LinkReport;
import io.skep.domain.requirement.NodeRequirements;
import io.skep.domain.requirement.Requirement;
import io.skep.domain.requirement.RequirementReport;
import io.skep.domain.requirement.StoredPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RequirementFormatsTest {
  private static final List<Requirement> GUARDS =
      List.of(Requirement.of(Requirement.Kind.AUTHENTICATION), Requirement.mask("ü".repeat(2_000)));
  private static final NodeRequirements NODE =
      new NodeRequirements(GUARDS, List.of(Requirement.Kind.OVERWRITE), false);
  private static final StoredPolicy POLICY =
      new StoredPolicy(false, GUARDS, Map.of("broker/0", NODE));

  @TempDir Path directory;
  @TempDir Path partitions;

  @Test
  void shouldSendAReportWithoutChangingTheProfile() throws Exception {
    // given
    var report = new RequirementReport(NODE, true, false, GUARDS);
    byte[] profile = ProfileCodec.gateway("1");
    var member =
        new Member("g", null, 1, MemberStatus.ALIVE, profile, RequirementCodec.encode(report));

    // when
    byte[] frame =
        GossipCodec.encode(new Envelope("c", "g", null, List.of(member), new GossipMessage.News()));

    // then
    Member decoded = GossipCodec.decode(frame).news().getFirst();
    assertArrayEquals(profile, decoded.profile());
    assertEquals(report, RequirementCodec.report(decoded.extension()));
  }

  @Test
  void shouldAppendLinksSoThatEarlierReleasesReadTheGuards() throws Exception {
    // given
    var report = new RequirementReport(NODE, true, false, GUARDS);
    var links = new LinkReport(List.of(0, 1_000_002), List.of(1));
    var published = new ArrayList<byte[]>();
    var extension = new Extension(published::add);

    // when
    extension.publishLinks(links);
    extension.publishGuards(RequirementCodec.encode(report));
    extension.publishLinks(links);

    // then
    assertEquals(1, published.size());
    assertEquals(report, RequirementCodec.report(published.getFirst()));
    assertEquals(links, Extension.links(published.getFirst()));
    assertEquals(LinkReport.NONE, Extension.links(RequirementCodec.encode(report)));
  }

  @Test
  void shouldAppendTheRunIdSoThatEarlierReleasesReadTheLinks() throws Exception {
    // given
    byte[] guards = RequirementCodec.encode(new RequirementReport(NODE, true, false, GUARDS));
    var published = new ArrayList<byte[]>();

    // when
    new Extension(published::add, -7).publishGuards(guards);
    new Extension(published::add).publishGuards(guards);

    // then
    assertEquals(-7, Extension.runId(published.getFirst()));
    assertEquals(LinkReport.NONE, Extension.links(published.getFirst()));
    assertEquals(0, Extension.runId(published.getLast()));
    assertEquals(0, Extension.runId(guards));
  }

  @Test
  void shouldReadTheStoredPolicy() throws Exception {
    // when
    new RequirementFile(directory).save(POLICY);

    // then
    assertEquals(POLICY, new RequirementFile(directory).open(partitions));
  }

  @Test
  void shouldTreatLogsWithoutTheFileAsUpgraded() throws Exception {
    // when
    Files.createDirectory(partitions.resolve("log"));

    // then
    assertEquals(StoredPolicy.UPGRADED, new RequirementFile(directory).open(partitions));
  }

  @Test
  void shouldRememberThatADirectoryWasNew() throws Exception {
    // given
    new RequirementFile(directory).open(partitions);

    // when
    Files.createDirectory(partitions.resolve("log"));

    // then
    assertEquals(StoredPolicy.NEW, new RequirementFile(directory).open(partitions));
  }

  @Test
  void shouldLearnThePolicyAgainIfTheFileIsDamaged() throws Exception {
    // given
    new RequirementFile(directory).save(POLICY);
    byte[] bytes = Files.readAllBytes(directory.resolve("guards"));
    bytes[bytes.length / 2] ^= 1;

    // when
    Files.write(directory.resolve("guards"), bytes);

    // then
    assertEquals(StoredPolicy.NEW, new RequirementFile(directory).open(partitions));
  }
}
