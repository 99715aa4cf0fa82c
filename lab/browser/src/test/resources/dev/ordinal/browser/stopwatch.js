// Times pages and interactions inside the browser, until the frame that shows their result.
{
  const REPEATS = 7;
  const FRAMES_MAX = 5000;
  const find = (selector) => document.querySelector(selector);
  const painted = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));

  async function settled() {
    for (let frames = 0; frames < FRAMES_MAX; frames++) {
      await painted();
      if (find('main .card') && !find('[aria-busy=true]')) return;
    }
    throw new Error(`${location.hash} does not settle`);
  }

  function set(element, value, event) {
    element.value = value;
    element.dispatchEvent(new Event(event, { bubbles: true }));
  }

  function clickCell(turn) {
    const { left, top } = find('canvas').getBoundingClientRect();
    find('canvas').dispatchEvent(new MouseEvent('click', { clientX: left + 4 + 40 * turn, clientY: top + 4 }));
  }

  const slideBack = (turn) => set(find('[type=range]'), Math.min(find('[type=range]').value, stopwatch.lastChange) - 20 - turn, 'input');

  const INTERACTIONS = [
    ['/tasks', 'turn a page of tasks', () => find('.pager button:last-child').click()],
    ['/tasks', 'search tasks', (turn) => set(find('[type=search]'), `group-1${turn}`, 'input')],
    ['/cluster', 'open an instance', clickCell],
    ['/cluster', 'regroup the map', (turn) => set(find('.choice select'), turn % 2 ? 'zone' : 'type', 'change')],
    ['/cluster', 'check where a definition fits', (turn) => set(find('.choice:nth-of-type(3) select'), turn % 2 ? '' : 'app', 'change')],
    ['/cluster', 'move the time slider', slideBack],
    ['/data', 'open a prefix', (turn) => set(find('[type=search]'), turn % 2 ? 'ecs/' : 'ecs/tasks/default/', 'input')],
  ];

  async function interactions() {
    const { lines } = await (await fetch('/api/journal?key=ecs/')).json();
    stopwatch.lastChange = lines[0]?.order ?? Infinity;
    const medians = {};
    for (const [page, name, act] of INTERACTIONS) {
      location.hash = `${page}?turn=${Object.keys(medians).length}`;
      await painted();
      await settled();
      const times = [];
      for (let turn = 0; turn < REPEATS; turn++) {
        const start = performance.now();
        act(turn);
        await settled();
        times.push(performance.now() - start);
      }
      medians[name] = times.toSorted((one, other) => one - other)[REPEATS >> 1];
    }
    return medians;
  }

  window.stopwatch = { interactions, loaded: location.hash && settled().then(() => performance.now()) };
}
