package io.sluice.node.worker.firehose;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What all deliveries of a node share. */
public record DeliveryServices(Destinations destinations, DeliveryBudget budget) {
    /** Where a destination's objects go. One that has a second store for its errors can hang by itself. */
    String storeOf(Destination destination) {
        return Stream.of(destination.objects(), destination.errors())
                .map(place -> destinations.buckets().storeOf(place.bucket()))
                .distinct()
                .collect(Collectors.joining(" "));
    }
}
