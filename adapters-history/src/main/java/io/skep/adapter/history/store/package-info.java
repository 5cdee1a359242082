/// The tables of the index, and how they are written.
package io.skep.adapter.history.store;
