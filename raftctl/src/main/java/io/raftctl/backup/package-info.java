/**
 * Reads backups and past states, from files or from nodes, and uploads keys that replace a
 * cluster's own. Several verbs share this code.
 */
@NullMarked
package io.raftctl.backup;

import org.jspecify.annotations.NullMarked;
