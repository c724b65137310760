package io.sluice.node.worker.outbound;

import com.google.common.base.Throwables;
import io.sluice.node.api.resource.Urls;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;

/** Sends email by SMTP, on a connection of its own for each. Blocks. */
public final class Mailer {
    private static final String CHARSET = "UTF-8";

    private final ProviderConfig.Login server;
    private final String from;
    private final Session session;

    /**
     * A text for one address.
     *
     * @param id equal in all attempts
     * @param unsubscribeUrl empty for a confirmation
     */
    public record Mail(String to, String senderName, String subject, String text, String id, String unsubscribeUrl) {}

    Mailer(ProviderConfig.Login server, ProviderConfig config) {
        this.server = server;
        this.from = config.mailFrom();
        Properties properties = new Properties();
        String scheme = server.url().getScheme();
        List.of("connectiontimeout", "timeout", "writetimeout")
                .forEach(name -> properties.setProperty(
                        "mail.smtp." + name, Long.toString(config.timeout().toMillis())));
        properties.setProperty("mail.from", from);
        properties.setProperty("mail.smtp.quitwait", "false");
        properties.setProperty("mail.smtp.localhost", from.substring(from.indexOf('@') + 1));
        properties.setProperty("mail.smtp.ssl.enable", Boolean.toString(scheme.equals("smtps")));
        properties.setProperty("mail.smtp.starttls.required", Boolean.toString(scheme.endsWith("starttls")));
        config.trust()
                .ifPresent(trust -> properties.put(
                        "mail.smtp.ssl.socketFactory", trusting(trust).getSocketFactory()));
        this.session = Session.getInstance(properties);
    }

    /** Whether a text is one plain address, without a name, a route or a comment. */
    Answer send(Mail mail) {
        Optional<Answer> accepted = Optional.empty();
        try (SMTPTransport transport = new SMTPTransport(session, null)) {
            MimeMessage message = new MimeMessage(session);
            message.setFrom(new InternetAddress(from, mail.senderName(), CHARSET));
            message.setRecipient(Message.RecipientType.TO, new InternetAddress(mail.to()));
            message.setHeader("Subject", header(mail.subject()));
            message.setHeader("Auto-Submitted", "auto-generated");
            message.setText(mail.text(), CHARSET);
            message.saveChanges();
            message.setHeader("Message-ID", "<" + mail.id() + from.substring(from.indexOf('@')) + ">");
            if (!mail.unsubscribeUrl().isEmpty()) {
                message.setHeader("List-Unsubscribe", "<" + mail.unsubscribeUrl() + ">");
                message.setHeader("List-Unsubscribe-Post", "List-Unsubscribe=One-Click");
            }
            boolean anonymous = server.user().isEmpty();
            transport.connect(
                    Urls.host(server.url()),
                    Urls.port(server.url()).orElse(-1),
                    anonymous ? null : server.user(),
                    anonymous ? null : server.password());
            transport.sendMessage(message, message.getAllRecipients());
            accepted = Optional.of(Answer.of(
                    Answer.Verdict.DELIVERED, transport.getLastReturnCode(), transport.getLastServerResponse()));
            return accepted.orElseThrow();
        } catch (MessagingException | IOException e) {
            // The relay has the mail after DATA, whatever happens to QUIT.
            return accepted.orElseGet(() -> failed(e));
        }
    }

    /** Encodes all but plain ASCII, including text that only looks encoded (RFC 2047). */
    private static String header(String text) {
        if (text.matches("[!-~]([ -~]*[!-~])?") && !text.contains("=?")) {
            return text;
        }
        return Pattern.compile("(?s).{1,10}")
                .matcher(text)
                .results()
                .map(part -> "=?UTF-8?B?"
                        + Base64.getEncoder().encodeToString(part.group().getBytes(StandardCharsets.UTF_8)) + "?=")
                .collect(Collectors.joining("\r\n "));
    }

    private static Answer failed(Exception thrown) {
        for (Throwable cause : Throwables.getCausalChain(thrown)) {
            int code = cause instanceof SMTPAddressFailedException address
                    ? address.getReturnCode()
                    : cause instanceof SMTPSendFailedException send ? send.getReturnCode() : 0;
            // The sender and the login are the operator's to mend.
            boolean aboutLogin = code == 530
                    || (cause instanceof SMTPSendFailedException refused
                            && refused.getCommand().startsWith("MAIL"));
            if (code > 0) {
                return Answer.of(
                        code / 100 == 5 && !aboutLogin ? Answer.Verdict.REFUSED : Answer.Verdict.TEMPORARY,
                        code,
                        String.valueOf(cause.getMessage()));
            }
        }
        return Answer.providerFailed(thrown);
    }

    private static SSLContext trusting(TrustManager trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has TLS", e);
        }
    }
}
