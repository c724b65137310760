package io.sluice.client;

import io.sluice.api.v1.ListResourcesRequest;
import io.sluice.api.v1.ListResourcesResponse;
import io.sluice.api.v1.OverviewServiceGrpc;
import io.sluice.api.v1.ResourceSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads what the console shows. A kind is {@code queue}, {@code topic} or {@code stream}. Thread-safe. */
public final class OverviewClient {
    private static final int PAGE = 500;

    private final ServiceClient services;

    OverviewClient(ServiceClient services) {
        this.services = services;
    }

    /** The resources that the caller may describe. Needs no permission to list all. */
    public List<String> names(String kind) {
        List<String> names = new ArrayList<>();
        ListResourcesResponse page;
        do {
            page = list(ListResourcesRequest.newBuilder().setKind(kind).setOffset(names.size()));
            if (page.getIncomplete()) {
                throw new SluiceException.Unavailable("the list of " + kind + "s is incomplete");
            }
            page.getResourcesList().forEach(resource -> names.add(resource.getName()));
        } while (page.getResourcesCount() == PAGE);
        return names;
    }

    /** The figures of the resources that the caller may describe, by name. Some may be missing during an outage. */
    public List<ResourceSummary> summaries(String kind) {
        List<ResourceSummary> all = new ArrayList<>();
        ListResourcesResponse page;
        do {
            page = list(ListResourcesRequest.newBuilder().setKind(kind).setOffset(all.size()));
            all.addAll(page.getResourcesList());
        } while (page.getResourcesCount() == PAGE);
        return all;
    }

    /** A message or record that a reader has failed to read in the last five minutes, and why. */
    public Optional<String> readFailure(String kind, String name) {
        return list(ListResourcesRequest.newBuilder().setKind(kind).setName(name)).getResourcesList().stream()
                .map(ResourceSummary::getReadFailure)
                .filter(reason -> !reason.isEmpty())
                .findFirst();
    }

    private ListResourcesResponse list(ListResourcesRequest.Builder request) {
        return services.call(
                OverviewServiceGrpc.getListResourcesMethod(),
                request.setLimit(PAGE).build());
    }
}
