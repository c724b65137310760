# A stream as Parquet, with a folder for each day, and a topic as compressed lines of JSON.
streams:
  visits:

topics:
  audit:
    subscriptions:
      - firehose: audit

schemas:
  web.visits: page string, time timestamp, visitor struct<id:bigint, country:string>

firehose:
  visits:
    stream: visits
    bucket: lake
    schema: web.visits
    partitionBy: '{day: .time | strftime("%Y-%m-%d")}'
    prefix: 'visits/day=!{partitionKeyFromQuery:day}/'
    intervalSeconds: 5
  audit:
    bucket: lake
    gzip: true
    tags: {team: security}
