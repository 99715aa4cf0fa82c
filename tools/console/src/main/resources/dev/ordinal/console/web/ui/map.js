// Many things, such as pools, as cells on a canvas. Each cell fills from the bottom.
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { isSameId } from '../core/format.js';
import { tags } from '../core/html.js';
import { colour, useTheme } from '../core/theme.js';
import { useWidth } from './width.js';

const { canvas, div } = tags;

const STEPS = 5;

/** The colours of the empty and of the full part of a cell, by its mark. An active one has a ramp. */
const COLOURS = {
  F: ['fit', 'good'],
  N: ['track', 'line-strong'],
  O: ['page', 'page'],
  R: ['reserved-light', 'reserved'],
  D: ['warn', 'warn'],
  X: ['bad', 'bad'],
};
const RAMP = Array.from({ length: STEPS }, (_, step) => ['track', `fill-${step}`]);

/** The side of a cell with its gap, so that all cells fit on about one screen. */
export const pitchFor = (count) => Math.max(7, Math.min(28, Math.floor(Math.sqrt(420_000 / count))));

/** A colour `#rrggbb` of the theme, as the four bytes of a pixel. */
const pixel = (name) =>
  new Uint32Array(Uint8Array.from(`${colour(name)}ff`.match(/\w\w/g), (hex) => parseInt(hex, 16)).buffer)[0];

/** It sets pixels, which is several times faster than two rectangles for each of 10,000 cells. */
function paint(element, { percents, marks }, pitch) {
  const { width, height } = element;
  if (width < pitch) return;
  const image = new ImageData(width, height);
  const pixels = new Uint32Array(image.data.buffer);
  const marked = Object.fromEntries(Object.entries(COLOURS).map(([mark, names]) => [mark, names.map(pixel)]));
  const ramp = RAMP.map((names) => names.map(pixel));
  const columns = Math.floor(width / pitch);
  const side = pitch - (pitch > 14 ? 3 : 1);
  percents.forEach((percent, index) => {
    const [track, fill] = marked[marks[index]] ?? ramp[Math.min(STEPS - 1, Math.floor((percent * STEPS) / 100))];
    const empty = side - Math.ceil((percent * side) / 100);
    const corner = pitch * (Math.floor(index / columns) * width + (index % columns));
    for (let y = 0; y < side; y++) {
      for (let x = 0; x < side; x++) pixels[corner + y * width + x] = y < empty ? track : fill;
    }
  });
  element.getContext('2d').putImageData(image, 0, 0);
}

/**
 * `cells` are the server's columns, and `describe(id, fullness, index)` gives a line of text. The pointer
 * or the arrow keys choose a cell; a click or Enter opens it.
 */
export function CellMap({ name, thing, cells, describe, pitch, selected, onOpen }) {
  const { ids, percents } = cells;
  const box = useRef();
  const surface = useRef();
  const width = useWidth(box);
  const theme = useTheme();
  const [pointed, setPointed] = useState(-1);
  const columns = Math.max(1, Math.floor(width / pitch));
  const height = width === 0 ? 0 : Math.ceil(ids.length / columns) * pitch;
  useLayoutEffect(() => paint(surface.current, cells, pitch), [cells, pitch, width, theme]);
  const opened = useMemo(() => (selected ? ids.findIndex((id) => isSameId(id, selected)) : -1), [ids, selected]);

  const under = ({ offsetX, offsetY }) =>
    (offsetX < columns * pitch ? Math.floor(offsetY / pitch) * columns + Math.floor(offsetX / pitch) : -1);
  const open = (index) => ids[index] && onOpen(ids[index]);
  const onKeyDown = (event) => {
    const step = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -columns, ArrowDown: columns }[event.key];
    if (step) {
      event.preventDefault();
      setPointed(Math.max(0, Math.min(ids.length - 1, pointed + step)));
    } else if (event.key === 'Enter') {
      open(pointed);
    }
  };
  const place = (index) => ({ left: (index % columns) * pitch, top: Math.floor(index / columns) * pitch });
  const ring = (index) => ids[index] && div({ class: 'ring', style: { ...place(index), width: pitch, height: pitch } });
  const { left, top } = place(pointed);
  return div({ ref: box, class: 'cell-map' },
    canvas({
      ref: surface,
      width,
      height,
      style: { height },
      tabIndex: 0,
      role: 'application',
      'aria-label': `${name}. The arrow keys choose ${thing}, and Enter opens it.`,
      onPointerMove: (event) => setPointed(under(event)),
      onPointerLeave: () => setPointed(-1),
      onFocus: () => setPointed(Math.max(0, pointed)),
      onBlur: () => setPointed(-1),
      onClick: (event) => open(under(event)),
      onKeyDown,
    }),
    ring(opened),
    ring(pointed),
    div({ role: 'status' }, ids[pointed] && div({
      class: 'tip',
      style: { top: top + pitch + 6, ...(left < width / 2 ? { left } : { right: width - left - pitch }) },
    }, describe(ids[pointed], percents[pointed] / 100, pointed))));
}
