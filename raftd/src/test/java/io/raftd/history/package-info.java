/**
 * Records the operations of clients and checks that they are linearizable. Both the simulator and
 * the tests with real processes use this package.
 */
@NullMarked
package io.raftd.history;

import org.jspecify.annotations.NullMarked;
