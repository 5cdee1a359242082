package io.skep.domain.cluster.gossip;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class MemberExtensionTest {
  private final Member stripped =
      new Member("broker/0", null, 7, MemberStatus.ALIVE, new byte[] {1});
  private final Member whole =
      new Member("broker/0", null, 7, MemberStatus.ALIVE, new byte[] {1}, new byte[] {2});

  @Test
  void shouldRecoverAnExtensionThatAnOlderMemberHasDropped() {
    // given
    var table = new MemberTable();
    table.merge(stripped, 0);

    // when
    boolean isNews = table.merge(whole, 0);

    // then
    assertTrue(isNews);
    assertFalse(table.merge(stripped, 0));
    assertFalse(table.merge(whole, 0));
    assertArrayEquals(whole.extension(), table.get("broker/0").extension());
    assertFalse(stripped.conflictsWith(whole));
  }
}
