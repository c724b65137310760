package io.sluice.client.transport;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Finds out whether a node that closes plaintext connections speaks TLS. It sends no credentials. Thread-safe. */
final class TlsProbe {
    private static final int TIMEOUT_MILLIS = 2_000;

    private final Address address;
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile boolean speaksTls;

    TlsProbe(Address address) {
        this.address = address;
    }

    /** The result of the last probe. */
    boolean speaksTls() {
        return speaksTls;
    }

    /** Returns at once. */
    void start() {
        if (running.compareAndSet(false, true)) {
            Thread thread = new Thread(this::run, "sluice-client-tls-probe");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void run() {
        try (Socket plain = new Socket()) {
            plain.connect(new InetSocketAddress(address.host(), address.port()), TIMEOUT_MILLIS);
            plain.setSoTimeout(TIMEOUT_MILLIS);
            SSLSocketFactory factory = (SSLSocketFactory) SSLSocketFactory.getDefault();
            try (SSLSocket socket = (SSLSocket) factory.createSocket(plain, address.host(), address.port(), true)) {
                socket.startHandshake();
            }
            speaksTls = true;
        } catch (IOException e) {
            speaksTls = e instanceof SSLHandshakeException && e.getCause() instanceof CertificateException;
        } finally {
            running.set(false);
        }
    }
}
