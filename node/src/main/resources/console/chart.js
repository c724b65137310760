// The rates of the last hour.
import { useEffect, useRef } from 'preact/hooks';
import uPlot from 'uplot';
import { call } from './api.js';
import { count } from './format.js';
import { useLoad } from './load.js';
import { card, hint, html, loaded } from './parts.js';

// Each can be read on a light and on a dark page.
const COLORS = ['#1590b8', '#d9822b'];
const AXIS = { stroke: '#7b8a97', grid: { stroke: '#7b8a9726', width: 1 }, ticks: { show: false } };
const HEIGHT = 170;

/**
 * @param {string} kind
 * @param {string} [name]
 */
export const useHistory = (kind, name) => useLoad(() => call('Overview/GetHistory', { kind, name }), [kind, name]);

/**
 * @param {string} title
 * @param {ReturnType<typeof useHistory>} history
 * @param {Record<string, 'inPerSecond' | 'outPerSecond' | 'depth'>} lines by label
 */
export function chart(title, history, lines) {
  return card(
    title,
    loaded(history, (found) => {
      if (found.millis.length < 2) return hint('This node has just started. Rates appear within half a minute.');
      const data = [
        found.millis.map((millis) => Number(millis) / 1000),
        ...Object.values(lines).map((line) => found[line]),
      ];
      return [
        html`<${Plot} labels=${Object.keys(lines)} data=${data} />`,
        found.incomplete && hint('More than 1,000 resources are busy; some are left out.'),
      ];
    }),
  );
}

/** @param {{labels: string[], data: uPlot.AlignedData}} props */
function Plot({ labels, data }) {
  const box = useRef(document.createElement('div'));
  const plot = useRef(/** @type {uPlot | null} */ (null));
  useEffect(() => {
    const parent = box.current;
    const made = new uPlot(options(labels, parent.clientWidth), data, parent);
    const sizes = new ResizeObserver(() => made.setSize({ width: parent.clientWidth, height: HEIGHT }));
    sizes.observe(parent);
    plot.current = made;
    return () => {
      sizes.disconnect();
      made.destroy();
    };
  }, []);
  useEffect(() => plot.current?.setData(data), [data]);
  return html`<div
    class="chart"
    ref=${box}
    role="img"
    aria-label=${labels.map((label, i) => `${label}: ${count(data[i + 1].at(-1) ?? 0)}`).join(', ')}
  />`;
}

/**
 * The legend has the latest values, or those under the pointer.
 * @param {string[]} labels
 * @param {number} width
 * @returns {uPlot.Options}
 */
function options(labels, width) {
  const clock = (/** @type {number} */ seconds) => new Date(1000 * seconds).toLocaleTimeString('sv');
  /** @type {(show: (value: number) => string) => uPlot.Series.Value} */
  const legend = (show) => (self, value, line) => show(value ?? self.data[line].at(-1));
  return {
    width,
    height: HEIGHT,
    cursor: { y: false, drag: { x: false } },
    scales: { y: { range: (_self, _min, max) => [0, Math.max(1, max * 1.15)] } },
    axes: [
      { ...AXIS, size: 26, space: 80, values: (_self, ticks) => ticks.map(clock) },
      {
        ...AXIS,
        size: 44,
        values: (_self, ticks) => ticks.map((tick) => tick.toLocaleString('en', { notation: 'compact' })),
      },
    ],
    series: [
      { label: 'At', value: legend(clock) },
      ...labels.map((label, i) => ({
        label,
        stroke: COLORS[i],
        fill: `${COLORS[i]}14`,
        width: 2,
        points: { show: false },
        value: legend(count),
      })),
    ],
  };
}
