package io.sluice.client.cli.apply;

import io.sluice.client.QueueClient;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.template.Translation;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Prints the generated names and the outputs of a template that has been applied. */
record TemplateReport(Translation translation, Home home, QueueClient queues, NoEcho noEcho, boolean dryRun) {
    void print(Output out) {
        translation
                .generatedNames()
                .forEach((id, name) ->
                        out.print(() -> Fields.of("resource", id, "name", name), () -> "name " + id + " = " + name));
        translation.outputs().forEach((key, text) -> {
            String value = noEcho.hiddenIn(dryRun ? text : withOwnUrls(text));
            out.print(() -> Fields.of("output", key, "value", value), () -> "output " + key + " = " + value);
        });
    }

    /** The SDK for JavaScript calls the host in a queue's URL. Only a queue that exists has one of this cluster. */
    private String withOwnUrls(String text) {
        String atAws = "https://sqs." + home.region() + ".amazonaws.com/" + home.account() + "/";
        return Pattern.compile(Pattern.quote(atAws) + "([\\w-]+(?:\\.fifo)?)")
                .matcher(text)
                .replaceAll(url -> Matcher.quoteReplacement(ownUrl(url.group(1)).orElse(url.group())));
    }

    private Optional<String> ownUrl(String queue) {
        try {
            return Optional.of(queues.queueUrl(queue));
        } catch (SluiceException.Rejected missing) {
            return Optional.empty();
        }
    }
}
