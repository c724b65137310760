package io.sluice.node.edge.out;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Pattern;
import org.jsmpp.InvalidResponseException;
import org.jsmpp.PDUException;
import org.jsmpp.SMPPConstant;
import org.jsmpp.bean.Alphabet;
import org.jsmpp.bean.BindType;
import org.jsmpp.bean.ESMClass;
import org.jsmpp.bean.GeneralDataCoding;
import org.jsmpp.bean.NumberingPlanIndicator;
import org.jsmpp.bean.OptionalParameter;
import org.jsmpp.bean.RegisteredDelivery;
import org.jsmpp.bean.TypeOfNumber;
import org.jsmpp.extra.NegativeResponseException;
import org.jsmpp.extra.ResponseTimeoutException;
import org.jsmpp.session.BindParameter;
import org.jsmpp.session.SMPPSession;
import org.jsmpp.session.connection.socket.SocketConnection;
import org.jspecify.annotations.Nullable;

/** Submits SMS by SMPP 3.4 on one session, which is bound again when it breaks. Blocks. */
final class SmppClient implements AutoCloseable {
    private static final int DEFAULT_PORT = 2775;

    /** Longer texts go as message_payload, which the SMS centre splits. */
    private static final int SHORT_BYTES_MAX = 140;

    /** The characters that have the same code in ASCII and in the GSM alphabet. */
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z\\r\\n !\"#%-?]*");

    private static final Set<Integer> FINAL = Set.of(
            SMPPConstant.STAT_ESME_RINVMSGLEN, SMPPConstant.STAT_ESME_RINVSRCADR, SMPPConstant.STAT_ESME_RINVDSTADR);

    private final ProviderConfig.Login server;
    private final int timeoutMillis;
    private volatile @Nullable SMPPSession session;

    SmppClient(ProviderConfig.Login server, Duration timeout) {
        this.server = server;
        this.timeoutMillis = (int) timeout.toMillis();
    }

    Answer send(Sms sms) {
        boolean plain = PLAIN.matcher(sms.text()).matches();
        boolean numeric = sms.from().matches("\\+?\\d+");
        byte[] text = sms.text().getBytes(plain ? StandardCharsets.US_ASCII : StandardCharsets.UTF_16BE);
        boolean isShort = text.length <= SHORT_BYTES_MAX;
        try {
            return Answer.of(
                    Answer.Verdict.DELIVERED,
                    0,
                    String.valueOf(bound().submitShortMessage(
                                    null,
                                    numeric ? TypeOfNumber.INTERNATIONAL : TypeOfNumber.ALPHANUMERIC,
                                    numeric ? NumberingPlanIndicator.ISDN : NumberingPlanIndicator.UNKNOWN,
                                    sms.from().replace("+", ""),
                                    TypeOfNumber.INTERNATIONAL,
                                    NumberingPlanIndicator.ISDN,
                                    sms.to().replace("+", ""),
                                    new ESMClass(),
                                    (byte) 0,
                                    (byte) 0,
                                    null,
                                    null,
                                    new RegisteredDelivery(),
                                    (byte) 0,
                                    new GeneralDataCoding(plain ? Alphabet.ALPHA_DEFAULT : Alphabet.ALPHA_UCS2),
                                    (byte) 0,
                                    isShort ? text : new byte[0],
                                    isShort
                                            ? new OptionalParameter[0]
                                            : new OptionalParameter[] {new OptionalParameter.Message_payload(text)})
                            .getMessageId()));
        } catch (NegativeResponseException e) {
            return Answer.of(
                    FINAL.contains(e.getCommandStatus()) ? Answer.Verdict.REFUSED : Answer.Verdict.TEMPORARY,
                    e.getCommandStatus(),
                    String.valueOf(e.getMessage()));
        } catch (PDUException | ResponseTimeoutException | InvalidResponseException | IOException e) {
            close();
            return Answer.providerFailed(e);
        }
    }

    private synchronized SMPPSession bound() throws IOException {
        SMPPSession current = session;
        if (current == null || !current.getSessionState().isBound()) {
            current = new SMPPSession(this::connect);
            current.setTransactionTimer(timeoutMillis);
            current.connectAndBind(
                    server.url().getHost(),
                    server.url().getPort() < 0 ? DEFAULT_PORT : server.url().getPort(),
                    new BindParameter(
                            BindType.BIND_TX,
                            server.user(),
                            server.password(),
                            "",
                            TypeOfNumber.UNKNOWN,
                            NumberingPlanIndicator.UNKNOWN,
                            null),
                    timeoutMillis);
            session = current;
        }
        return current;
    }

    private SocketConnection connect(String host, int port) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(host, port), timeoutMillis);
            return new SocketConnection(socket);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    @Override
    public void close() {
        SMPPSession current = session;
        if (current != null) {
            current.close();
        }
    }
}
