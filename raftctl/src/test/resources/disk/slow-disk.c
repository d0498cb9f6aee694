/*
 * Gives a process a slow disk, through LD_PRELOAD: reads and writes at an offset, which is how a
 * node uses its files, move 16 MB/s, and an fsync takes 10 ms more. strace could delay the calls
 * too, but not by their size, and it slows down the other threads.
 */
#define _GNU_SOURCE
#include <sys/syscall.h>
#include <unistd.h>

enum { BYTES_PER_US = 16, FSYNC_US = 10000 };

static ssize_t transfer(long call, int fd, const void *buffer, size_t count, off64_t offset) {
    ssize_t moved = syscall(call, fd, buffer, count, offset);
    if (moved > 0) {
        usleep(moved / BYTES_PER_US);
    }
    return moved;
}

static int flush(long call, int fd) {
    usleep(FSYNC_US);
    return syscall(call, fd);
}

ssize_t pread64(int fd, void *buffer, size_t count, off64_t offset) {
    return transfer(SYS_pread64, fd, buffer, count, offset);
}

ssize_t pwrite64(int fd, const void *buffer, size_t count, off64_t offset) {
    return transfer(SYS_pwrite64, fd, buffer, count, offset);
}

int fsync(int fd) { return flush(SYS_fsync, fd); }

int fdatasync(int fd) { return flush(SYS_fdatasync, fd); }
