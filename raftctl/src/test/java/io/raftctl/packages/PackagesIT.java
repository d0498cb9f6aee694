package io.raftctl.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.house.Sources;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks raftd's installation packages, and installs each kind of package on a fresh machine. */
@Tag("packages")
class PackagesIT {
    @TempDir
    private Path directory;

    private ContainerNetwork network;

    @BeforeEach
    void createNetwork() throws Exception {
        network = new ContainerNetwork(directory);
    }

    @AfterEach
    void destroyNetwork() throws Exception {
        network.destroy();
    }

    /**
     * Only two files may differ: the runtime's {@code modules}, in which jlink orders some sets at
     * random, and raftctl's start-up archive, which records a run.
     */
    @Test
    void secondBuildGivesTheSameBytes() throws Exception {
        Path first = BuiltPackages.directory();
        Path second = BuiltPackages.build(
                directory.resolve("other clone"), "umask 077; export TZ=Asia/Tokyo");

        String describe = """
                grep -E '_all.deb|noarch.rpm|-client-|cdx.json|-[0-9.]+.tar.gz' SHA256SUMS
                tar -tvf raftd-*-linux-*.tar.gz --exclude '*.aot' | tr -s ' '
                tar -xOf raftd-*-linux-*.tar.gz --exclude '*/runtime/lib/modules' \\
                    --exclude '*/digest' --exclude '*.aot' | sha256sum""";
        assertThat(Bash.in(second).run(describe)).isEqualTo(Bash.in(first).run(describe));
        assertThat(Bash.in(second).run("sha256sum --check SHA256SUMS")).hasLineCount(11);
    }

    @Test
    void offlineBuildShipsNoBillOfMaterialsOfAnEarlierVersion() throws Exception {
        String files = Bash.in(directory).run("""
                git clone -q '%1$s/../../..' clone
                cd clone
                mkdir target
                sed 's/raftd-parent@[^?]*/raftd-parent@0.0.1/' '%1$s'/*.cdx.json >target/bom.json
                mvn -B -q --offline -Pdist -DskipChecks -DskipTraining package
                ls raftctl/target/dist""".formatted(BuiltPackages.directory()));

        assertThat(files).contains("SHA256SUMS").doesNotContain(".cdx.json");
    }

    @Test
    void lintianFindsNoError() throws Exception {
        Bash.in(BuiltPackages.directory()).run("lintian --fail-on error *.deb");
    }

    @Test
    void everyLibraryHasALicenceNote() throws Exception {
        String libraries = Bash.in(BuiltPackages.directory()).run("""
                dpkg -c *_all.deb | grep -o '[^/]*[.]jar$' | cut -d- -f1 | grep -Ev 'raft|common'
                """);
        assertThat(Sources.ROOT.resolve("raftctl/licenses/libraries.txt"))
                .content()
                .contains(libraries.lines().toList());
    }

    @Test
    void tarballRunsReadOnlyThroughALinkAndCreatesArchivesAtFirstUse() throws Exception {
        Bash machine = network.boot(1);
        Debian.TRIXIE.installJava(machine);
        machine.run("""
                tar -xf /dist/raftd-*.[0-9].tar.gz -C /opt
                cp -r /opt/raftd-* '/opt/any folder'
                mount --bind -o ro /opt /opt
                ln -s /opt/raftd-*/bin/* /usr/local/bin""");
        Bash guest = machine.as("guest");

        machine.as("nobody").run("""
                ln -s '/opt/any folder/bin/raftctl' /tmp/link
                /tmp/link playground --detach --dir /tmp/playground
                /tmp/link playground destroy --yes --dir /tmp/playground""");
        guest.run("raftctl playground --detach; raftctl kv put key value");
        assertThat(guest.run("raftctl kv get key")).isEqualTo("value");
        guest.run("raftctl playground destroy --yes");

        guest.run("timeout 5m sh -c 'while [ -e ~/.cache/raftd/training.log ]; do sleep 1; done'");
        assertThat(guest.run("raftctl version -o wide"))
                .containsPattern("archive: /.*/.cache/raftd/");
        guest.run("/opt/raftd-*/libexec/cache ~/.cache/raftd");
        assertStartsFromArchives(guest);
    }

