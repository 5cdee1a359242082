package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Answer;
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
