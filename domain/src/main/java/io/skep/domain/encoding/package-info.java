/// The binary encodings of stored state, and of the messages between members that are encoded by
/// record name.
package io.skep.domain.encoding;