    @Test
    void tarballWithRuntimeIncludesAnArchiveAndSurvivesItsDamage() throws Exception {
        Bash machine = network.boot(Debian.BOOKWORM, 1);
        machine.run("tar -xf /dist/raftd-*-linux-*.tar.gz -C /opt");
        String version = "HOME= /opt/raftd-*/bin/raftctl version -o wide";

        assertThat(machine.as("nobody").run(version)).contains("archive: /opt/raftd-");

        machine.run(
                "cd /opt/raftd-*; dd if=/dev/zero of=raftctl.aot seek=9 count=60K conv=notrunc");
        assertThat(machine.as("nobody").run(version)).hasLineCount(3).endsWith("archive: none");
    }

    @Test
    void debWithRuntimeNeedsNoJava() throws Exception {
        Bash machine = network.boot(Debian.BOOKWORM, 1);
        machine.run("dpkg -i /dist/*_$(dpkg --print-architecture).deb; [ ! -e /usr/lib/jvm ]");
        Bash guest = machine.as("guest");

        assertStartsFromArchives(guest);
        assertThat(guest.run("""
                cd
                raftctl playground --detach --tls
                eval "$(raftctl playground env)"
                raftctl wait healthy
                raftctl debug bundle bundle.tar.gz --timeout 1m
                raftctl dashboard --once --timeout 1m
                raftctl playground destroy --yes
                [ ! -e .cache/raftd ]""")).doesNotContain("java.lang");
    }

    /** Terminals and signals need native calls, which a runtime with too few modules would lack. */
    @Test
    void tarballWithRuntimeHandlesTerminalsAndSignals() throws Exception {
        Bash machine = network.boot(Debian.BOOKWORM, 1);
        machine.run("tar -xf /dist/raftd-*-linux-*.tar.gz -C /opt");

        assertThat(machine.as("guest").run("""
                cd
                PATH=$(echo /opt/raftd-*/bin):$PATH
                export TERM=xterm-256color
                # on_terminal COMMAND TEXT KEYS: types the keys when the command has shown the text.
                on_terminal() {
                    : >screen
                    { until grep -q "$2" screen; do sleep 1; done; printf "$3"; } |
                        timeout 120 script -qefc "stty cols 120 rows 40; $1" screen
                }
                nohup raftd --id n1 --listen 127.0.0.1:7001 --data data --ready-file ready \\
                    --bootstrap n1=127.0.0.1:7001 >log 2>&1 &
                raftctl wait leader --timeout 2m
                kill -HUP $!
                until grep -i reload log; do kill -0 $!; sleep 1; done
                # Only the line editor completes the verb.
                on_terminal 'raftctl shell' '>' 'kv pu\\tkey value\\rexit\\r'
                [ "$(raftctl kv get key)" = value ]
                on_terminal 'raftctl dashboard' n1 q
                kill -TERM $!
                wait $! || [ $? = 143 ]
                [ ! -e ready ]
                cat log""")).doesNotContain("java.lang", "WARNING", "ERROR");
    }

    @Test
    void runtimeHasWhatOperatorsWatchAJvmWith() throws Exception {
        Bash machine = network.boot(Debian.BOOKWORM, 1);
        machine.run("tar -xf /dist/raftd-*-linux-*.tar.gz -C /opt");

        assertThat(machine.run("""
                export RAFTD_JAVA_OPTS='--add-modules=java.instrument -Dcom.sun.management.jmxremote
                    -XX:StartFlightRecording'
                /opt/raftd-*/bin/raftd check --id n1 --listen 127.0.0.1:7001 --data data \\
                    --bootstrap n1=127.0.0.1:7001""")).contains("ok: configuration of n1");
    }

    @Test
    void debWithoutRuntimeIsRefusedWhereJavaIsTooOld() throws Exception {
        assertThat(network.boot(Debian.BOOKWORM, 1).run("! apt-get install -y /dist/*_all.deb"))
                .contains("Depends: openjdk-25-jre-headless");
    }

    @Test
    void clientJarHasTheLicenceOfProtobuf() throws Exception {
        Bash.in(BuiltPackages.directory())
                .run("jar -tf raftd-client-*[0-9].jar | grep -x META-INF/licenses/protobuf.txt");
    }

