// Line plots in SVG. All text goes into text nodes, so no name can become markup.

const MARGIN = { left: 44, right: 8, top: 6, bottom: 22 };
const DRAG_PIXELS_MIN = 8;

function filled(node, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, value);
  node.append(...children.flat());
  return node;
}

const html = (tag, attributes, ...children) => filled(document.createElement(tag), attributes, children);
const svg = (tag, attributes, ...children) =>
  filled(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);
const nameOf = (run) => html("span", { class: "name", style: `--run: ${run.colour}` }, run.name);

/** The smallest of 1, 2, 5, 10, 20 and so on that is at least `least`. */
function roundStep(least) {
  const power = 10 ** Math.floor(Math.log10(least));
  return [1, 2, 5, 10].map((factor) => factor * power).find((step) => step >= least);
}

function multiples(step, from, through) {
  const first = Math.ceil(from / step);
  return Array.from({ length: Math.floor(through / step + 1e-9) - first + 1 }, (_, index) => (first + index) * step);
}

/**
 * Returns a plot that follows the size of its element.
 * - `x`: `from`, `until`, `ticks(countMax)` as pairs of place and text, `text(place)`, and optionally `shadedFrom` and `zoom(from, until)`
 * - `lines`: each has its `run`, and `points` as pairs that ascend by place
 */
function plot(spec) {
  const box = html("div", { class: "plot", role: "img", "aria-label": spec.title });
  new ResizeObserver(() => box.isConnected && draw(box, spec)).observe(box);
  return box;
}

function draw(box, spec) {
  const { x, lines, valueText } = spec;
  const width = box.clientWidth - MARGIN.left - MARGIN.right;
  const height = box.clientHeight - MARGIN.top - MARGIN.bottom;
  const visible = lines.flatMap((line) => line.points).filter(([place]) => place >= x.from && place <= x.until);
  const highest = Math.max(0, ...visible.map(([, value]) => value)) || 1;
  const step = roundStep(Math.max(highest / 5, spec.stepMin));
  const top = Math.ceil(highest / step) * step;
  const across = (place) => ((place - x.from) / (x.until - x.from)) * width;
  const down = (value) => height * (1 - value / top);

  const shade = x.shadedFrom < x.until ? Math.max(0, across(x.shadedFrom)) : width;
  const values = multiples(step, 0, top).flatMap((value) => [
    svg("line", { class: "rule", x2: width, y1: down(value), y2: down(value) }),
    svg("text", { x: -7, y: down(value) + 4, "text-anchor": "end" }, valueText(value)),
  ]);
  const places = x.ticks(width / 62).flatMap(([place, text]) => [
    svg("line", { class: "rule", x1: across(place), x2: across(place), y1: height, y2: height + 5 }),
    svg("text", { x: across(place), y: height + 17, "text-anchor": "middle" }, text),
  ]);
  const curves = lines.map(({ run, points }) =>
    svg("polyline", {
      class: "curve",
      style: `stroke: ${run.colour}`,
      points: points.map(([place, value]) => `${across(place)},${down(value) + 1}`).join(" "),
    }),
  );
  const area = svg(
    "g",
    { transform: `translate(${MARGIN.left} ${MARGIN.top})` },
    svg("rect", { class: "shade", x: shade, width: width - shade, height }),
    values,
    places,
    svg("svg", { y: -1, width, height: height + 2 }, curves),
  );
  box.replaceChildren(svg("svg", {}, area));
  followPointer(box, spec, width, height);
}

/** Shows the values under the pointer, and zooms after a drag. */
function followPointer(box, { x, lines, valueText }, width, height) {
  const cursor = html("div", { class: "cursor", hidden: "", style: `top: ${MARGIN.top}px; height: ${height}px` });
  const tip = html("div", { class: "tip", hidden: "" });
  box.append(cursor, tip);
  const pixel = (event) => Math.min(width, Math.max(0, event.clientX - box.getBoundingClientRect().left - MARGIN.left));
  const placeAt = (at) => x.from + (at / width) * (x.until - x.from);
  let dragged = null;

  box.onpointermove = (event) => {
    const at = pixel(event);
    const rows = lines.map(({ run, points }) => {
      const [, value] = points.findLast(([place]) => place <= placeAt(at)) ?? points[0];
      return html("div", { class: "pair" }, nameOf(run), valueText(value));
    });
    tip.replaceChildren(html("small", {}, x.text(placeAt(at))), ...rows);
    cursor.hidden = tip.hidden = false;
    cursor.style.left = `${MARGIN.left + Math.min(at, dragged ?? at)}px`;
    cursor.style.width = `${Math.abs(at - (dragged ?? at))}px`;
    const fitsRight = at + 12 + tip.offsetWidth < width;
    tip.style.left = `${Math.max(0, MARGIN.left + at + (fitsRight ? 12 : -12 - tip.offsetWidth))}px`;
  };
  box.onpointerleave = () => {
    cursor.hidden = tip.hidden = true;
    dragged = null;
  };
  if (!x.zoom) return;
  box.onpointerdown = (event) => {
    dragged = pixel(event);
    box.setPointerCapture(event.pointerId);
  };
  box.onpointerup = (event) => {
    const [left, right] = [dragged ?? pixel(event), pixel(event)].sort((a, b) => a - b);
    dragged = null;
    if (right - left >= DRAG_PIXELS_MIN) x.zoom(placeAt(left), placeAt(right));
  };
}
