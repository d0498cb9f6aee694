package io.raftctl.sim;

import java.io.InputStream;
import java.io.OutputStream;

/** A command that has ended with exit code 0, and printed nothing. */
final class FinishedProcess extends Process {
    @Override
    public OutputStream getOutputStream() {
        return OutputStream.nullOutputStream();
    }

    @Override
    public InputStream getInputStream() {
        return InputStream.nullInputStream();
    }

    @Override
    public InputStream getErrorStream() {
        return InputStream.nullInputStream();
    }

    @Override
    public int waitFor() {
        return 0;
    }

    @Override
    public int exitValue() {
        return 0;
    }

    @Override
    public void destroy() {
        throw new IllegalStateException("the command has ended");
    }
}
