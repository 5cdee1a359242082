package io.skep.domain.engine;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.admin.erasure.ErasureMark;
import io.skep.domain.engine.admin.notification.NotificationProgress;
import io.skep.domain.engine.admin.recovery.RecoveryMark;
import io.skep.domain.engine.admin.savedview.SavedViewTable;
import io.skep.domain.engine.admin.scale.ScaleTable.Scale;
import io.skep.domain.engine.admin.setting.ClusterSettings;
import io.skep.domain.engine.kernel.outbox.MailboxTable;
import io.skep.domain.engine.kernel.outbox.PartialMessages;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.operation.batch.BatchTable;
import io.skep.domain.engine.process.deployment.rollout.GuardTable;
import io.skep.domain.engine.process.deployment.rollout.MappingFallbacks;
import io.skep.domain.engine.process.deployment.rollout.RolloutCounts;
import io.skep.domain.engine.process.queue.Holds;
import io.skep.domain.engine.process.queue.KeptSignals;
import io.skep.domain.engine.process.queue.Lags;
import io.skep.domain.engine.process.variable.SignalDigests;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The part of a [StateHead] that one table or cluster setting writes to a snapshot and reads back.
///
/// @param tag names the section in snapshots, and never changes
/// @param isNeeded whether the section is written. Brokers refuse tags that they do not know, so a
///   new section is needed only once its [Feature] is in use
/// @param capture runs between two turns, and returns a writer that may run later, on another
///   thread
/// @param read reads the section into a new state
record HeadSection(
    String tag,
    Predicate<State> isNeeded,
    Function<State, Consumer<StateWriter>> capture,
    BiConsumer<State, StateReader> read) {

  /// All sections, in the order in which they are written and read. A section may rely on earlier
  /// sections.
  static final List<HeadSection> ALL =
      Stream.concat(ClusterSettings.ALL.stream().map(HeadSection::ofSetting), ofTables()).toList();

  private static Stream<HeadSection> ofTables() {
    return Stream.of(
        mutable(
                "command-numbers",
                (s, out) -> s.commandNumbers().write(out),
                (s, in) -> s.commandNumbers().read(in))
            .onlyIf(s -> !s.commandNumbers().isEmpty()),
        mutable("due", (s, out) -> s.due().write(out), (s, in) -> s.due().read(in)),
        mutable(
            "processes", (s, out) -> s.processes().write(out), (s, in) -> s.processes().read(in)),
        mutable(
            "distributions",
            (s, out) -> s.distributions().write(out),
            (s, in) -> s.distributions().read(in)),
        mutable(
            "start-subscriptions",
            (s, out) -> s.startSubscriptions().write(out),
            (s, in) -> s.startSubscriptions().read(in)),
        mutable(
            "start-timers",
            (s, out) -> s.startTimers().write(out),
            (s, in) -> s.startTimers().read(in)),
        mutable(
            "resources", (s, out) -> s.resources().write(out), (s, in) -> s.resources().read(in)),
        immutable(
            "mailboxes",
            s -> s.mailboxes().freeze(),
            MailboxTable.Frozen::write,
            (s, in) -> s.mailboxes().read(in, CommandFormat5::read)),
        immutable(
            "backlog",
            s -> s.backlog().capture(s.logicVersion()),
            Consumer::accept,
            (s, in) -> s.backlog().read(in)),
        immutable(
            "batches", s -> s.batches().all(), BatchTable::write, (s, in) -> s.batches().read(in)),
        mutable(
            "backup",
            (s, out) -> out.writeLong(s.backupMark().backupId()),
            (s, in) -> s.backupMark().restore(in.readLong())),
        immutable("scale", s -> s.scale().get(), Scale::write, (s, in) -> s.scale().read(in)),
        mutable(
            "signal-starts",
            (s, out) -> out.writeLong(s.backlog().signalStarts()),
            (s, in) -> s.backlog().restoreSignalStarts(in.readLong())),
        mutable(
            "restored-backup",
            (s, out) -> out.writeLong(s.backupMark().restoredId()),
            (s, in) -> s.backupMark().restoreRestoredId(in.readLong())),
        immutable(
            "documents",
            s -> s.documents().listing(),
            (listing, out) -> listing.write(out),
            (s, in) -> s.documents().read(in)),
        immutable(
            "directory",
            s -> s.directory().stored(),
            (directory, out) -> {
              out.writeBoolean(directory != null);
              if (directory != null) directory.write(out);
            },
            (s, in) -> {
              if (in.readBoolean()) s.directory().read(in);
            }),
        mutable("directory-pages", (_, _) -> {}, (s, _) -> s.directory().restorePaged())
            .onlyIf(s -> s.directory().isPaged()),
        mutable(
            "webhook-contexts",
            (s, out) -> out.writeBytes(s.processes().inbound().stored()),
            (s, in) -> s.processes().inbound().read(in.readBytes())),
        mutable(
            "quotas",
            (s, out) -> out.writeBytes(s.quotas().stored()),
            (s, in) -> s.quotas().read(in.readBytes())),
        mutable(
            "timer-controls",
            (s, out) -> out.writeBytes(s.startTimers().controls()),
            (s, in) -> s.startTimers().readControls(in.readBytes())),
        immutable(
            "erasure",
            s -> s.scrubs().last(),
            ErasureMark::write,
            (s, in) -> s.scrubs().restore(ErasureMark.read(in))),
        mutable(
                "values",
                (s, out) -> out.writeLong(s.variables().values().lastKey()),
                (s, in) -> s.variables().values().restoreLastKey(in.readLong()))
            .onlyIf(s -> s.variables().values().lastKey() > 0),
        immutable(
                "signal-values",
                s -> s.variables().values().ofSignals(),
                SignalDigests::write,
                (s, in) -> s.variables().values().restore(SignalDigests.read(in)))
            .onlyIf(s -> !s.variables().values().ofSignals().isEmpty()),
        immutable(
                "saved-views",
                s -> s.savedViews().all(),
                SavedViewTable::write,
                (s, in) -> s.savedViews().read(in))
            .onlyIf(s -> s.savedViews().count() > 0),
        ofSetting(RecoveryMark.SETTING),
        ofSetting(RolloutCounts.SETTING),
        immutable(
                "rollout-guards",
                s -> s.guards().stored(),
                GuardTable::write,
                (s, in) -> s.guards().read(in))
            .onlyIf(s -> !s.guards().isEmpty()),
        ofSetting(MappingFallbacks.SETTING),
        ofSetting(NotificationProgress.SETTING),
        ofSetting(Holds.SETTING),
        ofSetting(PartialMessages.SETTING),
        ofSetting(Lags.SETTING),
        ofSetting(KeptSignals.SETTING));
  }

  /// A section that is encoded at once, because the next turn may change its source.
  private static HeadSection mutable(
      String tag, BiConsumer<State, StateWriter> write, BiConsumer<State, StateReader> read) {
    Function<State, StateWriter> encode =
        state -> {
          var encoded = new StateWriter();
          write.accept(state, encoded);
          return encoded;
        };
    return immutable(tag, encode, (encoded, out) -> out.append(encoded), read);
  }

  /// A section with an immutable value, which is encoded later so that the partition is not
  /// delayed.
  static <T> HeadSection immutable(
      String tag,
      Function<State, T> get,
      BiConsumer<T, StateWriter> write,
      BiConsumer<State, StateReader> read) {
    return new HeadSection(tag, _ -> true, state -> writing(get.apply(state), write), read);
  }

  private static <T> HeadSection ofSetting(ClusterSetting<T> setting) {
    return new HeadSection(
        setting.id(),
        state -> !state.settings().get(setting).equals(setting.initial()),
        state -> writing(state.settings().get(setting), setting.writer()),
        (state, in) -> state.settings().set(setting, setting.reader().apply(in)));
  }

  private static <T> Consumer<StateWriter> writing(T value, BiConsumer<T, StateWriter> write) {
    return out -> write.accept(value, out);
  }

  private HeadSection onlyIf(Predicate<State> hasContent) {
    return new HeadSection(tag, hasContent, capture, read);
  }

  /// The section with a tag, or `null` if this version has none.
  static HeadSection find(String tag) {
    return ALL.stream().filter(section -> section.tag.equals(tag)).findFirst().orElse(null);
  }
}
