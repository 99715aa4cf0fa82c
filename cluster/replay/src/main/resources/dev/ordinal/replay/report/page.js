// Fills the page from its data. It follows plot.js in one script.

const COLOURS = 8;
const ZOOM_STEPS_MIN = 10;
const UNITS = [[86400, "d"], [3600, "h"], [60, "min"], [1, "s"]];
const WAIT_TICKS = [[1, "1 s"], [10, "10 s"], [60, "1 min"], [600, "10 min"], [3600, "1 h"], [86400, "1 d"], [864000, "10 d"], [8640000, "100 d"]];

const part = (id) => document.getElementById(id);
const { report, summary, headlines, sections, classes, breakdowns } = JSON.parse(part("data").textContent);
const runs = report.runs.map((run, index) => ({ ...run, index, colour: `var(--run-${index % COLOURS})`, isShown: true }));
const shown = () => runs.filter((run) => run.isShown);
let zoom = null;

const number = (value) => value.toLocaleString("en-US", { maximumFractionDigits: value < 10 ? 2 : value < 100 ? 1 : 0 });
const percent = (value) => `${number(value)} %`;
const unitFor = (seconds) => UNITS.find(([size]) => seconds >= 2 * size) ?? UNITS.at(-1);
const time = (seconds, [size, unit] = unitFor(seconds)) => `${number(seconds / size)} ${unit}`;

const card = (title, hint, ...content) =>
  html("section", { class: "card" }, html("h3", {}, title, html("small", {}, hint)), ...content);
const row = (label, cells) => html("tr", {}, html("th", { scope: "row" }, label), cells.map((cell) => html("td", {}, cell)));

function table(columns, rows) {
  const head = html("thead", {}, html("tr", {}, columns.map((column) => html("th", { scope: "col" }, column))));
  return html("div", { class: "scroll", tabindex: 0 }, html("table", {}, head, html("tbody", {}, rows)));
}

/** A run's value in a line. Values that read the same count as equal. */
function figure(line, run) {
  const sorted = shown().map((each) => line.cells[each.index]).sort((a, b) => a.value - b.value);
  const best = { LOWER: sorted[0], HIGHER: sorted.at(-1) }[line.better];
  const { text } = line.cells[run.index];
  return html("span", text === best?.text && sorted[0].text !== sorted.at(-1).text ? { class: "best" } : {}, text);
}

function change(line, run) {
  const [first, own] = [shown()[0], run].map((each) => line.cells[each.index]);
  if (own.text === first.text || own.text === "-" || !/[1-9]/.test(first.text)) return "";
  const ratio = own.value / first.value;
  if (ratio >= 10) return `× ${number(Math.round(ratio))}`;
  const size = Math.abs(ratio - 1) * 100;
  return `${ratio > 1 ? "+" : "−"}${size.toFixed(size < 10 ? 1 : 0)} %`;
}

function headline(line) {
  const highest = Math.max(1, ...shown().map((run) => line.cells[run.index].value));
  const bars = shown().flatMap((run) => [
    html("div", { class: "pair" }, nameOf(run), figure(line, run)),
    html("div", { class: "bar", style: `--run: ${run.colour}; --share: ${(100 * line.cells[run.index].value) / highest}%` }),
  ]);
  return card(line.label, "", bars);
}

function timeAxis() {
  const [from, until] = zoom ?? [0, runs[0].cpuPercent.series.length * report.stepSeconds];
  const unit = unitFor(until - from);
  return {
    from,
    until,
    shadedFrom: report.windowSeconds,
    text: (place) => `after ${time(place, unit)}`,
    ticks: (countMax) =>
      multiples(roundStep((until - from) / unit[0] / countMax) * unit[0], from, until).map((place) => [place, time(place, unit)]),
    zoom: (left, right) => zoomTo([left, Math.max(right, left + ZOOM_STEPS_MIN * report.stepSeconds)]),
  };
}

function zoomTo(range) {
  zoom = range;
  render();
}

function level([title, field, valueText]) {
  const lines = shown().map((run) => ({ run, points: run[field].series.map((value, step) => [step * report.stepSeconds, value]) }));
  return card(title, "", plot({ title, x: timeAxis(), lines, valueText, stepMin: valueText === percent ? 0.01 : 1 }));
}

/** All classes share this logarithmic axis, which begins at one second. */
function waitAxis() {
  const until = Math.log10(Math.max(10, ...shown().map((run) => run.tasks.waitSeconds.percentiles.at(-1))));
  const ticks = WAIT_TICKS.map(([seconds, text]) => [Math.log10(seconds), text]).filter(([place]) => place <= until);
  return {
    from: 0,
    until,
    text: (place) => `waited longer than ${time(10 ** place)}`,
    ticks: (countMax) => ticks.filter((_, index) => until < 1.2 * countMax || index % 2 === 0),
  };
}

function waitCurve({ count, delayed, waitSeconds }) {
  const share = (100 * delayed) / count;
  const later = waitSeconds.percentiles.map((wait, rank) => [Math.log10(wait), Math.min(share, 100 - rank)]);
  return [[0, share], ...later.filter(([place]) => place >= 0), [waitAxis().until, 0]];
}

function waitsOf({ name, size, lines: figures }) {
  const lines = shown().map((run) => ({ run, points: waitCurve(run.classes[name]) }));
  const rows = shown().map((run) => row(nameOf(run), figures.map((line) => figure(line, run))));
  const curves = plot({ title: `Waits of ${name}`, x: waitAxis(), lines, valueText: percent, stepMin: 0.01 });
  return card(name, size, curves, table(["", ...figures.map((line) => line.label)], rows));
}

function allFigures() {
  const cell = (line, run) => [figure(line, run), html("small", {}, change(line, run))];
  const rows = sections.flatMap(({ title, lines }) => [
    html("tr", { class: "section" }, html("th", {}, title)),
    ...lines.map((line) => row(line.label, shown().map((run) => cell(line, run)))),
  ]);
  return table(["", ...shown().map(nameOf)], rows);
}

function breakdown({ run, columns, rows }) {
  const content = table(columns, rows.map(([name, ...cells]) => row(name, cells)));
  return [html("h2", {}, `Schedulers in the run “${run}”`), html("div", { class: "card" }, content)];
}

function toggle(run) {
  const button = html("button", { "aria-pressed": true, title: "Show or hide this run" }, nameOf(run));
  button.onclick = () => {
    run.isShown = !run.isShown || shown().length === 1;
    button.setAttribute("aria-pressed", run.isShown);
    render();
  };
  return button;
}

function render() {
  const [main, ...others] = [
    ...(report.gpus > 0 ? [["GPU allocated", "gpuPercent", percent]] : []),
    ["CPU allocated", "cpuPercent", percent],
    ["Memory allocated", "memoryPercent", percent],
    ["Instances in use", "instancesInUse", number],
  ];
  part("headlines").replaceChildren(...headlines.map(headline));
  part("levels").replaceChildren(level(main), level(["Waiting tasks", "waitingTasks", number]));
  part("more-levels").replaceChildren(...others.map(level));
  part("waits").replaceChildren(...classes.map(waitsOf));
  part("figures").replaceChildren(allFigures());
  part("reset").hidden = zoom === null;
}

document.title = `Ordinal replay: ${report.source}`;
part("summary").append(summary);
part("source").append(`${report.source} · seed ${report.seed}`);
part("notes").append(...report.notes.map((note) => html("li", {}, note)));
part("legend").append(...runs.map(toggle));
part("breakdowns").append(...breakdowns.flatMap(breakdown));
part("reset").onclick = () => zoomTo(null);
render();
