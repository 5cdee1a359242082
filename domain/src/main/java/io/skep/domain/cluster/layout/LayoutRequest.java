package io.skep.domain.cluster.layout;

/// An operator's request to change the layout of a cluster.
public sealed interface LayoutRequest permits ChangeRequest, ZoneRequest {}
