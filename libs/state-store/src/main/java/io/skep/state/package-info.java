/// Stores a partition's state in immutable files, with a manifest for each checkpoint.
package io.skep.state;
