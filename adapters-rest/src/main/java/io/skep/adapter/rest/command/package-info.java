/// The calls that have the engine do something: from JSON to commands, and from answers to JSON.
package io.skep.adapter.rest.command;
