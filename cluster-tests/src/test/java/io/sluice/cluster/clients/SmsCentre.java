package io.sluice.cluster.clients;

import io.sluice.cluster.harness.Ports;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import org.jsmpp.PDUStringException;
import org.jsmpp.SMPPConstant;
import org.jsmpp.bean.OptionalParameter;
import org.jsmpp.bean.SubmitSm;
import org.jsmpp.session.BindRequest;
import org.jsmpp.session.SMPPServerSessionListener;
import org.jsmpp.session.ServerMessageReceiverListener;
import org.jsmpp.session.SubmitSmResult;
import org.jsmpp.session.connection.ServerConnection;
import org.jsmpp.session.connection.socket.ServerSocketConnection;
import org.jsmpp.session.connection.socket.ServerSocketConnectionFactory;
import org.jsmpp.util.MessageId;

/** An SMPP server that checks the password, and keeps each SMS as "FROM TO TEXT". */
final class SmsCentre implements AutoCloseable {
    static final String PASSWORD = "secret";

    final int port = Ports.free(1).get(0);
    final List<String> received = new CopyOnWriteArrayList<>();

    private final SMPPServerSessionListener listener =
            new SMPPServerSessionListener(port, new ServerSocketConnectionFactory() {
                @Override
                public ServerConnection listen(int at) throws IOException {
                    return new ServerSocketConnection(new ServerSocket(at, 0, InetAddress.getLoopbackAddress()));
                }
            });

    SmsCentre() throws IOException {
        // Of the interface's many operations, only submit_sm is expected.
        listener.setMessageReceiverListener((ServerMessageReceiverListener) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ServerMessageReceiverListener.class},
                (proxy, method, arguments) -> submitted((SubmitSm) arguments[0])));
        new Thread(this::acceptAll, "sms-centre").start();
    }

    private void acceptAll() {
        try {
            while (true) {
                BindRequest bind = listener.accept().waitForBind(60_000);
                if (PASSWORD.equals(bind.getPassword())) {
                    bind.accept("centre");
                } else {
                    bind.reject(SMPPConstant.STAT_ESME_RINVPASWD);
                }
            }
        } catch (IOException | PDUStringException | TimeoutException e) {
            received.add("the centre has stopped: " + e);
        }
    }

    private SubmitSmResult submitted(SubmitSm sms) throws PDUStringException {
        var payload = sms.getOptionalParameter(OptionalParameter.Message_payload.class);
        received.add(sms.getSourceAddr() + " " + sms.getDestAddress() + " "
                + new String(
                        payload == null ? sms.getShortMessage() : payload.getValue(),
                        sms.getDataCoding() == 0 ? StandardCharsets.US_ASCII : StandardCharsets.UTF_16BE));
        return new SubmitSmResult(new MessageId("m" + received.size()), new OptionalParameter[0]);
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
