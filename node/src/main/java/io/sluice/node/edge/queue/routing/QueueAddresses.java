package io.sluice.node.edge.queue.routing;

import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.api.resource.Names;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;

/**
 * Converts between names, URLs and ARNs of queues. Every node serves every queue, so only the last two path segments of
 * a URL matter, account and name; host and port are ignored.
 *
 * @param baseUrl scheme, host and port of returned URLs, without a trailing slash
 * @param region region of returned ARNs
 */
public record QueueAddresses(String baseUrl, String region) {
    /** Maximum length of a queue name (AWS: 80, including the suffix of FIFO queues). */
    static final int NAME_CHARS_MAX = 80;

    private static final int URL_CHARS_MAX = 2048;
    private static final int ACCOUNT_CHARS_MAX = 64;

    /** Parses a queue URL, or a queue name in this account. A malformed URL gives the same error as a missing queue. */
    public Validated<ResourceName> parse(String account, String queueUrl) {
        if (queueUrl.isEmpty()) {
            return Validated.bad(QueueErrors.missing("QueueUrl"));
        }
        int slash = queueUrl.lastIndexOf('/');
        if (slash < 0) {
            return existing(account, queueUrl);
        }
        if (queueUrl.length() > URL_CHARS_MAX) {
            return Validated.bad(QueueErrors.missingQueue());
        }
        int end = queueUrl.length();
        if (slash == end - 1) {
            end = slash;
            slash = queueUrl.lastIndexOf('/', end - 1);
        }
        int before = slash <= 0 ? -1 : queueUrl.lastIndexOf('/', slash - 1);
        if (slash < 0 || isAuthority(queueUrl, before, slash)) {
            return Validated.bad(QueueErrors.missingQueue());
        }
        String owner = queueUrl.substring(before + 1, slash);
        if (!Names.isName(owner, ACCOUNT_CHARS_MAX)) {
            return Validated.bad(QueueErrors.missingQueue());
        }
        // ElasticMQ's URLs have this word in place of the account.
        return existing(owner.equals("queue") ? account : owner, queueUrl.substring(slash + 1, end));
    }

    /** Whether the text between the slashes is the host instead of an account, as in {@code http://host/name}. */
    private static boolean isAuthority(String url, int before, int slash) {
        return slash == before + 1 || (before > 0 && url.charAt(before - 1) == '/');
    }

    /** The queue with this owner and name. An invalid name gives the same error as a missing queue. */
    public Validated<ResourceName> existing(String owner, String name) {
        String stem = Names.isFifo(name) ? name.substring(0, name.length() - Names.FIFO_SUFFIX.length()) : name;
        if (name.length() > NAME_CHARS_MAX || !Names.isName(stem, NAME_CHARS_MAX)) {
            return Validated.bad(QueueErrors.missingQueue());
        }
        return Validated.good(new ResourceName(ResourceKind.QUEUE, owner, name));
    }

    /** Validates the name of a new standard queue. */
    public Validated<ResourceName> creatable(String account, String name) {
        return Names.isName(name, NAME_CHARS_MAX)
                ? Validated.good(new ResourceName(ResourceKind.QUEUE, account, name))
                : Validated.bad(QueueErrors.queueName());
    }

    /** Validates the name of a new FIFO queue. */
    public Validated<ResourceName> creatableFifo(String account, String name) {
        return Names.isFifo(name) && existing(account, name) instanceof Validated.Good<ResourceName> good
                ? good
                : Validated.bad(QueueErrors.fifoName());
    }

    /**
     * The URL returned to the caller. It has the address under which the caller reached this node, if that is known.
     */
    public String url(ApiCall call, ResourceName queue) {
        return call.origin().orElse(baseUrl) + "/" + queue.account() + "/" + queue.name();
    }

    public String arn(ResourceName queue) {
        return Arn.of(region, queue);
    }
}