    /** GitHub renames a file with a tilde, which a candidate's version needs to sort first. */
    @Test
    void releaseCandidateHasATildeOnlyInItsVersion() throws Exception {
        Bash dist = Bash.in(directory);
        dist.run("""
                git clone -q '%s/../../..' clone
                cd clone
                mvn -B -q --offline -Pdist -DskipChecks -DskipTraining -Drevision=2.1.0-rc1 package
                mv raftctl/target/dist/* ..""".formatted(BuiltPackages.directory()));

        assertThat(dist.run("ls; sha256sum --check SHA256SUMS")).doesNotContain("~");
        assertThat(dist.run("dpkg-deb -f *.deb Version; rpm -qp --qf '%{VERSION}' *.rpm"))
                .isEqualTo("2.1.0~rc1\n2.1.0~rc1");
    }

    @Test
    void rpmInstallsAndItsPrintedStepsStartTheFirstNodeOfThree() throws Exception {
        Bash machine = network.boot(1);
        Debian.TRIXIE.installJava(machine);
        machine.run("rpm --checksig /dist/*.rpm");
        // Skip the dependency check, because rpm cannot see the packages that dpkg has installed.
        String install = "rpm -U --nodeps --replacepkgs /dist/*.noarch.rpm";
        followFirstSteps(machine, machine.run(install));
        machine.run("rpm --verify --nodeps raftd; echo '# mine' >>/etc/default/raftd");

        assertThat(machine.run(install)).contains("n1 still runs ");
        machine.run("systemctl is-active raftd; grep mine /etc/default/raftd");

        machine.run("rpm -e raftd; [ ! -e /usr/share/raftd ]");
        assertThat(machine.run("systemctl show -P ActiveState raftd")).isEqualTo("inactive");
        assertThat(machine.run("ls /var/lib/raftd")).isNotEmpty();
        assertThat(machine.run("find /etc/systemd -name 'raftd*'")).isEmpty();
    }

    @Test
    void debInstallsAndItsPrintedStepsStartTheFirstNodeOfThree() throws Exception {
        Bash machine = network.boot(1);
        followFirstSteps(machine, machine.run("apt-get install -y /dist/*_all.deb"));

        assertThat(machine.run("systemd-analyze verify --man=no /lib/systemd/system/raftd*"))
                .isEmpty();
        System.out.println(machine.run(
                "systemd-analyze security --threshold=20 raftd raftd-backup | grep Overall"));
        assertStartsFromArchives(machine.as("guest"));
        assertThat(machine.run("find /var/cache/raftd ! -user root")).isEmpty();
        // The archive has this class only if a node served a client during the training run.
        machine.run("grep -q io/raftd/server/ClientConnection /var/cache/raftd/*/raftd.*");

        String pid = machine.run("systemctl show -P MainPID raftd");
        machine.run("apt-get install -y needrestart; needrestart -r a");
        assertThat(machine.run("systemctl show -P MainPID raftd")).isEqualTo(pid);

        machine.run("systemctl reload raftd; echo bogus >>/etc/raftd/raftd.toml");
        machine.run("! systemctl reload raftd");
        assertThat(machine.run("systemctl is-active raftd; systemctl show -P MainPID raftd"))
                .endsWith(pid);
        machine.eventually("journalctl -u raftd -p err | grep 'not reloaded'");
        assertThat(machine.run("journalctl -u raftd -p warning"))
                .doesNotContain("INFO", "raftd ready", "has reloaded");

        machine.run("touch $(readlink -e /usr/bin/java)");
        machine.run("dpkg-trigger --no-await --by-package=dpkg /usr/lib/jvm");
        machine.run("dpkg --triggers-only --pending");
        assertStartsFromArchives(machine.as("nobody"));
    }

    @Test
    void unitsStayEnabledUntilThePurge() throws Exception {
        Bash machine = network.boot(1);
        String install = "dpkg -i /dist/*_$(dpkg --print-architecture).deb";
        machine.run(install + "; systemctl enable raftd raftd-backup.timer; dpkg -r raftd");

        assertThat(machine.run("echo '#' >/etc/raftd/raftd.toml; " + install))
                .contains("systemctl start raftd.service raftd-backup.timer");
        assertThat(machine.run("systemctl show -P UnitFileState raftd raftd-backup.timer"))
                .isEqualToIgnoringWhitespace("enabled enabled");

        machine.run("dpkg --purge raftd");
        assertThat(machine.run("find /etc -name 'raftd*'")).isEmpty();
    }

