package io.skep.e2e.faults;

import java.util.List;

/// An instance of the order process, as searches find it at the end of a run.
///
/// @param messages those that it has received, in that order
/// @param token of the completion of its job; empty if there was none
record StoredOrder(
    String order, long instanceKey, boolean isCompleted, List<String> messages, String token) {}
