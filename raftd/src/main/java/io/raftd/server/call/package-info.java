/**
 * What every native request goes through: its deadline, its one response, and the encoding of
 * results.
 */
@NullMarked
package io.raftd.server.call;

import org.jspecify.annotations.NullMarked;
