package io.raftctl.access.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.Objects.requireNonNull;

import io.raftctl.cli.Failure;
import io.raftctl.cli.OutputFiles;
import io.raftd.files.AtomicFile;
import io.raftd.files.TextFile;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.NodeId;
import io.raftd.text.InvalidInputException;
import io.raftd.text.ShellWord;
import io.raftd.text.Step;
import io.raftd.tls.AccessRole;
import io.raftd.tls.CertificateAuthority;
import io.raftd.tls.CertificateAuthority.Validity;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.Certificates;
import io.raftd.tls.CertifiedKey;
import io.raftd.tls.HostNames;
import io.raftd.tls.Pem;
import io.raftd.tls.TlsException;
import io.raftd.tls.TlsFiles;
import io.raftd.tls.TrustedAuthorities;
import io.raftd.tls.TrustedAuthorities.Side;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The directory in which {@code raftctl tls} keeps a certificate authority (CA) and everything that
 * the CA has issued. A holder is a node or a client that has a certificate. A rotation replaces the
 * CA with a new CA in three steps.
 *
 * <pre>
 *   ca.crt       the trusted CA; during a rotation, the old CA followed by the new CA
 *   ca.key       the key that signs new certificates
 *   next-ca.key  the new CA's key, between steps 1 and 2 of a rotation
 *   nodes.txt    one line ID=HOST:PORT for each node
 *   .lock        makes two runs of tls init take turns
 *   NAME/        ca.crt, tls.crt and tls.key of one holder
 * </pre>
 *
 * Only the owner can read the files. Each file is replaced atomically. A rotation step counts as
 * complete only after its last file operation, so an interrupted step can simply be repeated.
 *
 * <p>The directory may also hold an operator's own files, even the CA. These are never changed: an
 * operation that would have to change one fails before it writes anything.
 *
 * @param days how long new certificates are valid
 */
public record CaDirectory(Path path, int days) {
    public static final int DEFAULT_DAYS = 3650;

    /** The name of the first client, which has the role admin. */
    public static final String ADMIN = "admin";

    private static final String KEY = "ca.key";
    private static final String NEXT_KEY = "next-ca.key";
    private static final String NODES = "nodes.txt";
    private static final String LOCK = ".lock";
    private static final List<String> LOCAL_HOSTS = List.of("localhost", "127.0.0.1");
    private static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    /**
     * Creates what is missing of the directory, its CA, and the certificates of the nodes and of
     * the first admin client. Each node's certificate also lists {@code extraHosts}. Returns the
     * names of the new certificates, sorted. Writes nothing if an existing one does not fit.
     */
    public List<String> create(Map<String, Endpoint> nodes, List<String> extraHosts)
            throws IOException {
        nodes.keySet().forEach(this::holder);
        if (nodes.containsKey(ADMIN)) {
            throw Failure.usage("'admin' is reserved for the first client certificate")
                    .withNext("give the node another id");
        }
        if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectories(path);
        }
        if (!Files.exists(path.resolve(LOCK))) {
            requireEmptyOrOurs();
        }
        if (!Files.isWritable(path)) {
            return createMissing(nodes, extraHosts);
        }
        try (FileChannel lock = FileChannel.open(
                        path.resolve(LOCK),
                        Set.of(CREATE, WRITE),
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rw-------")));
                var _ = lock.lock()) {
            return createMissing(nodes, extraHosts);
        }
    }

