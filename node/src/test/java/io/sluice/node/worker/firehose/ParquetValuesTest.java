package io.sluice.node.worker.firehose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.ByteString;
import io.sluice.node.sim.Seeds;
import io.sluice.node.worker.firehose.format.RecordRules;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** DuckDB must read from our Parquet what the producers of the records have meant. */
@Tag("seeded")
final class ParquetValuesTest {
    private static final int VALUES = 200;
    private static final DateTimeFormatter SHOWN = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSS");

    private final Deliveries deliveries = new Deliveries();

    @TempDir
    Path folder;

    /** A value as JSON, and as DuckDB shows it. */
    private record Sample(String json, String meant) {}

    static LongStream seeds() {
        return LongStream.of(Seeds.first("sim.values", 2));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void timesInTheSpellingsOfProducers(long seed) throws Exception {
        Random random = new Random(seed);
        List<Sample> times = new ArrayList<>();
        List<Sample> dates = new ArrayList<>();
        for (int i = 0; i < VALUES; i++) {
            ZonedDateTime time = randomTime(random);
            times.addAll(spellings(time));
            LocalDate day = time.toLocalDate();
            Stream.of(
                            quoted(day),
                            written(time, "yyyyMMdd"),
                            written(time, "yyyy-M-d"),
                            written(time, "yyyy-MM-dd'T'HH:mm:ssxxx"),
                            DateTimeFormatter.BASIC_ISO_DATE.format(day),
                            Long.toString(day.toEpochDay()),
                            Long.toString(day.toEpochDay() * 86_400),
                            Long.toString(day.toEpochDay() * 86_400_000))
                    .forEach(json -> dates.add(new Sample(json, day.toString())));
        }

        check("timestamp", times);
        check("date", dates);
    }

    /** As Java, .NET, Python, Ruby, PostgreSQL and JavaScript write them. */
    private static List<Sample> spellings(ZonedDateTime time) {
        ZonedDateTime utc = time.withZoneSameInstant(ZoneOffset.UTC);
        String micros = SHOWN.format(utc);
        String millis = SHOWN.format(utc.truncatedTo(ChronoUnit.MILLIS));
        String seconds = SHOWN.format(utc.withNano(0));
        return List.of(
                new Sample(quoted(time.toInstant()), micros),
                new Sample(quoted(time), micros),
                new Sample(written(time, "yyyy-MM-dd'T'HH:mm:ss.SSSSSSSxxx"), micros),
                new Sample(written(time, "yyyy-MM-dd'T'HH:mm:ss.SSSZ"), millis),
                new Sample(written(time, "yyyy-MM-dd HH:mm:ss.SSSSSSx"), micros),
                new Sample(written(time, "yyyy-MM-dd HH:mm:ss Z"), seconds),
                new Sample(written(utc, "yyyy-MM-dd HH:mm:ss.SSSSSS"), micros),
                new Sample(written(utc, "yyyy-MM-dd HH:mm:ss 'UTC'"), seconds),
                new Sample(written(utc, "yyyyMMdd'T'HHmmss'Z'"), seconds),
                new Sample(written(utc, "yyyyMMddHHmmss"), seconds),
                new Sample(Long.toString(utc.toEpochSecond()), seconds),
                new Sample(utc.toEpochSecond() + "." + micros.substring(20), micros),
                new Sample(Long.toString(utc.toInstant().toEpochMilli()), millis),
                new Sample(quoted(utc.toEpochSecond()), seconds),
                new Sample(quoted(utc.toInstant().toEpochMilli()), millis));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void numbersTextsAndFlags(long seed) throws Exception {
        Random random = new Random(seed);
        check("bigint", samples(() -> number(BigDecimal.valueOf(random.nextLong() >> random.nextInt(64)))));
        check("smallint", samples(() -> number(BigDecimal.valueOf((short) random.nextInt()))));
        check(
                "decimal(38,9)",
                samples(() -> number(new BigDecimal(new BigInteger(120, random).shiftRight(random.nextInt(110)), 9)
                        .multiply(BigDecimal.valueOf(random.nextInt(3) - 1)))));
        check(
                "double",
                samples(() ->
                        number(BigDecimal.valueOf(random.nextGaussian() * Math.pow(10, random.nextInt(60) - 30)))));
        check("float", samples(() -> number(new BigDecimal(Float.toString(random.nextFloat() * 1_000)))));
        check(
                "boolean",
                Stream.of("true", "'true'", "'True'", "false", "'FALSE'")
                        .map(json -> new Sample(json, Boolean.toString(json.contains("rue"))))
                        .toList());
        check("string", samples(() -> {
            String text = random.ints(8, 1 << 12, 0x1ffff)
                    .map(point -> point >> random.nextInt(12))
                    .filter(point -> Character.getType(point) != Character.SURROGATE)
                    .mapToObj(Character::toString)
                    .collect(Collectors.joining());
            return Stream.of(new Sample(
                    text.chars().mapToObj("\\u%04x"::formatted).collect(Collectors.joining("", "'", "'")), text));
        }));
    }

    private static Stream<Sample> number(BigDecimal value) {
        String plain = value.toPlainString();
        return Stream.of(
                        plain,
                        quoted(plain),
                        value.unscaledValue() + "e" + -value.scale(),
                        plain + (value.scale() > 0 ? "0" : ".0"))
                .map(json -> new Sample(json, plain));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        timestamp | yyyy-MM-dd hh:mm:ss           | '2027-01-31 08:15:00'        | 2027-01-31 08:15:00
        timestamp | dd/MM/yy HH:mm                | '31/01/85 08:15'             | 1985-01-31 08:15:00
        timestamp | dd/MM/YYYY HH:mm              | '31/01/2027 08:15'           | 2027-01-31 08:15:00
        timestamp | MM/dd/yyyy HH:mm              | '1/5/2027 8:15'              | 2027-01-05 08:15:00
        timestamp | dd.MM.yyyy HH:mmZZ            | '31.01.2027 09:15+01:00'     | 2027-01-31 08:15:00
        timestamp | dd.MM.yyyy HH:mm:ss.SSSSSS    | '31.01.2027 08:15:00.000007' | 2027-01-31 08:15:00.000007
        timestamp | dd.MM.uuuu HH:mmXXX           | '31.01.2027 09:15+01:00'     | 2027-01-31 08:15:00
        timestamp | dd.MM.yyyy[ HH:mm]            | '31.01.2027 08:15'           | 2027-01-31 08:15:00
        timestamp | yyyyMMddHH                    | '2027013108'                 | 2027-01-31 08:00:00
        timestamp | yyyyMMddHHmmss                | 1801011010101                | 2027-01-27 00:50:10.101
        timestamp | millis                        | '86400000'                   | 1970-01-02 00:00:00
        timestamp | YYYY-MM-DD HH:mm:ss           | '2027-03-15 08:15:00'        | 2027-03-15 08:15:00
        date      | yyyy-MM-DD                    | '2027-03-15'                 | 2027-03-15
        date      | yyyy-mm-dd                    | '2027-03-15'                 | 2027-03-15
        timestamp | yyyy-MM-dd HH:MM:SS           | '2027-03-15 08:03:30'        | 2027-03-15 08:03:30
        timestamp | dd.MM.yyyy HH:mmxx            | '15.03.2027 18:15+1000'      | 2027-03-15 08:15:00
        timestamp | yyyy-MM-dd HH:mm:ss.sss       | '2027-03-15 08:15:30.045'    | 2027-03-15 08:15:30.045
        timestamp | MM/dd/yyyy hh:mm a            | '03/15/2027 08:15 PM'        | 2027-03-15 20:15:00
        timestamp | dd.MM.yyyy HH:mm z            | '15.07.2027 03:15 EST'       | 2027-07-15 08:15:00
        timestamp | EEE MMM dd HH:mm z yyyy       | 'Thu Jul 15 10:15 CEST 2027' | 2027-07-15 08:15:00
        timestamp | dd.MM.yyyy HH:mm z            | '15.07.2027 17:15 Asia/Tokyo' | 2027-07-15 08:15:00
        timestamp | millis                        | '20270315081500'             | 2027-03-15 08:15:00
        date      | millis                        | 20849                        | 2027-01-31
        date      | millis                        | 20270131                     | 2027-01-31
        timestamp | dd.MM.yyyy HH:mm z            | '15.07.2027 08:15 IST'       | no known format
        timestamp | MM/dd/yyyy HH:mm a            | '03/15/2027 08:15 PM'        | no known format
        date      |                               | -719162                      | need a pattern
        timestamp | MM/dd/yyyy                    | '02/30/2027'                 | no such day
        timestamp | dd/MM/yyyy                    | '31/01/27'                   | no known format
        timestamp | MMM dd HH:mm                  | 'Jan 31 08:15'               | no known format
        timestamp | dd.MM.uuuu hh:mm              | '31.01.2027 08:15'           | no known format
        timestamp |                               | '2027013108'                 | need a pattern
        timestamp |                               | '202701310815'               | need a pattern
        timestamp |                               | '20271345'                   | no such day
        timestamp |                               | 1801383300000000             | too large
        date      |                               | '2027'                       | need a pattern
        date      |                               | 202701                       | need a pattern
        date      |                               | -3653                        | 1960-01-01
        timestamp |                               | 20270131                     | need a pattern
        timestamp |                               | 2.0270131e7                  | need a pattern
        timestamp |                               | 270131                       | need a pattern
        timestamp |                               | 2027013108                   | need a pattern
        timestamp |                               | 1999123123                   | need a pattern
        timestamp |                               | 202701310815                 | need a pattern
        timestamp |                               | 202701310815.5               | need a pattern
        timestamp |                               | 20270131081500               | need a pattern
        timestamp |                               | 76204800000                  | need a pattern
        timestamp |                               | -62135596800                 | need a pattern
        timestamp |                               | 253402300799                 | need a pattern
        date      |                               | 253402300799                 | need a pattern
        timestamp | dd.MM.yyyy hh:mm              | '31.01.2027 12:15'           | no AM or PM
        timestamp | dd.MM.yyyy KK:mm              | '31.01.2027 08:15'           | no AM or PM
        timestamp | yyyy-dd-MM hh:mm              | '2027-03-04 08:15'           | no AM or PM
        date      | dd.MM.yyyy hh:mm              | '31.01.2027 12:15'           | 2027-01-31
        date      | seconds                       | 76204800                     | 1972-06-01
        timestamp | yyyy-MM-dd hh:mm:ss           | '2027-01-31 12:15:00'        | 2027-01-31 12:15:00
        timestamp | MM/dd/yyyy hh:mm a            | '01/31/2027 12:15 AM'        | 2027-01-31 00:15:00
        timestamp |                               | 0                            | 1970-01-01 00:00:00
        timestamp | yyyyMMdd                      | 20270131                     | 2027-01-31 00:00:00
        timestamp | millis                        | 76204800000                  | 1972-06-01 00:00:00
        timestamp | seconds                       | 20270131                     | 1970-08-23 14:35:31
        timestamp | seconds                       | 253402300799                 | 9999-12-31 23:59:59
        timestamp | seconds                       | 1801383300000                | too large
        string    |                               | '\\ud800'                    | does not fit
        """)
    void aValueIsRightOrAnErrorThatNamesTheCause(String type, @Nullable String pattern, String json, String meant)
            throws Exception {
        Stream.ofNullable(pattern).forEach(deliveries.deserializer().getHiveJsonSerDeBuilder()::addTimestampFormats);

        if (Character.isDigit(meant.charAt(0))) {
            check(type, List.of(new Sample(json, meant)));
        } else {
            assertThat(deliveries
                            .withColumns("v " + type)
                            .write("{'v':" + json + "}")
                            .reasons())
                    .singleElement()
                    .asString()
                    .contains("value of v", meant);
        }
    }

    @Test
    void theKeyWithTheColumnsSpellingWins() throws Exception {
        check("string", List.of(new Sample("'trade','V':1", "trade"), new Sample("'trade','V':null", "trade")));
        assertThat(deliveries
                        .withColumns("id int")
                        .write("{'ID':1}", "{'ID':1,'Id':2}")
                        .reasons())
                .containsExactly("Several keys match the column id, and none has its spelling.");
    }

    @Test
    void theOldRulesStillMisreadAndThisTestNoticesIt() {
        deliveries.rules = RecordRules.LOOSE;

        assertThatThrownBy(() -> check("date", List.of(new Sample("'20270131'", "2027-01-31"))))
                .hasMessageContaining("1970-08-23");
        assertThatThrownBy(() -> check("string", List.of(new Sample("'trade','V':1", "trade"))))
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void aPlanOfTheLastReleaseKeepsItsRules() throws Exception {
        deliveries.rules = RecordRules.EXACT;
        deliveries.deserializer().getHiveJsonSerDeBuilder().addTimestampFormats("dd.MM.yyyy hh:mm");

        check(
                "timestamp",
                List.of(
                        new Sample("20270131", "1970-08-23 14:35:31"),
                        new Sample("'1999123123'", "2033-05-07 23:58:43"),
                        new Sample("'31.01.2027 12:15'", "2027-01-31 00:15:00")));
    }

    /** DuckDB casts what is meant to the column's type, and returns the rows that differ. */
    private void check(String type, List<Sample> samples) throws IOException, SQLException {
        Deliveries.Written written = deliveries
                .withColumns("v " + type + ", meant string")
                .write(samples.stream()
                        .map(one -> "{\"v\":" + one.json().replace('\'', '"') + ",\"meant\":"
                                + TextNode.valueOf(one.meant()) + "}")
                        .map(json -> Deliveries.record(ByteString.copyFromUtf8(json)))
                        .toList());
        assertThat(written.errors()).isEmpty();
        Path file = Files.write(
                Files.createTempFile(folder, "", ".parquet"),
                written.onlyObject().toByteArray());
        String found = type.equals("timestamp") ? "make_timestamp(epoch_us(v))" : "v";
        String query = """
            select count(*), min(%1$s::text || ' instead of ' || meant) filter (%1$s is distinct from meant::%2$s),
            count(v) from '%3$s'
            """.formatted(found, type, file);
        try (Connection duckDb = DriverManager.getConnection("jdbc:duckdb:;autoinstall_known_extensions=false");
                Statement statement = duckDb.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            assertThat(row.next()).isTrue();
            assertThat(row.getString(2)).as(type).isNull();
            assertThat(List.of(row.getInt(1), row.getInt(3))).containsOnly(samples.size());
        }
    }

    /** From 1974 to 2032. Later seconds can look like a day and an hour. */
    private static ZonedDateTime randomTime(Random random) {
        List<String> zones = List.of("UTC", "Europe/Berlin", "America/Los_Angeles", "Asia/Kathmandu");
        return Instant.ofEpochSecond(random.nextLong(130_000_000, 1_970_000_000), 1_000L * random.nextInt(1_000_000))
                .atZone(ZoneId.of(zones.get(random.nextInt(zones.size()))));
    }

    private static List<Sample> samples(Supplier<Stream<Sample>> next) {
        return Stream.generate(next).limit(VALUES).flatMap(some -> some).toList();
    }

    private static String written(ZonedDateTime time, String pattern) {
        return quoted(DateTimeFormatter.ofPattern(pattern).format(time));
    }

    private static String quoted(Object value) {
        return "'" + value + "'";
    }
}
