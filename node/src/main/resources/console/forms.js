// Filters, which change the URL, and actions, which change the cluster after a dialog.
import { parseAttributes } from './format.js';
import { refresh } from './load.js';
import { html } from './parts.js';
import { currentRoute, here } from './route.js';

/** @typedef {Record<string, string>} Values */
/**
 * @typedef {{label: string, value?: string, example?: string, type?: string, lines?: number, options?: Values,
 *   required?: boolean, pattern?: string}} Field
 */

/** @type {Record<string, Field>} */
export const MESSAGE_FIELDS = {
  body: { label: 'Body', lines: 6, required: true },
  attributes: { label: 'Attributes', lines: 2, example: 'kind=order\ntotal:Number=12' },
};

/**
 * Asks whether to force a deletion. Its value is empty unless the user chooses so.
 * @param {string} label what would stop the deletion
 * @returns {Record<string, Field>}
 */
export const forceField = (label) => ({ force: { label, options: { '': 'delete nothing', yes: 'delete it anyway' } } });

/** @param {Record<string, Field>} fields */
export function inputs(fields) {
  return Object.entries(fields).map(([name, { label, value, example, lines, options, ...rest }]) => {
    const input = options
      ? html`<select name=${name}>
          ${Object.entries(options).map(([key, text]) => html`<option value=${key} defaultSelected=${key === value}>${text}</option>`)}
        </select>`
      : html`<${lines ? 'textarea' : 'input'}
          name=${name}
          rows=${lines}
          defaultValue=${value ?? ''}
          placeholder=${example}
          spellcheck=${false}
          ...${rest}
        />`;
    return html`<label key=${`${name}=${value ?? ''}`}>${label}${input}</label>`;
  });
}

/**
 * A handler for a form's submit event.
 * @param {(values: Values) => void} use
 */
export const submitted = (use) => (/** @type {SubmitEvent} */ event) => {
  event.preventDefault();
  use(valuesOf(/** @type {HTMLFormElement} */ (event.currentTarget)));
};

/** @param {HTMLFormElement} form */
export const valuesOf = (form) => /** @type {Values} */ (Object.fromEntries(new FormData(form)));

/** @param {Record<string, Field>} fields by the name of their parameter */
export function filters(fields) {
  const { query } = currentRoute();
  const apply = submitted((values) => {
    const target = here({ ...values, page: '', open: '' });
    if (target === location.hash) refresh();
    location.assign(target);
  });
  const filled = Object.fromEntries(
    Object.entries(fields).map(([name, field]) => [name, { ...field, value: query[name] }]),
  );
  return html`<form class="filters" onSubmit=${apply}>${inputs(filled)}<button>Show</button></form>`;
}

/**
 * A button that opens the action's dialog.
 * @template S
 * @param {string} label
 * @param {import('./action.js').Action<S>} given
 */
export const action = (label, given) =>
  html`<button
    class=${given.style}
    onClick=${() => dispatchEvent(new CustomEvent('action', { detail: { label, ...given } }))}
  >
    ${label}
  </button>`;

/**
 * The form of a message for a queue or topic.
 * @param {string} target
 */
export const messageFields = (target) => ({
  ...MESSAGE_FIELDS,
  group: { label: 'Message group', required: target.endsWith('.fifo') },
});

/**
 * What that form adds to the body.
 * @param {string} target
 * @param {Values} values
 * @param {string} attemptId
 */
export const messageOptions = (target, { attributes, group }, attemptId) => ({
  messageAttributes: parseAttributes(attributes),
  messageGroupId: group || undefined,
  messageDeduplicationId: target.endsWith('.fifo') ? attemptId : undefined,
});
