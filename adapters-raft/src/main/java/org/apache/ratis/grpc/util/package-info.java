/// A patch of Ratis' gRPC client (see `docs/internals/ratis.md`).
@NullMarked
package org.apache.ratis.grpc.util;

import org.jspecify.annotations.NullMarked;
