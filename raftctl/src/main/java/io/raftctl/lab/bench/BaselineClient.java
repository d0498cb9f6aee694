package io.raftctl.lab.bench;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.HexFormat;

/**
 * A minimal Java program that connects to a node, sends some bytes, and waits for an answer. It
 * uses no libraries. The start-up benchmark compares the running time of raftctl with the running
 * time of this program.
 */
final class BaselineClient {
    private BaselineClient() {}

    /** Takes the node's host, its port, and the bytes to send in hexadecimal. */
    public static void main(String[] args) throws IOException {
        try (Socket socket = new Socket(args[0], Integer.parseInt(args[1]))) {
            OutputStream out = socket.getOutputStream();
            out.write(HexFormat.of().parseHex(args[2]));
            out.flush();
            if (socket.getInputStream().read() < 0) {
                throw new IOException("no answer");
            }
        }
    }
}
