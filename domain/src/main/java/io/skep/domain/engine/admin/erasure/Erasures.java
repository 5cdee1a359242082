package io.skep.domain.engine.admin.erasure;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.document.DocumentEvent.DocumentRemoved;
import io.skep.domain.engine.admin.document.DocumentEvent.DocumentStored;
import io.skep.domain.engine.admin.erasure.ErasureCommand.EraseDocuments;
import io.skep.domain.engine.admin.erasure.ErasureCommand.PadLog;
import io.skep.domain.engine.admin.erasure.ErasureCommand.ScrubFiles;
import io.skep.domain.engine.admin.history.HistoryEvent;
import io.skep.domain.engine.admin.idempotency.IdempotencyKeys;
import io.skep.domain.engine.process.message.Message;
import io.skep.domain.engine.process.message.MessageEvent.MessageExpired;
import java.util.List;

/// Handles the commands that erase personal data from a partition: they remove documents, messages
/// and stored responses, and request that older files are scrubbed.
public final class Erasures {
  private Erasures() {}

  public static void process(ErasureCommand command, Turn turn) {
    switch (command) {
      case EraseDocuments erase -> eraseDocuments(erase, turn);
      case ErasureCommand.EraseItems erase -> eraseItems(erase, turn);
      case ErasureCommand.EraseResponses(List<Long> ids) -> {
        for (long id : ids) IdempotencyKeys.eraseResponse(id, turn);
      }
      case ErasureCommand.AttachDocuments attach -> attach(attach, turn);
      case ScrubFiles _ -> {
        var order = new ErasureMark(turn.logIndex(), turn.position(), turn.machineMs(), 0);
        turn.append(new ScrubChanged(-1, order));
        turn.answer(new Answer.Done(order.atMs()));
      }
      case PadLog(byte[] zeros) -> {
        ErasureMark last = turn.state().scrubs().last();
        long padded = last.paddedBytes() + zeros.length;
        turn.append(
            new ScrubChanged(
                -1, new ErasureMark(last.logIndex(), last.position(), last.atMs(), padded)));
      }
    }
  }

  private static void eraseDocuments(EraseDocuments command, Turn turn) {
    List<Document> documents = command.select(turn.state().documents().listing().documents());
    for (Document document : documents) turn.append(new DocumentRemoved(document.id()));
    turn.answer(new Answer.Done(documents.size()));
  }

  private static void attach(ErasureCommand.AttachDocuments command, Turn turn) {
    for (String id : command.documentIds()) {
      Document document = turn.state().documents().find(id, turn.machineMs());
      if (document != null
          && document.metadata().processInstanceKey() == 0
          && document.isVisibleTo(command.tenantIds()))
        turn.append(new DocumentStored(document.ofInstance(command.processInstanceKey())));
    }
  }

  private static void eraseItems(ErasureCommand.EraseItems command, Turn turn) {
    for (long key : command.messageKeys()) {
      Message message = turn.state().messages().get(key);
      if (message != null) turn.append(new MessageExpired(key, message.content()));
    }
    if (!command.messageKeys().isEmpty())
      turn.append(new HistoryEvent.MessagesErased(-1, command.messageKeys()));
    for (long key : command.processInstanceKeys()) IdempotencyKeys.eraseInstance(key, turn);
    for (long row : command.decisionRows()) IdempotencyKeys.eraseDecision(row, turn);
  }
}
