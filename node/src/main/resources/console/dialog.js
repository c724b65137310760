// Draws the dialog of an action, and tells its result.
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Steps } from './action.js';
import { inputs, submitted, valuesOf } from './forms.js';
import { refresh } from './load.js';
import { html, notice } from './parts.js';
import { go } from './route.js';

const TOAST_MILLIS = 6000;
const CHANGED = 'Nothing was done, because the effect has changed. Confirm it again; its counts may go on changing.';

/** @typedef {import('./action.js').Action<unknown> & {label: string}} Opened */
/** @typedef {{content: unknown, stays?: boolean}} Toast */

/** Stands outside the page, so that a refresh does not close a dialog. */
export function Dialogs() {
  const [open, setOpen] = useState(/** @type {Opened | undefined} */ (undefined));
  const [toast, setToast] = useState(/** @type {Toast | undefined} */ (undefined));
  useEffect(() => addEventListener('action', (event) => setOpen(/** @type {CustomEvent} */ (event).detail)), []);
  useEffect(() => {
    const timer = toast?.stays ? 0 : setTimeout(() => setToast(undefined), TOAST_MILLIS);
    return () => clearTimeout(timer);
  }, [toast]);
  return [
    open &&
      html`<${Dialog}
        key=${open}
        action=${open}
        onClose=${() => setOpen((now) => (now === open ? undefined : now))}
        tell=${setToast}
      />`,
    html`<div class="toast" role="status">
      ${toast?.content}${toast?.stays && html`<button onClick=${() => setToast(undefined)}>Dismiss</button>`}
    </div>`,
  ];
}

/** @param {{action: Opened, onClose: () => void, tell: (toast: Toast) => void}} props */
function Dialog({ action, onClose, tell }) {
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  const [, setDrawn] = useState({});
  const isOpen = () => Boolean(dialog.current?.open);
  const close = () => dialog.current?.close();
  const [steps] = useState(() => new Steps(action, { draw: () => setDrawn({}), isOpen, ran }));

  /** @param {import('./forms.js').Values} values */
  function ran(values) {
    const { error, result } = steps;
    const outcome = action.showsResult || typeof result === 'string' ? result : 'done';
    refresh();
    if (!isOpen()) {
      // The user left the page while the request was under way.
      const text = steps.unanswered.size ? 'no answer. It may or may not have happened.' : `failed. ${error}`;
      tell({ content: [`${action.title}: `, error ? text : outcome], stays: true });
    } else if (!error && !action.showsResult) {
      tell({ content: `${action.title}: ${outcome}` });
      close();
      if (action.leadsTo) go(...action.leadsTo(values));
    }
  }

  useLayoutEffect(() => {
    const page = location.hash;
    const endWithPage = () => location.hash === page || close();
    addEventListener('hashchange', endWithPage);
    dialog.current?.showModal();
    steps.begin();
    return () => removeEventListener('hashchange', endWithPage);
  }, []);
  useLayoutEffect(() => dialog.current?.querySelector('label')?.control?.focus(), [!steps.fields]);

  const { phase, preview, error, result } = steps;
  const form = dialog.current?.querySelector('form');
  const next = steps.needsPreview(form ? valuesOf(form) : undefined) ? 'Preview' : action.label;
  return html`<dialog
    ref=${dialog}
    aria-label=${action.title}
    closedby=${phase === 'running' ? 'none' : 'closerequest'}
    onClose=${onClose}
    onCancel=${(/** @type {Event} */ event) => steps.phase === 'running' && event.preventDefault()}
  >
    <form onSubmit=${submitted((values) => steps.press(values))} onInput=${() => steps.edit()}>
      <h2>${action.title}</h2>
      ${phase !== 'done' && inputs(steps.fields ?? {})}
      <div aria-live="polite">
        ${Boolean(preview?.changedMillis) && notice('bad', CHANGED)}
        ${preview && notice('warn', preview.text)}${error && notice('bad', error)}${action.showsResult && result}
      </div>
      <div class="buttons">
        <button type="button" disabled=${phase === 'running'} onClick=${close}>
          ${result || steps.unanswered.size ? 'Close' : 'Cancel'}
        </button>
        ${
          phase !== 'done' &&
          html`<button class="primary ${action.style ?? ''}" disabled=${phase !== 'ready'}>
            ${phase === 'loading' || phase === 'running' ? 'Working…' : next}
          </button>`
        }
      </div>
    </form>
  </dialog>`;
}
