package io.skep.domain.engine;

import static io.skep.domain.directory.IdentityType.GROUP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.access.OwnerType;
import io.skep.domain.directory.Directory;
import io.skep.domain.directory.DirectoryContent;
import io.skep.domain.directory.DirectoryUpdate;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.Member;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.engine.admin.directory.DirectoryCommand.DeleteIdentity;
import io.skep.domain.engine.admin.directory.DirectoryCommand.InitializeDirectory;
import io.skep.domain.engine.admin.directory.DirectoryCommand.PageDirectory;
import io.skep.domain.engine.admin.directory.DirectoryCommand.RemoveMember;
import io.skep.domain.engine.admin.directory.DirectoryFeed;
import io.skep.domain.engine.admin.directory.DirectoryTable;
import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.engine.admin.erasure.StateSearch;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What a change costs in a directory that an earlier release has stored and that was converted.
@Tag("slow")
class DirectoryCostTest {
  private static final int USERS = 10_000;

  private final FakeResources reader = new FakeResources();
  private final CheckpointMemory checkpoints = new CheckpointMemory();
  private final DirectoryFeed feed = new DirectoryFeed();
  private final Directory original;
  private Engine engine = new Engine(1, 1, reader, false);

  DirectoryCostTest() {
    var identities = new ArrayList<Identity>(List.of(new Identity.Group(0, "all", "all", "")));
    for (int i = 0; i < USERS; i++)
      identities.add(new Identity.User(0, "u" + i, "", i % 1_000 == 0 ? "ada@x.org" : "", "hash"));
    List<Member> members = IntStream.range(0, USERS).mapToObj(DirectoryCostTest::member).toList();
    var command = new InitializeDirectory(new DirectoryContent(identities, members, List.of()));
    engine.process(command, Replayed.UNPAGED_DIRECTORY.replacedInLogic() - 1, 1, 1, 1);
    original = table().current();
    restart();
    assertTrue(table().awaitsPaging());
    engine.process(new PageDirectory(), 2, 1, 2);
    restart();
  }

  private static Member member(int user) {
    return new Member(GROUP, "all", OwnerType.USER, "u" + user);
  }

  private DirectoryTable table() {
    return engine.state().directory();
  }

  private void restart() {
    checkpoints.begin(engine);
    checkpoints.finish();
    engine = checkpoints.restore(new Engine(1, 1, reader, false), reader);
  }

  /// The bytes that a gateway gets for a command.
  private int sentFor(Command command) {
    Directory before = table().current();
    List<Event> events = engine.process(command, 3, 1, 3).events();
    Directory after = table().current();
    feed.add(before, after, events);
    DirectoryUpdate update = feed.update(after, before.version(), null);
    assertTrue(update.isComplete());
    assertEquals(after.content(), update.applyTo(before, before).content());
    return RecordForm.of(DirectoryUpdate.class).toBytes(update).length;
  }

  @Test
  void shouldStoreOnePageAndSendOneEntryForAChange() {
    // given
    assertFalse(table().awaitsPaging());
    assertEquals(original.version(), table().version());
    assertEquals(original.content(), table().current().content());

    // when
    int sent = sentFor(new RemoveMember(member(77)));
    EngineCheckpoint checkpoint = engine.checkpoint();
    var stored = new ArrayList<Integer>();
    while (checkpoint.give((_, _, length, _) -> stored.add(length))) {}

    // then
    assertTrue(sent < 60, sent + " bytes");
    assertEquals(1, stored.size());
    assertTrue(stored.getFirst() < 2_000, stored::toString);
  }

  @Test
  void shouldSendOneEntryForTheDeletionOfALargeGroup() {
    int sent = sentFor(new DeleteIdentity(GROUP, "all"));
    restart();

    assertTrue(sent < 60, sent + " bytes");
    assertEquals(USERS, table().current().size());
  }

  @Test
  void shouldLetAnErasureSearchAllIdentitiesPageByPage() {
    var values = new SearchedValues(List.of("ada@x.org"));
    int found = 0;
    int pages = 0;

    for (var from = StateSearch.Cursor.START; from != null; pages++) {
      StateSearch.Page page = StateSearch.page(engine.state(), values, List.of(), from);
      found += page.found().size();
      from = page.next();
    }

    assertEquals(USERS / 1_000, found);
    assertTrue(pages > 1);
  }
}
