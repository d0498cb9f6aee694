/*
 * Makes a process look like another host, through LD_PRELOAD: its connections to 127.0.0.1 come
 * from 127.0.0.2.
 */
#include <netinet/in.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

static const unsigned char LOOPBACK[] = {127, 0, 0, 1};

int connect(int fd, const struct sockaddr *to, socklen_t length) {
    if ((to->sa_family == AF_INET || to->sa_family == AF_INET6)
            && length <= sizeof(struct sockaddr_in6)) {
        union {
            struct sockaddr_in v4;
            struct sockaddr_in6 v6;
        } from;
        memcpy(&from, to, length);
        /* Java maps an IPv4 address into the last four bytes of an IPv6 address. */
        unsigned char *host = to->sa_family == AF_INET ? (unsigned char *) &from.v4.sin_addr
                                                       : from.v6.sin6_addr.s6_addr + 12;
        if (memcmp(host, LOOPBACK, sizeof LOOPBACK) == 0) {
            int on = 1;
            host[3] = 2;
            from.v4.sin_port = 0;
            if (setsockopt(fd, IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, &on, sizeof on) != 0
                    || syscall(SYS_bind, fd, &from, length) != 0) {
                return -1;
            }
        }
    }
    return syscall(SYS_connect, fd, to, length);
}
