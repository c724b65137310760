package tools;

import io.micrometer.observation.ObservationRegistry;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Prints the records that Spring Cloud Stream's Kinesis binder reads: BinderConsumer ENDPOINT STREAM. */
@SpringBootApplication
public class BinderConsumer {
    public static void main(String[] args) {
        SpringApplication.run(
                BinderConsumer.class,
                "--logging.pattern.console=",
                "--logging.file.name=target/binder.log",
                "--spring.cloud.aws.endpoint=" + args[0],
                "--spring.cloud.stream.bindings.print-in-0.destination=" + args[1],
                "--spring.cloud.stream.bindings.print-in-0.group=binder");
    }

    @Bean
    Consumer<byte[]> print() {
        return record -> System.out.println(new String(record, StandardCharsets.UTF_8));
    }

    @Bean
    ObservationRegistry observations() {
        return ObservationRegistry.NOOP;
    }
}
