/**
 * The files of a data directory: their names, lock and permissions, the interface to the disk, and
 * the defects that a file can have.
 */
@NullMarked
package io.raftd.storage.file;

import org.jspecify.annotations.NullMarked;
