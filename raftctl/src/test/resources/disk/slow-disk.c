/*
 * Gives a process a slow disk, through LD_PRELOAD: reads and writes at an offset, which is how a
 * node uses its files, move 16 MB/s, and an fsync takes 10 ms more. strace could delay the calls
 * too, but not by their size, and it slows down the other threads.
 *
 * If $DISK_SPEED names a file, that file has the two figures instead, as the bytes per microsecond
 * and the microseconds of an fsync. So a test can change them while the process runs.
 */
#define _GNU_SOURCE
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

struct speed {
    int bytes_per_us, fsync_us;
};

static struct speed current(void) {
    struct speed speed = {16, 10000};
    const char *path = getenv("DISK_SPEED");
    if (path) {
        FILE *file = fopen(path, "re");
        if (!file || fscanf(file, "%d %d", &speed.bytes_per_us, &speed.fsync_us) != 2) {
            abort();
        }
        fclose(file);
    }
    return speed;
}

static ssize_t transfer(long call, int fd, const void *buffer, size_t count, off64_t offset) {
    ssize_t moved = syscall(call, fd, buffer, count, offset);
    if (moved > 0) {
        usleep(moved / current().bytes_per_us);
    }
    return moved;
}

static int flush(long call, int fd) {
    usleep(current().fsync_us);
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
