// The pipes of a stream or a queue.
import { call } from '../api.js';
import { action } from '../forms.js';
import { useLoad } from '../load.js';
import { badge, buttons, card, clipped, creator, hint, loaded, resourceLink, table } from '../parts.js';

/** @typedef {{streamName: string} | {sourceQueueName: string}} Source */

/** @type {Record<string, import('../forms.js').Field>} */
const NAME = { pipeName: { label: 'Name', required: true } };

/** @type {Record<string, import('../forms.js').Field>} */
const READING = {
  filterPolicy: { label: 'Filter', lines: 3, example: '{"page": ["checkout"]}' },
  type: { label: 'From', options: { LATEST: 'now', TRIM_HORIZON: 'the oldest record' } },
};

/** @param {{source: Source}} props */
export function Pipes({ source }) {
  const pipes = useLoad(() => call('ConsumerGroup/ListPipes', source), []);
  const ofStream = 'streamName' in source;
  return card(
    'Pipes',
    loaded(pipes, (found) =>
      table(
        found.pipes,
        {
          Name: (pipe) => pipe.pipeName,
          Target: (pipe) =>
            pipe.handler ? clipped(pipe.handler.urls.join(' ')) : resourceLink('queue', pipe.queueName),
          ...(ofStream && { Filter: (pipe) => (pipe.filterPolicy ? clipped(pipe.filterPolicy) : '–') }),
          Creator: (pipe) => creator(pipe.creator),
          State: state,
          Actions: (pipe) => actions(source, pipe),
        },
        hint(
          ofStream ? 'A pipe sends each record to a queue or a handler.' : 'A pipe posts each message to a handler.',
        ),
      ),
    ),
    ofStream &&
      action('Create pipe', {
        title: 'Create a pipe',
        fields: { ...NAME, queueName: { label: 'Queue', required: true }, ...READING },
        run: ({ type, ...pipe }, { change }) =>
          change('ConsumerGroup/CreatePipe', { ...source, pipe, startingPosition: { type } }),
      }),
    action('Add handler', {
      title: 'Create a pipe to an HTTP handler',
      fields: {
        ...NAME,
        url: { label: 'URL', required: true, example: 'http://shop:8080/jobs' },
        concurrency: { label: 'Calls at a time', type: 'number', value: '1' },
        ...(ofStream
          ? READING
          : {
              format: {
                label: 'Format',
                options: { plain: 'the body', lambda: 'event of SQS', 'lambda-sns': 'event of SNS' },
              },
            }),
      },
      run: ({ url, concurrency, format, type, ...pipe }, { change }) =>
        change('ConsumerGroup/CreatePipe', {
          ...source,
          pipe: { ...pipe, handler: { urls: [url], concurrency: Number(concurrency), format } },
          startingPosition: ofStream ? { type } : undefined,
        }),
    }),
  );
}

/** @param {{paused: boolean, lastError: string}} pipe */
export function state({ paused, lastError }) {
  const word = paused ? badge('warn', 'paused') : lastError ? badge('bad', 'failing') : badge('good', 'running');
  return [word, lastError && clipped(lastError)];
}

/**
 * @param {Source} source
 * @param {Api.StreamPipe} pipe
 */
function actions(source, { pipeName, paused }) {
  const verb = paused ? 'Resume' : 'Pause';
  return buttons(
    action(`${verb} pipe`, {
      title: `${verb} the pipe ${pipeName}`,
      effect: () => (paused ? 'It goes on where it stopped.' : 'Running calls end, and all else waits in the source.'),
      run: (_, { change }) => change('ConsumerGroup/SetPipePaused', { ...source, pipeName, paused: !paused }),
    }),
    action('Delete pipe', {
      title: `Delete the pipe ${pipeName}`,
      style: 'bad',
      effect: () => 'Its target will get nothing more. No record or message is deleted.',
      run: (_, { change }) => change('ConsumerGroup/DeletePipe', { ...source, pipeName }),
    }),
  );
}
