package io.skep.camunda7.api;

/// The implementation of one of the engine's services. The starter offers each bean of this type to
/// the application under the service's interface.
///
/// @param type the interface, such as `engine.RuntimeService`
/// @param implementation see [EngineApi#proxy]
public record EngineService(String type, Object implementation) {}
