package io.skep.domain.engine.admin.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.access.OwnerType;
import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.directory.EntrySize;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.Identity.Group;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.admin.directory.DirectoryCommand.AddMember;
import io.skep.domain.engine.admin.directory.DirectoryCommand.CreateIdentity;
import io.skep.domain.engine.admin.directory.DirectoryCommand.InitializeDirectory;
import io.skep.domain.engine.admin.directory.DirectoryCommand.UpdateIdentity;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DirectoryLimitsTest {
  private final EngineFixture partition = new EngineFixture();

  private Answer ask(Command command) {
    return partition.process(command).answer();
  }

  private static Member client(int number) {
    return new Member(IdentityType.ROLE, "rpa", OwnerType.CLIENT, "c" + number);
  }

  private static Identity group(int number, int descriptionLength) {
    return new Group(0, "%04d".formatted(number), "G", "x".repeat(descriptionLength));
  }

  private void assertTooMuch(String words, Command command) {
    Rejection rejection = assertInstanceOf(Rejection.class, ask(command));
    assertEquals(Rejection.Reason.EXCEEDED_BATCH_RECORD_SIZE, rejection.reason());
    assertTrue(rejection.message().contains(words), rejection::message);
  }

  @Test
  @Tag("slow")
  void shouldTakeNoMoreEntriesThanOlderBrokersUntilTheyAreUpgraded() {
    // given
    partition.follow(Replayed.UNPAGED_DIRECTORY.replacedInLogic() - 1);
    List<Member> all =
        IntStream.range(0, DirectoryLimits.MAX_UNPAGED_ENTRIES)
            .mapToObj(DirectoryLimitsTest::client)
            .toList();
    assertInstanceOf(
        Answer.Done.class,
        ask(new InitializeDirectory(new DirectoryContent(List.of(), all, List.of()))));

    // then
    assertTooMuch("at most 40000", new AddMember(client(-1), false));
    partition.follow(Replayed.UNPAGED_DIRECTORY.replacedInLogic());
    partition.limitTo(200);
    assertInstanceOf(Answer.Done.class, ask(new AddMember(client(-1), false)));
  }

  @Test
  @Tag("slow")
  void shouldStaySmallEnoughToBeSentWhileSomeBrokersAreOlder() {
    // given
    partition.follow(Replayed.UNPAGED_DIRECTORY.replacedInLogic() - 1);
    int count = DirectoryLimits.MAX_UNPAGED_BYTES / Entries.bytes(group(0, 2_000));
    List<Identity> all =
        IntStream.range(0, count).mapToObj(number -> group(number, 2_000)).toList();
    assertInstanceOf(
        Answer.Done.class,
        ask(new InitializeDirectory(new DirectoryContent(all, List.of(), List.of()))));

    // then
    assertTooMuch("at most 3145728 bytes", new CreateIdentity(group(count, 2_000)));
    int sent =
        RecordForm.of(DirectoryContent.class)
            .toBytes(partition.state().directory().current().content())
            .length;
    assertTrue(sent <= DirectoryLimits.MAX_UNPAGED_BYTES, () -> sent + " bytes");
    assertInstanceOf(Answer.Done.class, ask(new UpdateIdentity(group(0, 0))));
    assertInstanceOf(Answer.Done.class, ask(new CreateIdentity(group(count, 1_000))));
  }

  @Test
  @Tag("slow")
  void shouldTakeAShareOfTheLeadersHeapAndAlwaysWhatShrinks() {
    // given
    partition.limitTo(120);
    String wide = "\u20ac".repeat(2_000);
    int count = (4 << 20) / EntrySize.of(new Group(0, "1000", "G", wide));
    List<Identity> all =
        IntStream.rangeClosed(0, count)
            .<Identity>mapToObj(number -> new Group(0, "%04d".formatted(number), "G", wide))
            .toList();
    var command = new InitializeDirectory(new DirectoryContent(all, List.of(), List.of()));

    // then
    assertTooMuch("at most 4 MB of heap", command);
    partition.limitTo(125);
    assertInstanceOf(Answer.Done.class, ask(command));
    partition.limitTo(120);
    assertTooMuch("increase SKEP_MEMORY", new AddMember(client(1), false));
    assertInstanceOf(Answer.Done.class, ask(new UpdateIdentity(group(0, 1_999))));
  }

  @Test
  void shouldTakeWhatIsWithinTheFormerLimitsOnAnyHeap() {
    partition.limitTo(50);

    assertInstanceOf(Answer.Done.class, ask(new CreateIdentity(group(0, 2_000))));
  }
}
