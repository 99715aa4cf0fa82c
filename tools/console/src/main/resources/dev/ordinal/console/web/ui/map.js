// Many instances as cells on a canvas. Each cell fills from the bottom as its instance does.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { tags } from '../core/html.js';
import { colour, useTheme } from '../core/theme.js';
import { useWidth } from './width.js';

const { canvas, div } = tags;

const STEPS = 5;

/** The empty and the full part of a cell, by whether the chosen definition fits. */
const FIT_COLOURS = { true: ['fit', 'good'], false: ['track', 'line-strong'] };

/** The side of a cell with its gap, so that all instances fit on about one screen. */
export const pitchFor = (count) => Math.max(9, Math.min(28, Math.floor(Math.sqrt(420_000 / count))));

function paint(element, { tiles, look, pitch, columns }) {
  const context = element.getContext('2d');
  context.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
  context.clearRect(0, 0, element.width, element.height);
  const names = [...Object.values(FIT_COLOURS).flat(), 'warn', 'bad',
    ...Array.from({ length: STEPS }, (_, step) => `fill-${step}`)];
  const colours = Object.fromEntries(names.map((name) => [name, colour(name)]));
  const side = pitch - (pitch > 14 ? 3 : 1);
  tiles.forEach((tile, index) => {
    const [x, y] = [(index % columns) * pitch, Math.floor(index / columns) * pitch];
    const { fullness, tone, fits } = look(tile);
    const level = tone ? side : Math.ceil(fullness * side);
    const [track, fill] = FIT_COLOURS[fits] ?? ['track', `fill-${Math.min(STEPS - 1, Math.floor(fullness * STEPS))}`];
    context.fillStyle = colours[track];
    context.fillRect(x, y, side, side - level);
    context.fillStyle = colours[tone ?? fill];
    context.fillRect(x, y + side - level, side, level);
  });
}

/**
 * `look(tile)` gives `{ fullness, tone, fits }`, and `describe(tile)` a line of text. The
 * pointer or the arrow keys choose a cell; a click or Enter opens it.
 */
export function CellMap({ name, tiles, look, describe, pitch, selected, onOpen }) {
  const box = useRef();
  const surface = useRef();
  const width = useWidth(box);
  const theme = useTheme();
  const [pointed, setPointed] = useState(-1);
  const columns = Math.max(1, Math.floor(width / pitch));
  const height = width === 0 ? 0 : Math.ceil(tiles.length / columns) * pitch;
  useLayoutEffect(() => paint(surface.current, { tiles, look, pitch, columns }), [tiles, look, pitch, width, theme]);

  const under = ({ offsetX, offsetY }) =>
    (offsetX < columns * pitch ? Math.floor(offsetY / pitch) * columns + Math.floor(offsetX / pitch) : -1);
  const open = (index) => tiles[index] && onOpen(tiles[index]);
  const onKeyDown = (event) => {
    const step = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -columns, ArrowDown: columns }[event.key];
    if (step) {
      event.preventDefault();
      setPointed(Math.max(0, Math.min(tiles.length - 1, pointed + step)));
    } else if (event.key === 'Enter') {
      open(pointed);
    }
  };
  const place = (index) => ({ left: (index % columns) * pitch, top: Math.floor(index / columns) * pitch });
  const ring = (index) => tiles[index] && div({ class: 'ring', style: { ...place(index), width: pitch, height: pitch } });
  const { left, top } = place(pointed);
  return div({ ref: box, class: 'cell-map' },
    canvas({
      ref: surface,
      width: width * devicePixelRatio,
      height: height * devicePixelRatio,
      style: { height },
      tabIndex: 0,
      role: 'application',
      'aria-label': `${name}. The arrow keys choose an instance, and Enter opens it.`,
      onPointerMove: (event) => setPointed(under(event)),
      onPointerLeave: () => setPointed(-1),
      onFocus: () => setPointed(Math.max(0, pointed)),
      onBlur: () => setPointed(-1),
      onClick: (event) => open(under(event)),
      onKeyDown,
    }),
    ring(selected ? tiles.findIndex((tile) => tile.id === selected) : -1),
    ring(pointed),
    div({ role: 'status' }, tiles[pointed] && div({
      class: 'tip',
      style: { top: top + pitch + 6, ...(left < width / 2 ? { left } : { right: width - left - pitch }) },
    }, describe(tiles[pointed]))));
}
