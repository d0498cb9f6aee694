/*
 * Through LD_PRELOAD, fails each read of a file that has the sticky bit, as a bad sector does. The
 * bit belongs to the inode, so a new file of the same name can be read.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

static int fails(int fd) {
    struct stat file;
    if (fstat(fd, &file) == 0 && S_ISREG(file.st_mode) && file.st_mode & S_ISVTX) {
        errno = EIO;
        return 1;
    }
    return 0;
}

ssize_t read(int fd, void *buffer, size_t count) {
    return fails(fd) ? -1 : syscall(SYS_read, fd, buffer, count);
}

ssize_t pread64(int fd, void *buffer, size_t count, off64_t offset) {
    return fails(fd) ? -1 : syscall(SYS_pread64, fd, buffer, count, offset);
}
