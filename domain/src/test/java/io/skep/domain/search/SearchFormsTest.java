package io.skep.domain.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SearchFormsTest {
  private static final int ROOM = 1_000_000;

  private static Entity entity(SplittableRandom random) {
    return List.of(Entity.values()).get(random.nextInt(Entity.values().length));
  }

  private static final ArchiveShare SHARE =
      new ArchiveShare(3, Long.MIN_VALUE, 5, Long.MAX_VALUE, List.of(7L, 8L), List.of(9L));

  @Test
  @Tag("slow")
  void shouldReadQueriesAsTheyWereWritten() {
    Seeds.of(
        1_000,
        random -> {
          // given
          var madeUp = new MadeUpSearches(random);
          Entity entity = entity(random);
          Search search = madeUp.search(entity);
          var cursor = Cursor.of(madeUp.item(entity, random.nextLong()), search.orders());
          var next =
              new Search(
                  entity, search.condition(), search.orders(), new Page(1, 2, null, cursor), true);
          var tally =
              new Tally(entity, search.condition(), entity.fields().subList(0, 2), entity.key());

          Bins bins =
              random.nextBoolean()
                  ? new Bins.OfDate(
                      entity.key(), random.nextLong(), random.nextLong(1, Long.MAX_VALUE))
                  : new Bins.OfDuration(entity.key(), entity.fields().getLast());
          var histogram = Tally.histogram(entity, search.condition(), tally.by(), bins);

          // then
          for (Query query : List.of(search, next, tally, histogram)) {
            assertEquals(query, QueryForm.read(QueryForm.write(query)));
            var run = new QueryMessage.Run(query, random.nextLong(), random.nextInt(60_000));
            assertEquals(run, QueryForm.readMessage(QueryForm.write(run)));
            assertEquals(query, QueryForm.read(QueryForm.write(run)), "as former versions read it");
            var local = new QueryMessage.Run(query, run.id(), run.timeoutMs(), Reach.LOCAL);
            byte[] bytes = QueryForm.write(local);
            assertEquals(local, QueryForm.readMessage(bytes));
            assertEquals(
                run,
                QueryForm.readMessage(Arrays.copyOf(bytes, bytes.length - 1)),
                "what former versions read of it");
            var archive = new Reach.Archive(List.of(SHARE), random.nextBoolean());
            var archived = new QueryMessage.Run(query, run.id(), run.timeoutMs(), archive);
            assertEquals(archived, QueryForm.readMessage(QueryForm.write(archived)));
            var cancel = new QueryMessage.Cancel(run.id());
            assertEquals(cancel, QueryForm.readMessage(QueryForm.write(cancel)));
          }
        });
  }

  @Test
  void shouldReadHitsAsTheyWereWritten() {
    Seeds.of(
        300,
        random -> {
          // given
          var madeUp = new MadeUpSearches(random);
          Search search = madeUp.search(entity(random));
          var hits = new Hits(items(madeUp, search.entity(), random.nextInt(5)), 70, true, false);

          // then
          byte[] written = ResultForm.write(search, hits, ROOM);
          assertEquals(hits, ResultForm.readHits(search.entity(), written));
        });
  }

  private static List<Hit> items(MadeUpSearches madeUp, Entity entity, int count) {
    var items = new ArrayList<Hit>();
    for (int i = 0; i < count; i++) items.add(madeUp.item(entity, i));
    return items;
  }

  @Test
  void shouldLeaveOutWhatIsFarthestFromTheCursorIfThereIsNoRoom() {
    // given
    var madeUp = new MadeUpSearches(new SplittableRandom(1));
    List<Hit> items = items(madeUp, Entity.JOB, 5);
    Search forth = Search.one(Entity.JOB, 0L);
    var place = new Page(5, 0, null, new Cursor(List.of(), 9));
    var back = new Search(Entity.JOB, Condition.ALWAYS, List.of(), place, false);

    // when
    Hits first =
        ResultForm.readHits(
            Entity.JOB, ResultForm.write(forth, new Hits(items, 5, false, false), 1));
    Hits last =
        ResultForm.readHits(
            Entity.JOB, ResultForm.write(back, new Hits(items, 5, false, false), 1));

    // then
    assertEquals(items.subList(0, 1), first.hits());
    assertEquals(items.subList(4, 5), last.hits());
    assertTrue(first.isCut() && last.isCut());
  }

  @Test
  void shouldReadGroupsAsTheyWereWritten() {
    // given
    var none = new ArrayList<Object>();
    none.add(null);
    var groups = List.of(new Tally.Group(List.of("a", 1L), 3), new Tally.Group(none, 4));

    // then
    assertEquals(groups, ResultForm.readGroups(ResultForm.write(groups)));
  }

  @Test
  void shouldRefuseBytesThatAreNoQuery() {
    // given
    byte[] query = QueryForm.write(Search.one(Entity.JOB, 1L));

    // then
    Seeds.of(
        2_000,
        random -> {
          byte[] bytes = query.clone();
          bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
          try {
            QueryForm.readMessage(bytes);
          } catch (CorruptStateException e) {
            // As it should be.
          }
        });
    assertThrows(CorruptStateException.class, () -> QueryForm.read(new byte[] {7}));
  }

  @Test
  void shouldReadCursorsOfTheSameOrderOnly() {
    // given
    Order byType = new Order(Entity.JOB.field("type"), false);
    Order byRetries = new Order(Entity.JOB.field("retries"), false);
    var cursor = new Cursor(List.of("pay"), 1L << 51);

    // when
    String text = CursorText.write(cursor);

    // then
    assertEquals(cursor, CursorText.read(text, List.of(byType)));
    assertThrows(IllegalArgumentException.class, () -> CursorText.read(text, List.of(byRetries)));
    assertThrows(IllegalArgumentException.class, () -> CursorText.read(text, List.of()));
  }

  @Test
  void shouldRefuseTextThatIsNoCursor() {
    // given
    byte[] cursor = Base64.getDecoder().decode(CursorText.write(new Cursor(List.of(), 3)));

    // then
    for (String text : List.of("", "?", "WzFd", "AQ==", "AQIDBAUG", "null"))
      assertThrows(IllegalArgumentException.class, () -> CursorText.read(text, List.of()), text);
    Seeds.of(
        1_000,
        random -> {
          byte[] bytes = cursor.clone();
          bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
          try {
            CursorText.read(Base64.getEncoder().encodeToString(bytes), List.of());
          } catch (IllegalArgumentException e) {
            // The only exception that a malformed cursor may cause.
          }
        });
  }
}
