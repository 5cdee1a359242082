/// Connects the state store to Ratis: when snapshots are taken, and how Ratis finds and sends them.
package io.skep.adapter.raft.snapshot;
