package io.sluice.node.raft.link;

import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/** The calling end of a connection. Its methods and those of its listener run on one event loop. */
interface Connection {
    /** Ends a call that its replica never answers. Far above a sync on a bad disk, or its entries would be repeated. */
    long CALL_MILLIS = 10_000;

    /** False during the handshake, and while too many bytes are unwritten. */
    boolean isWritable();

    void send(long call, Method<?, ?> method, MessageLite request);

    /** Asks for a sign of life. */
    void ping();

    void close();

    interface Listener {
        void writable();

        /** The node that was meant has sent something. */
        void heard();

        /** The other node has read the calls up to this one. */
        void arrived(long call);

        /** The other node has answered a ping as 0.4.0 does, without saying what it has read. */
        void arrivalsUnknown();

        void replied(long call, byte[] reply);

        void refused(long call, String reason);

        /** The peer is of a release without frames. The connection is of no further use. */
        void foundOnlyGrpc();

        void broken(String reason);
    }
}
