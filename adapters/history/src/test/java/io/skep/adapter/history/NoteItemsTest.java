package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.admin.history.EndedNoteCommand;
import io.skep.domain.engine.admin.history.EndedNoteCommand.AddEndedNote;
import io.skep.domain.engine.admin.history.EndedNoteCommand.DeleteEndedNote;
import io.skep.domain.engine.admin.history.EndedNoteCommand.EndedInstance;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.note.NoteCommand.AddInstanceNote;
import io.skep.domain.engine.process.instance.note.NoteCommand.DeleteInstanceNote;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.note.NoteFields;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Notes stay with their instance in rows, blocks and segments, and go with it.
@Timeout(120)
class NoteItemsTest {
  @TempDir private Path directory;
  private SegmentedFixture fixture;

  @BeforeEach
  void open() {
    fixture = new SegmentedFixture(directory, Duration.ofDays(36_500), 1);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private long add(long instance, String text) {
    return ((Answer.Done)
            fixture.engine.process(new AddInstanceNote(instance, text, "ada")).answer())
        .key();
  }

  private long canceled(String reason) {
    long instance = fixture.engine.create("order");
    fixture.engine.process(new CancelProcessInstance(instance, reason));
    fixture.engine.pass(Duration.ofSeconds(1));
    return instance;
  }

  private List<String> notes(Condition condition) {
    return fixture.segmented.all(Entity.NOTE, condition).stream()
        .map(note -> note.get("type") + " " + note.get("text"))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldPackTheNotesThatWereNotDeleted(boolean areWritten) throws Exception {
    // given
    long instance = fixture.engine.create("order");
    add(instance, "Called Ada");
    long mistake = add(instance, "Wrong customer");
    if (areWritten) assertEquals(2, notes(Condition.ALWAYS).size());
    fixture.engine.process(new DeleteInstanceNote(instance, mistake));
    fixture.engine.process(new CancelProcessInstance(instance, "Duplicate"));

    // when
    fixture.closeSegment();
    fixture.settle();

    // then
    assertEquals(0, SegmentedFixture.unpacked(fixture.history().database(1), Entity.NOTE));
    assertEquals(
        List.of("PROCESS_INSTANCE Called Ada", "CANCELLATION Duplicate"),
        notes(NoteFields.TENANT_ID.equalTo("<default>")));
    assertEquals(
        List.of("PROCESS_INSTANCE Called Ada"),
        notes(NoteFields.TEXT.compare(Operator.LIKE, "*Ada*")));
    fixture.assertSameItems(fixture.history());
  }

  /// Where an ended instance can be.
  enum Storage {
    BATCH,
    RUNS,
    BLOCK,
    SEGMENT
  }

  private long change(EndedNoteCommand command) {
    return ((Answer.Done) fixture.engine.process(command).answer()).key();
  }

  private EndedInstance endedIn(Storage storage) {
    long key = canceled("Duplicate");
    switch (storage) {
      case BATCH -> {}
      case RUNS -> assertEquals(1, notes(NoteFields.PROCESS_INSTANCE_KEY.equalTo(key)).size());
      case BLOCK -> fixture.pack();
      case SEGMENT -> {
        fixture.closeSegment();
        fixture.settle();
      }
    }
    return new EndedInstance(key, 1, "<default>", "order");
  }

  @ParameterizedTest
  @EnumSource
  void shouldChangeTheNotesOfAnEndedInstance(Storage storage) throws Exception {
    // given
    EndedInstance instance = endedIn(storage);
    List<String> expected = List.of("CANCELLATION Duplicate", "PROCESS_INSTANCE Refunded");

    // when
    long mistake = change(new AddEndedNote(instance, "Wrong customer", "ada"));
    long kept = change(new AddEndedNote(instance, "Refunded", "ada"));

    // then
    assertEquals(3, notes(NoteFields.TENANT_ID.equalTo("<default>")).size());
    assertEquals(1, notes(NoteFields.TEXT.equalTo("Refunded")).size());
    assertEquals(1, notes(NoteFields.NOTE_KEY.equalTo(kept)).size());

    // when
    change(new DeleteEndedNote(instance, mistake));

    // then
    assertEquals(expected, notes(NoteFields.PROCESS_INSTANCE_KEY.equalTo(instance.key())));
    fixture.assertSameItems(fixture.history());
    fixture.closeSegment();
    fixture.settle();
    fixture.restart();
    assertEquals(expected, notes(Condition.ALWAYS));
    assertEquals(1, notes(NoteFields.NOTE_KEY.equalTo(kept)).size());
    assertEquals(0, SegmentedFixture.unpacked(fixture.history().database(1), Entity.NOTE));
    fixture.assertSameItems(fixture.history());
  }

  @ParameterizedTest
  @EnumSource
  void shouldRemoveALaterNoteWithItsInstanceAndKeepNoneAfterwards(Storage storage) {
    // given
    EndedInstance expiring = endedIn(storage);
    EndedInstance deleted = endedIn(storage);
    change(new AddEndedNote(expiring, "Expires", ""));
    change(new AddEndedNote(deleted, "Is deleted", ""));
    fixture.complete("stays");

    // when
    fixture.inBatch(BatchType.DELETE_PROCESS_INSTANCE, deleted.key());
    change(new AddEndedNote(deleted, "Too late", ""));
    fixture.expire();
    change(new AddEndedNote(expiring, "Too late", ""));

    // then
    assertEquals(List.of(), notes(Condition.ALWAYS));
  }

  @Test
  void shouldRemoveNotesWithADeletedOrExpiredInstance() {
    // given
    canceled("Expires");
    long deleted = canceled("Is deleted");
    fixture.closeSegment();
    fixture.settle();
    canceled("Stays");

    // when, then
    fixture.inBatch(BatchType.DELETE_PROCESS_INSTANCE, deleted);
    assertEquals(List.of("CANCELLATION Expires", "CANCELLATION Stays"), notes(Condition.ALWAYS));
    fixture.expire();
    assertEquals(List.of("CANCELLATION Stays"), notes(Condition.ALWAYS));
  }

  @Test
  void shouldKeepTheCausesOfAnInstanceFreeOfNotes() {
    // given
    long instance = fixture.engine.create("order");

    // when
    fixture.engine.process(new DeleteInstanceNote(instance, add(instance, "Called Ada")));
    fixture.engine.process(new CancelProcessInstance(instance, "Duplicate"));

    // then
    assertEquals(
        List.of("START", "CANCELLATION"),
        fixture.segmented.all(Entity.CAUSE).stream().map(cause -> cause.get("type")).toList());
  }
}