    private List<String> createMissing(Map<String, Endpoint> nodes, List<String> extraHosts)
            throws IOException {
        createCaIfAbsent();
        Map<String, Endpoint> all = nodesSoFar();
        Map<String, CertificateClaims> missing = new TreeMap<>();
        for (String id : nodes.keySet()) {
            Endpoint address = requireNonNull(nodes.get(id));
            Endpoint before = all.put(id, address);
            CertificateClaims claims = nodeClaims(id, address, extraHosts);
            if (has(id) && (before != null && !before.equals(address) || !covers(id, claims))) {
                throw different(id)
                        .withNext(Step.of("to replace it:")
                                .command(
                                        "tls",
                                        "node",
                                        path,
                                        id + "=" + address,
                                        extraHosts.isEmpty()
                                                ? List.of()
                                                : List.of("--san", String.join(",", extraHosts)),
                                        "--overwrite"));
            }
            if (!isComplete(id)) {
                missing.put(
                        id,
                        extraHosts.isEmpty()
                                ? nodeClaims(id, address, inheritedHosts(id))
                                : claims);
            }
        }
        CertificateClaims admin = CertificateClaims.ofClient(AccessRole.ADMIN, "");
        if (has(ADMIN) && !covers(ADMIN, admin)) {
            throw different(ADMIN)
                    .withNext(Step.of("to replace it:")
                            .command("tls", "client", path, ADMIN, "--role", ADMIN, "--overwrite"));
        }
        if (!isComplete(ADMIN)) {
            missing.put(ADMIN, admin);
        }
        List<String> names = List.copyOf(missing.keySet());
        checkOurs(names);
        if (!names.isEmpty() || hasKey()) {
            signer(KEY, trusted());
        }
        if (!all.equals(nodesSoFar())) {
            writeNodes(all);
        }
        for (Map.Entry<String, CertificateClaims> holder : missing.entrySet()) {
            issue(authority(KEY), holder.getKey(), holder.getValue());
        }
        return names;
    }

    private void createCaIfAbsent() throws IOException {
        requireEmptyOrOurs();
        if (isEmpty()) {
            Files.setPosixFilePermissions(path, OWNER_ONLY.value());
            CertificateAuthority ca = CertificateAuthority.create(caValidity());
            write(path.resolve(KEY), Pem.encode(ca.signer().key()));
            write(path.resolve(TlsFiles.CA), Pem.encode(ca.signer().chain()));
        }
    }

