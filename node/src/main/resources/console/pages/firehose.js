// The delivery streams of the account.
import { call } from '../api.js';
import { action, forceField } from '../forms.js';
import { useLoad } from '../load.js';
import { buttons, card, clipped, empty, heading, loaded, resourceLink, table } from '../parts.js';
import { state } from './pipes.js';

export function Firehose() {
  const all = useLoad(readAll, []);
  return [
    heading('Firehose'),
    card(
      '',
      loaded(all, (found) =>
        table(
          found,
          {
            Name: (one) => one.deliveryStreamName,
            Source: source,
            Destination: destination,
            State: state,
            Actions: actions,
          },
          empty('A delivery stream writes records to files.', 'firehose create NAME --stream STREAM --bucket BUCKET'),
        ),
      ),
    ),
  ];
}

async function readAll() {
  const { deliveryStreamNames } = await call('Firehose/ListDeliveryStreams', { limit: 1000 });
  const described = await Promise.all(
    deliveryStreamNames.map((deliveryStreamName) => call('Firehose/DescribeDeliveryStream', { deliveryStreamName })),
  );
  return described.flatMap((one) => one.deliveryStreamDescription ?? []);
}

/** @param {Api.DeliveryStreamDescription} one */
function source(one) {
  const arn = one.source?.kinesisStreamSourceDescription?.kinesisStreamArn;
  return arn ? resourceLink('stream', arn.replace(/.*\//, '')) : 'direct puts';
}

/** @param {Api.DeliveryStreamDescription} one */
function destination({ destinations: [to] }) {
  const bucket = to.extendedS3DestinationDescription;
  return clipped(
    to.httpEndpointDestinationDescription?.endpointConfiguration?.url ??
      `${bucket?.bucketArn?.replace(/.*:/, '')}/${bucket?.prefix ?? ''}`,
  );
}

/** @param {Api.DeliveryStreamDescription} one */
function actions({ deliveryStreamName, paused }) {
  const verb = paused ? 'Resume' : 'Pause';
  return buttons(
    action(verb, {
      title: `${verb} the delivery stream ${deliveryStreamName}`,
      effect: () =>
        paused ? 'It goes on where it stopped.' : 'Records wait until they expire; direct puts for 24 hours.',
      run: (_, { change }) => change('Firehose/SetDeliveryStreamPaused', { deliveryStreamName, paused: !paused }),
    }),
    action('Delete', {
      title: `Delete the delivery stream ${deliveryStreamName}`,
      style: 'bad',
      fields: forceField('If the records that wait cannot be delivered within 15 seconds'),
      effect: (_, { force }) =>
        force
          ? 'Records that it cannot deliver now will be given up. Its files stay.'
          : 'It will first deliver the records that wait. Its files stay.',
      run: ({ force }, { change }) =>
        change('Firehose/DeleteDeliveryStream', { deliveryStreamName, allowForceDelete: Boolean(force) }),
    }),
  );
}
