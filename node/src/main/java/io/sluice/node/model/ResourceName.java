package io.sluice.node.model;

import io.sluice.codegen.Proto;
import java.util.Comparator;

/**
 * Name of a resource, unique and ordered by kind, account and name.
 *
 * @param account 12 digits, as in AWS
 * @param name validated by the {@code edge} layer by the rules of its kind
 */
@Proto(unused = "early")
public record ResourceName(ResourceKind kind, String account, String name) implements Comparable<ResourceName> {
    private static final Comparator<ResourceName> ORDER = Comparator.comparing(ResourceName::kind)
            .thenComparing(ResourceName::account)
            .thenComparing(ResourceName::name);

    @Override
    public int compareTo(ResourceName other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return account + "/" + name;
    }
}