    @Test
    void purgeDeletesAllButWhatIsMountedBelowItsDirectories() throws Exception {
        Bash machine = network.boot(1);
        String purge = machine.run("""
                dpkg --unpack /dist/*_$(dpkg --print-architecture).deb
                mkdir -p /etc/raftd/tls /var/lib/raftd /srv/kept
                mount -t tmpfs tmpfs /var/lib/raftd
                cd /var/lib/raftd
                mkdir -p 'a b/volume' bound
                mount -t tmpfs tmpfs 'a b/volume'
                mount --bind /srv/kept bound
                ln -s /srv/kept link
                touch /etc/raftd/tls/tls.key .raftd 'a b/gone' 'a b/volume/file' /srv/kept/file
                dpkg --purge raftd""");

        assertThat(purge).contains("/var/lib/raftd/a b/volume", "/var/lib/raftd/bound");
        assertThat(machine.run("[ ! -e /etc/raftd ]; find /var/lib/raftd ! -type d")
                        .lines())
                .containsExactlyInAnyOrder(
                        "/var/lib/raftd/a b/volume/file", "/var/lib/raftd/bound/file");
    }

    @Test
    void purgeSparesASubvolume() throws Exception {
        Bash host = Bash.in(directory);
        host.run("truncate -s 128M disk; mkfs.btrfs disk; mkdir btrfs; mount -o loop disk btrfs");
        try {
            host.run("btrfs subvolume create btrfs/copy; touch btrfs/gone btrfs/copy/file");
            network.boot(1, "--bind=" + directory + "/btrfs:/var/lib/raftd")
                    .run("dpkg --unpack /dist/*_all.deb; dpkg --purge raftd");

            assertThat(host.run("find btrfs -type f")).isEqualTo("btrfs/copy/file");
        } finally {
            host.run("umount btrfs");
        }
    }

    /** The earlier package has only its conffile, from which dpkg decides whether to ask. */
    @Test
    void upgradeKeepsEditedDefaultsWithoutAQuestion() throws Exception {
        Bash machine = network.boot(1);
        for (String release : List.of("824688b5", "3f53c8e8")) {
            String defaults = Bash.in(Sources.ROOT)
                    .run("git show " + release + ":raftctl/src/dist/system/default | base64 -w0");
            machine.run("""
                    mkdir -p /old/DEBIAN /old/etc/default
                    echo %s | base64 -d >/old/etc/default/raftd
                    echo /etc/default/raftd >/old/DEBIAN/conffiles
                    dpkg-deb -f /dist/*_all.deb Package Architecture >/old/DEBIAN/control
                    echo 'Version: 1.0' >>/old/DEBIAN/control
                    dpkg-deb -b /old; dpkg -i /old.deb
                    echo '# mine' >>/etc/default/raftd
                    dpkg -i /dist/*_$(dpkg --print-architecture).deb </dev/null
                    grep mine /etc/default/raftd
                    dpkg --purge raftd; [ ! -e /etc/default/raftd ]""".formatted(defaults));
        }
    }

    /** A change to a released conffile would stop the upgrade of each user who has edited it. */
    @Test
    void conffilesNeverChange() throws Exception {
        assertThat(Bash.in(BuiltPackages.directory())
                        .run("dpkg-deb --fsys-tarfile *_all.deb | tar -xO ./etc | md5sum"))
                .startsWith("d44287982b0f1343ef01de601dd89642");
    }

    private static void followFirstSteps(Bash machine, String printed) throws Exception {
        assertThat(machine.run("systemctl show -P UnitFileState raftd raftd-backup.timer"))
                .isEqualToIgnoringWhitespace("disabled disabled");
        assertThat(machine.run("systemctl start raftd; systemctl show -P ActiveState raftd"))
                .as("the unit without a configuration")
                .isEqualTo("inactive");
        assertThat(machine.run("stat -c '%a %U' /var/lib/raftd")).isEqualTo("700 raftd");

        machine.run(printed.lines()
                .dropWhile(line -> !line.contains("To run a node:"))
                .filter(line -> line.startsWith("       "))
                .collect(Collectors.joining("\n")));

        machine.run("systemctl is-active raftd");
        System.out.println("The first node was ready after "
                + machine.run("systemd-analyze blame | grep raftd.service"));
    }

    private static void assertStartsFromArchives(Bash user) throws Exception {
        assertThat(user.run("""
                export RAFTD_JAVA_OPTS=-Xlog:class+load RAFTCTL_JAVA_OPTS=-Xlog:class+load
                { raftctl --help; raftd --help; } | grep -F '.Main source'"""))
                .contains("io.raftctl.Main source: shared", "io.raftd.Main source: shared");
    }
}
