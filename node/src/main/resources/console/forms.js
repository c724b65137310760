// Filters, which change the URL, and actions, which change the cluster after a dialog.
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { parseAttributes } from './format.js';
import { refresh } from './load.js';
import { html, notice } from './parts.js';
import { currentRoute, here } from './route.js';

/** @typedef {import('./parts.js').Content} Content */
/** @typedef {Record<string, string>} Values */
/**
 * @typedef {{label: string, value?: string, example?: string, type?: string, lines?: number, options?: Values,
 *   required?: boolean, pattern?: string}} Field
 */
/**
 * @typedef {object} Action
 * @property {string} title
 * @property {Record<string, Field>} [fields]
 * @property {'primary' | 'bad'} [style]
 * @property {(values: Values) => string | Promise<string>} [effect] what it will do; shown before it can be
 *   confirmed
 * @property {(values: Values) => Promise<unknown>} run
 * @property {boolean} [showsResult] keeps the dialog open with the content that `run` returns
 */

/** @type {Record<string, Field>} */
export const MESSAGE_FIELDS = {
  body: { label: 'Body', lines: 6, required: true },
  attributes: { label: 'Attributes', lines: 2, example: 'kind=order\ntotal:Number=12' },
};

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
  use(/** @type {Values} */ (Object.fromEntries(new FormData(/** @type {HTMLFormElement} */ (event.currentTarget)))));
};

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
 * @param {string} label
 * @param {Action} given
 */
export const action = (label, given) =>
  html`<button
    class=${given.style}
    onClick=${() => dispatchEvent(new CustomEvent('action', { detail: { label, ...given } }))}
  >
    ${label}
  </button>`;

/** Stands outside the page, so that a refresh does not close a dialog. */
export function Dialogs() {
  const [open, setOpen] = useState(/** @type {Action | undefined} */ (undefined));
  const [toast, setToast] = useState('');
  useEffect(() => addEventListener('action', (event) => setOpen(/** @type {CustomEvent} */ (event).detail)), []);
  useEffect(() => {
    const timer = setTimeout(() => setToast(''), 4000);
    return () => clearTimeout(timer);
  }, [toast]);
  return [
    open &&
      html`<${Dialog}
        key=${open}
        ...${open}
        onClose=${() => setOpen((now) => (now === open ? undefined : now))}
        onDone=${() => setToast(`${open.title}: done`)}
      />`,
    html`<div class="toast" role="status">${toast}</div>`,
  ];
}

/** @param {Action & {label: string, onClose: () => void, onDone: () => void}} props */
function Dialog({ label, title, fields, style, effect, run, showsResult, onClose, onDone }) {
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  const [state, setState] = useState(
    /** @type {{busy?: boolean, told?: string, toldFor?: string, error?: string, result?: unknown}} */ ({}),
  );

  /** @param {Values} values */
  async function step(values) {
    setState({ ...state, busy: true });
    try {
      const toldFor = JSON.stringify(values);
      if (effect && state.toldFor !== toldFor) return setState({ told: await effect(values), toldFor });
      const result = await run(values);
      refresh();
      if (showsResult) return setState({ result });
      onDone();
      dialog.current?.close();
    } catch (error) {
      setState({ error: error instanceof Error ? error.message : String(error) });
    }
  }

  useLayoutEffect(() => {
    dialog.current?.showModal();
    if (effect && !fields) step({});
  }, []);
  return html`<dialog ref=${dialog} aria-label=${title} onClose=${onClose}>
    <form onSubmit=${submitted(step)} onInput=${() => state.told && !state.busy && setState({})}>
      <h2>${title}</h2>
      ${inputs(fields ?? {})}
      <div aria-live="polite">
        ${state.told && notice('warn', state.told)}${state.error && notice('bad', state.error)}${state.result}
      </div>
      <div class="buttons">
        <button type="button" onClick=${() => dialog.current?.close()}>${state.result ? 'Close' : 'Cancel'}</button>
        <button class="primary ${style ?? ''}" disabled=${state.busy}>
          ${state.busy ? 'Working…' : effect && !state.told ? 'Preview' : label}
        </button>
      </div>
    </form>
  </dialog>`;
}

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
 */
export const messageOptions = (target, { attributes, group }) => ({
  messageAttributes: parseAttributes(attributes),
  messageGroupId: group || undefined,
  messageDeduplicationId: target.endsWith('.fifo') ? crypto.getRandomValues(new Uint32Array(4)).join('-') : undefined,
});
