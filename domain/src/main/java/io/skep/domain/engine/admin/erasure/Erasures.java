package io.skep.domain.engine.admin.erasure;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.document.DocumentEvent.DocumentRemoved;
import io.skep.domain.engine.admin.erasure.ErasureCommand.EraseDocuments;
import io.skep.domain.engine.admin.erasure.ErasureCommand.PadLog;
import io.skep.domain.engine.admin.erasure.ErasureCommand.ScrubFiles;
import java.util.HashSet;

/// Handles the commands of erasures.
public final class Erasures {
  private Erasures() {}

  public static void process(ErasureCommand command, Turn turn) {
    switch (command) {
      case EraseDocuments erase -> eraseDocuments(erase, turn);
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
    var named = new HashSet<>(command.documentIds());
    var instances = new HashSet<>(command.processInstanceKeys());
    var kept = new HashSet<>(command.keptIds());
    int count = 0;
    for (Document document : turn.state().documents().listing().documents()) {
      boolean isTheirs =
          named.contains(document.id())
              || instances.contains(document.metadata().processInstanceKey());
      if (!isTheirs || kept.contains(document.id()) || !document.isVisibleTo(command.tenantIds()))
        continue;
      turn.append(new DocumentRemoved(document.id()));
      count++;
    }
    turn.answer(new Answer.Done(count));
  }
}
