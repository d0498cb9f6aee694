package io.raftd.benchmarks;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import io.raftd.tls.TlsCredentials;
import io.raftd.tls.TlsFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * One version of raftd with the history on, and this checkout's client library.
 *
 * @param pki the directory of the certificates, or null for no TLS
 */
record Raftd(String name, Path checkout, Path pki, String javaOptions) implements Subject {
    Raftd(String name, Path checkout) {
        this(name, checkout, null, HEAP);
    }

    @Override
    public ProcessBuilder command(int node, Path data, Ports ports) throws IOException {
        String members = Subject.members(n -> address(ports.client(n)));
        ProcessBuilder command = new ProcessBuilder(
                checkout.resolve("raftd/bin/raftd").toString(),
                "--id=n" + node,
                "--data=" + data,
                "--ready-file=" + readyFile(data),
                "--listen=" + address(ports.client(node)),
                "--bootstrap=" + members);
        if (pki != null) {
            command.command().add("--tls=" + pki.resolve("n" + node));
        }
        command.environment()
                .merge("RAFTD_JAVA_OPTS", javaOptions, (operators, ours) -> ours + " " + operators);
        return command;
    }

    /** Returns this version with TLS, and creates the certificates unless they exist. */
    Raftd secured(String newName, Path directory) throws IOException {
        if (!Files.exists(directory)) {
            String members = Subject.members(node -> address(7001 + node));
            Programs.output(
                    new ProcessBuilder(raftctl(), "tls", "init", directory.toString(), members));
        }
        return new Raftd(newName, checkout, directory, javaOptions);
    }

    static Path readyFile(Path data) {
        return Path.of(data + ".ready");
    }

    static String address(int port) {
        return "127.0.0.1:" + port;
    }

    @Override
    public boolean leads(int port) throws IOException {
        try (RaftdConnection connection = connect(port)) {
            return connection.leads();
        }
    }

    @Override
    public RaftdConnection connect(int port) throws IOException {
        return new RaftdConnection(
                port, pki == null ? null : TlsCredentials.load(TlsFiles.in(pki.resolve("admin"))));
    }

    /** Runs a verb of raftctl, whose words are split at spaces. */
    JsonObject json(int port, String words) throws IOException {
        String output = Programs.output(new ProcessBuilder(verb(port, words + " -q -o json")));
        return JsonParser.parseString(output).getAsJsonObject();
    }

    @Override
    public List<String> verb(int port, String words) {
        List<String> command = new ArrayList<>(List.of(raftctl()));
        command.addAll(List.of(words.split(" ")));
        command.add("--endpoints=" + address(port));
        command.add("--tls=" + (pki == null ? "off" : pki.resolve("admin")));
        return command;
    }

    String raftctl() {
        return checkout.resolve("raftctl/bin/raftctl").toString();
    }
}
