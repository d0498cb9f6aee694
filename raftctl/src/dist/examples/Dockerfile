# An image with raftd and raftctl. Its build context is a directory with the tar.gz that includes
# Java, as `mvn -Pdist -Druntime package` creates it.
ARG BASE=debian:stable-slim

FROM $BASE AS unpacked
ADD raftd-*-linux-*.tar.gz /opt/
# The image gets the start-up archives of both programs below.
RUN mv /opt/raftd-* /opt/raftd && rm -f /opt/raftd/raftctl.aot

FROM $BASE
COPY --from=unpacked /opt/raftd /opt/raftd
RUN ln -s /opt/raftd/bin/raftd /opt/raftd/bin/raftctl /usr/local/bin \
    && groupadd --gid 10001 raftd \
    && useradd --uid 10001 --gid raftd --home-dir /nonexistent raftd \
    && install -d -m 700 -o raftd -g raftd /var/lib/raftd /run/raftd \
    && mkdir -p /etc/raftd/tls \
    && install -d -o raftd /var/cache/raftd \
    && setpriv --reuid=10001 --regid=10001 --clear-groups \
        /opt/raftd/libexec/cache /var/cache/raftd \
    && chown -hR root:root /var/cache/raftd
USER 10001:10001
VOLUME /var/lib/raftd
EXPOSE 7001 9101
HEALTHCHECK --start-period=60s CMD ["raftctl", "health", "--local"]
# raftd is process 1. The endpoints file tells raftctl the node's address and certificate.
ENTRYPOINT ["raftd", "--endpoints-file=/run/raftd/raftctl.toml"]
CMD ["--config=/etc/raftd/raftd.toml"]
