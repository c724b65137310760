package io.sluice.node.worker.outbound;

import io.sluice.node.api.resource.Urls;
import io.sluice.node.api.topic.Sms;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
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

    /** The bit of esm_class that announces a header within the text. */
    private static final int HAS_HEADER = 0x40;

    /** Centres lock a login that fails again and again. */
    private static final Duration LOGIN_PAUSE = Duration.ofSeconds(30);

    private static final Set<Integer> FINAL = Set.of(
            SMPPConstant.STAT_ESME_RINVMSGLEN, SMPPConstant.STAT_ESME_RINVSRCADR, SMPPConstant.STAT_ESME_RINVDSTADR);

    private final ProviderConfig.Login server;
    private final int timeoutMillis;
    private final boolean inParts;
    private volatile @Nullable SMPPSession session;
    private @Nullable IOException refusedLogin;
    private long refusedNanos;

    SmppClient(ProviderConfig.Login server, Duration timeout, boolean inParts) {
        this.server = server;
        this.timeoutMillis = (int) timeout.toMillis();
        this.inParts = inParts;
    }

    Answer send(Sms sms) {
        SmsText text = new SmsText(sms.text());
        try {
            String id = "";
            if (text.fitsOneSms()) {
                id = submit(sms, text, 0, text.whole());
            } else if (inParts) {
                for (byte[] part : text.parts((byte) sms.id().hashCode())) {
                    id = submit(sms, text, HAS_HEADER, part);
                }
            } else {
                id = submit(sms, text, 0, new byte[0], new OptionalParameter.Message_payload(text.whole()));
            }
            return Answer.of(Answer.Verdict.DELIVERED, 0, id);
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

    private String submit(Sms sms, SmsText text, int esmClass, byte[] shortMessage, OptionalParameter... options)
            throws PDUException, ResponseTimeoutException, InvalidResponseException, NegativeResponseException,
                    IOException {
        boolean numeric = sms.from().matches("\\+?\\d+");
        return String.valueOf(boundUnlessPaused()
                .submitShortMessage(
                        null,
                        numeric ? TypeOfNumber.INTERNATIONAL : TypeOfNumber.ALPHANUMERIC,
                        numeric ? NumberingPlanIndicator.ISDN : NumberingPlanIndicator.UNKNOWN,
                        sms.from().replace("+", ""),
                        TypeOfNumber.INTERNATIONAL,
                        NumberingPlanIndicator.ISDN,
                        sms.to().replace("+", ""),
                        new ESMClass(esmClass),
                        (byte) 0,
                        (byte) 0,
                        null,
                        null,
                        new RegisteredDelivery(),
                        (byte) 0,
                        new GeneralDataCoding(text.isGsm() ? Alphabet.ALPHA_DEFAULT : Alphabet.ALPHA_UCS2),
                        (byte) 0,
                        shortMessage,
                        options)
                .getMessageId());
    }

    private synchronized SMPPSession boundUnlessPaused() throws IOException {
        if (refusedLogin != null && System.nanoTime() - refusedNanos < LOGIN_PAUSE.toNanos()) {
            throw refusedLogin;
        }
        try {
            return bound();
        } catch (IOException e) {
            refusedLogin = e.getCause() instanceof NegativeResponseException ? e : null;
            refusedNanos = System.nanoTime();
            throw e;
        }
    }

    private SMPPSession bound() throws IOException {
        SMPPSession current = session;
        if (current == null || !current.getSessionState().isBound()) {
            current = new SMPPSession(this::connect);
            current.setTransactionTimer(timeoutMillis);
            current.connectAndBind(
                    Urls.host(server.url()),
                    Urls.port(server.url()).orElse(DEFAULT_PORT),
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