    private void requireEmptyOrOurs() throws IOException {
        boolean isOurs = Files.exists(path.resolve(TlsFiles.CA))
                && (Files.exists(path.resolve(NODES)) || hasKey() && hasOurCa());
        if (!isOurs && !isEmpty()) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            path + " exists, but does not contain a CA created by raftctl")
                    .unchanged()
                    .withNext("specify a new or empty directory");
        }
    }

    private boolean isEmpty() throws IOException {
        if (!Files.isDirectory(path)) {
            return false;
        }
        try (Stream<Path> entries = Files.list(path)) {
            return entries.allMatch(path.resolve(LOCK)::equals);
        }
    }

    /** Returns whether the CA's key is here, without which nothing can be issued. */
    boolean hasKey() {
        return Files.exists(path.resolve(KEY));
    }

    /** Returns whether a holder's certificate states these claims, and perhaps further hosts. */
    private boolean covers(String name, CertificateClaims wanted) throws IOException {
        CertificateClaims own = claims(name);
        return Objects.equals(own.node(), wanted.node())
                && own.role() == wanted.role()
                && own.prefix().equals(wanted.prefix())
                && wanted.hosts().stream().allMatch(host -> HostNames.contains(own.hosts(), host));
    }

    /**
     * Returns whether a holder has a certificate and its key. An interrupted command may have left
     * only the certificate. Fails if the files are there, but no node would accept them.
     */
    boolean isComplete(String name) throws IOException {
        Path key = holder(name).resolve(TlsFiles.KEY);
        if (!has(name) || Files.notExists(key)) {
            return false;
        }
        try {
            List<X509Certificate> chain =
                    Pem.read(holder(name).resolve(TlsFiles.CERTIFICATE)).certificates();
            for (Path ca : List.of(existing(TlsFiles.CA), holder(name).resolve(TlsFiles.CA))) {
                new TrustedAuthorities(Pem.read(ca).certificates(), ca.toString())
                        .verify(chain, Side.CLIENT, Instant.now());
            }
            if (!new CertifiedKey(Pem.read(key).key(chain.getFirst()), chain).isPair()) {
                throw unusable(name, key + " belongs to a different certificate");
            }
            return true;
        } catch (TlsException e) {
            throw unusable(name, e.advice().problem());
        }
    }

    private Failure unusable(String name, String reason) {
        return new Failure(ErrorCode.REFUSED, holder(name) + " cannot be used: " + reason)
                .unchanged()
                .withNext(Step.of("to replace it:").command("tls", "renew", path, name));
    }

    private Failure different(String name) {
        return new Failure(ErrorCode.REFUSED, holder(name) + " holds a different certificate")
                .unchanged();
    }

    /**
     * Returns the id and the hosts for a node's certificate. The hosts include localhost and
     * 127.0.0.1, so that tools such as curl also work on the node itself.
     */
    static CertificateClaims nodeClaims(String id, Endpoint address, List<String> extraHosts) {
        List<String> hosts = new ArrayList<>(List.of(address.host()));
        Stream.concat(LOCAL_HOSTS.stream(), extraHosts.stream()).forEach(host -> {
            if (!HostNames.contains(hosts, host)) {
                hosts.add(host);
            }
        });
        return CertificateClaims.ofNode(id, hosts);
    }

    /**
     * Returns the extra hosts that a new certificate of a node inherits: those of its current one,
     * or else those that all other nodes share.
     */
    List<String> inheritedHosts(String id) throws IOException {
        List<String> sources = has(id)
                ? List.of(id)
                : nodesSoFar().keySet().stream().filter(this::has).toList();
        List<String> shared = null;
        for (String source : sources) {
            List<String> hosts = claims(source).hosts();
            shared = shared == null
                    ? hosts.stream()
                            .skip(1)
                            .filter(host -> !LOCAL_HOSTS.contains(host))
                            .toList()
                    : shared.stream()
                            .filter(host -> HostNames.contains(hosts, host))
                            .toList();
        }
        return shared == null ? List.of() : shared;
    }

    /** Returns a holder's directory. Rejects a name that is not safe as a directory name. */
    public Path holder(String name) {
        if (!NodeId.isValid(name) || List.of(TlsFiles.CA, KEY, NEXT_KEY, NODES).contains(name)) {
            throw Failure.usage("'" + name + "' is not a valid certificate name")
                    .withNext("use letters, digits and dashes, such as web-1");
        }
        return path.resolve(name);
    }

    /** Returns the names of all holders, sorted. */
    List<String> holders() throws IOException {
        try (Stream<Path> entries = Files.list(path)) {
            return entries.map(entry -> String.valueOf(entry.getFileName()))
                    .filter(name -> NodeId.isValid(name) && has(name))
                    .sorted()
                    .toList();
        }
    }

    boolean has(String name) {
        return Files.exists(path.resolve(name).resolve(TlsFiles.CERTIFICATE));
    }

    CertificateClaims claims(String name) throws IOException {
        return CertificateClaims.of(Pem.read(holder(name).resolve(TlsFiles.CERTIFICATE))
                .certificates()
                .getFirst());
    }

    Map<String, Endpoint> nodes() throws IOException {
        try {
            return NodeAddresses.parse(TextFile.read(existing(NODES)));
        } catch (InvalidInputException e) {
            throw e.at(path.resolve(NODES).toString());
        }
    }

    /** Returns the nodes, of which there are none until {@link #create} has listed them. */
    Map<String, Endpoint> nodesSoFar() throws IOException {
        return Files.exists(path.resolve(NODES)) ? nodes() : new LinkedHashMap<>();
    }

    void writeNodes(Map<String, Endpoint> nodes) {
        write(path.resolve(NODES), NodeAddresses.format(nodes, "\n") + "\n");
    }

    List<X509Certificate> trusted() throws IOException {
        return Pem.read(existing(TlsFiles.CA)).certificates();
    }

    private Path existing(String file) {
        if (Files.notExists(path.resolve(file))) {
            throw new Failure(
                            ErrorCode.NOT_FOUND,
                            path + " is not the directory of a CA: it has no " + file)
                    .withNext(
                            file.equals(KEY) && Files.exists(path.resolve(NODES))
                                    ? "move ca.key back here; it is required to issue certificates"
                                    : "specify the directory that raftctl tls init created");
        }
        return path.resolve(file);
    }

    /**
     * Writes a new key and certificate for a holder. Fails if the holder already has a certificate,
     * unless {@code overwrite} is true.
     */
    void add(String name, CertificateClaims claims, boolean overwrite) throws IOException {
        checkOurs(List.of(name));
        if (has(name) && !overwrite) {
            throw different(name)
                    .withNext("choose another name, or add --overwrite (the old"
                            + " certificate stays valid)");
        }
        issue(authority(KEY), name, claims);
    }

    /**
     * Gives each of the holders a new key and a new certificate. The node id, role, key prefix and
     * hosts are copied from the old certificate.
     */
    void renew(List<String> names) throws IOException {
        renew(KEY, names);
    }

    private void renew(String keyFile, List<String> names) throws IOException {
        checkOurs(names);
        Map<String, CertificateClaims> claims = new LinkedHashMap<>();
        for (String name : names) {
            claims.put(name, claims(name));
        }
        CertificateAuthority ca = authority(keyFile);
        for (Map.Entry<String, CertificateClaims> holder : claims.entrySet()) {
            issue(ca, holder.getKey(), holder.getValue());
        }
    }

    private void issue(CertificateAuthority ca, String name, CertificateClaims claims)
            throws IOException {
        CertifiedKey issued = ca.issue(name, claims, Validity.days(days));
        List<X509Certificate> chain = new ArrayList<>(issued.chain());
        if (!CertificateAuthority.hasWritten(ca.certificate())) {
            checkAllowed(ca, chain, claims);
        }
        if (!Certificates.isSelfIssued(ca.certificate())) {
            chain.add(ca.certificate());
        }
        Path directory = Files.createDirectories(holder(name), OWNER_ONLY);
        write(directory.resolve(TlsFiles.CA), Pem.encode(trusted()));
        // The key comes last, because a key without a certificate counts as somebody else's.
        write(directory.resolve(TlsFiles.CERTIFICATE), Pem.encode(chain));
        write(directory.resolve(TlsFiles.KEY), Pem.encode(issued.key()));
    }

    /** Fails unless an operator's CA is valid and may issue this certificate. */
    private void checkAllowed(
            CertificateAuthority ca, List<X509Certificate> chain, CertificateClaims claims)
            throws TlsException {
        TrustedAuthorities issuer = new TrustedAuthorities(ca.signer().chain(), TlsFiles.CA);
        issuer.verify(chain, Side.CLIENT, Instant.now());
        if (claims.node() != null) {
            issuer.verify(chain, Side.SERVER, Instant.now());
        }
    }

    /**
     * Loads the CA whose key is in {@code keyFile}. If raftctl has created the CA, renews its
     * certificate if it would expire before a newly issued certificate, or is not valid yet.
     */
    private CertificateAuthority authority(String keyFile) throws IOException {
        List<X509Certificate> trusted = new ArrayList<>(trusted());
        CertificateAuthority ca = signer(keyFile, trusted);
        X509Certificate certificate = ca.certificate();
        boolean lasts = Certificates.isValidAt(certificate, Instant.now())
                && Certificates.isValidAt(certificate, Validity.days(days).until());
        if (lasts || !hasOurCa()) {
            return ca;
        }
        // Do not move the start of the validity period forward. When a node rechecks an open
        // connection with a peer, the CA must have been valid at the time of the handshake.
        Validity fresh = caValidity();
        Instant from = Collections.min(List.of(fresh.from(), Certificates.validFrom(certificate)));
        ca = ca.renew(new Validity(from, fresh.until()));
        trusted.set(trusted.indexOf(certificate), ca.certificate());
        trust(trusted);
        return ca;
    }

    private CertificateAuthority signer(String keyFile, List<X509Certificate> trusted)
            throws TlsException {
        Pem key = Pem.read(existing(keyFile));
        List<TlsException> unreadable = new ArrayList<>();
        for (X509Certificate certificate : trusted) {
            try {
                CertifiedKey signer = new CertifiedKey(key.key(certificate), List.of(certificate));
                if (signer.isPair()) {
                    return checkCanSign(signer);
                }
            } catch (TlsException otherAlgorithm) {
                unreadable.add(otherAlgorithm);
            }
        }
        if (unreadable.size() == trusted.size()) {
            throw unreadable.getFirst();
        }
        throw new Failure(
                        ErrorCode.CORRUPT,
                        path.resolve(keyFile) + " does not match any CA in ca.crt")
                .withNext("restore both files from your backup");
    }

    private static CertificateAuthority checkCanSign(CertifiedKey signer) {
        if (!CertificateAuthority.canSignWith(signer.certificate().getPublicKey())) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            "raftctl signs only with ECDSA and RSA keys, but the CA's key is "
                                    + signer.key().getAlgorithm())
                    .unchanged()
                    .withNext("issue the certificate with your own tools, and list it under [roles]"
                            + " in the nodes' configuration");
        }
        return new CertificateAuthority(signer);
    }

    /** Returns whether raftctl has written all that is in ca.crt. */
    private boolean hasOurCa() throws IOException {
        return isOurs(existing(TlsFiles.CA), CertificateAuthority::hasWritten);
    }

    private static boolean isOurs(Path file, Predicate<X509Certificate> ours) throws TlsException {
        Pem pem = Pem.read(file);
        return pem.holdsOnlyCertificates() && pem.certificates().stream().allMatch(ours);
    }

    /** Returns a file in a holder's directory that raftctl has not written, or null. */
    private @Nullable Path foreignFile(String name) throws IOException {
        TrustedAuthorities ours = new TrustedAuthorities(trusted(), TlsFiles.CA);
        Path directory = holder(name);
        for (String file : List.of(TlsFiles.CERTIFICATE, TlsFiles.CA)) {
            Path pem = directory.resolve(file);
            if (Files.exists(pem)
                    && !isOurs(
                            pem,
                            one -> CertificateAuthority.hasWritten(one) || ours.includes(one))) {
                return pem;
            }
        }
        Path key = directory.resolve(TlsFiles.KEY);
        return !has(name) && Files.exists(key) ? key : null;
    }

    private void checkOurs(List<String> names) throws IOException {
        for (String name : names) {
            Path foreign = foreignFile(name);
            if (foreign != null) {
                throw notOurs(foreign)
                        .withNext("choose another name, or move " + ShellWord.of(holder(name))
                                + " out of " + this);
            }
        }
    }

    private static Failure notOurs(Path file) {
        return new Failure(ErrorCode.REFUSED, file + " was not written by raftctl").unchanged();
    }

    /**
     * Returns the validity period for a CA, which is ten years longer than the period of a new
     * certificate. The CA therefore rarely needs to be renewed when more certificates are issued
     * later.
     */
    private Validity caValidity() {
        return Validity.days(days + DEFAULT_DAYS);
    }

    /**
     * Returns the number of the next step of a rotation. A rotation replaces the CA with a new CA
     * in three steps.
     */
    int nextRotationStep() throws IOException {
        if (!hasOurCa()) {
            throw notOurs(path.resolve(TlsFiles.CA))
                    .withNext("rotate an external CA with the tools that created it");
        }
        checkOurs(holders());
        return trusted().size() == 1 ? 1 : Files.exists(path.resolve(NEXT_KEY)) ? 2 : 3;
    }

    /** Step 1: creates a new CA, and makes every holder trust both CAs. */
    void addNewCa() throws IOException {
        X509Certificate old = authority(KEY).certificate();
        CertificateAuthority next = CertificateAuthority.create(caValidity());
        write(path.resolve(NEXT_KEY), Pem.encode(next.signer().key()));
        trust(List.of(old, next.certificate()));
    }

    /**
     * Step 2: gives every holder a certificate signed by the new CA, and discards the old CA's key.
     */
    void switchToNewCa() throws IOException {
        renew(NEXT_KEY, holders());
        AtomicFile.move(path.resolve(NEXT_KEY), path.resolve(KEY));
    }

    /** Step 3: makes every holder trust only the new CA. */
    void dropOldCa() throws IOException {
        trust(authority(KEY).signer().chain());
    }

    private void trust(List<X509Certificate> authorities) throws IOException {
        for (String name : holders()) {
            if (foreignFile(name) == null) {
                write(holder(name).resolve(TlsFiles.CA), Pem.encode(authorities));
            }
        }
        write(path.resolve(TlsFiles.CA), Pem.encode(authorities));
    }

    private static void write(Path path, String text) {
        OutputFiles.write(path, text.getBytes(UTF_8));
    }

    /** Returns the path as a word in a shell command. */
    @Override
    public String toString() {
        return ShellWord.of(path);
    }
}
