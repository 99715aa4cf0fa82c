// Times pages and interactions inside the browser, until the frame that shows their result.
{
  const PAUSE_MILLIS = 200;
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

  function follow(link) {
    link.click();
    return new Promise((done) => addEventListener('hashchange', done, { once: true }));
  }

  const slider = () => find('[type=range]');
  const slideBy = (transactions) => set(slider(), Number(slider().value) + transactions, 'input');
  const choose = (place, value) => set(find(`.choice:nth-of-type(${place}) select`), value, 'change');

  /** The golden ratio spreads the moments evenly, each far from the one before. */
  function farMoment() {
    localStorage.jumps = Number(localStorage.jumps ?? 0) + 1;
    const [first, last] = stopwatch.span;
    return Math.round(first + (last - first) * ((localStorage.jumps * 0.618034) % 1));
  }

  const jump = () => set(slider(), farMoment(), 'input');

  const toStart = (turn) => set(slider(), Number(slider().min) + turn, 'input');

  /** Tasks are replaced in three transactions each, and the first ones were started 250 at a time. */
  const INTERACTIONS = [
    ['/tasks', 'turn a page of tasks', () => find('.pager button:last-child').click()],
    ['/tasks', 'search tasks', (turn) => set(find('[type=search]'), `app-1${turn}`, 'input')],
    ['/tasks', 'move Tasks back by 60 transactions', () => slideBy(-60)],
    ['/services', 'open a service', (turn) => follow(find(`tbody tr:nth-child(${turn + 1}) a`)), () => follow(find('.parent'))],
    ['/services', 'move Services back by 60 transactions', () => slideBy(-60)],
    ['/cluster', 'open an instance', clickCell],
    ['/cluster', 'regroup the map', (turn) => choose(1, turn % 2 ? 'zone' : 'type')],
    ['/cluster', 'search instances', (turn) => set(find('[type=search]'), `i-0${turn}`, 'input')],
    ['/cluster?fit=app', 'regroup the map with a fit', (turn) => choose(1, turn % 2 ? 'zone' : 'type')],
    ['/cluster', 'move Cluster back by 60 transactions', () => slideBy(-60)],
    ['/data', 'open a prefix', (turn) => set(find('[type=search]'), turn % 2 ? 'ecs/' : 'ecs/tasks/default/', 'input')],
    ['/cluster', 'jump far on Cluster', jump],
    ['', 'step by 250 tasks there', () => slideBy(-1)],
    ['', 'open an instance there', clickCell],
    ['/cluster?fit=app', 'jump far with a fit', jump],
    ['/cluster?since=1', 'compare Cluster with a far moment', () => set(find('.since + input'), farMoment(), 'input')],
    ['/services', 'jump far on Services', jump],
    ['/services?since=1', 'compare Services with a far moment', () => set(find('.since + input'), farMoment(), 'input')],
    ['/service?name=app-7', 'jump far on a service', jump],
    ['/tasks', 'jump far on Tasks', jump],
    ['', 'search tasks there', (turn) => set(find('[type=search]'), `app-1${turn}`, 'input')],
    ['/data?prefix=ecs/tasks/default/', 'jump far on Data', jump],
    ['', 'move Data to before the first task', toStart],
    ['/data?prefix=ecs/', 'move all kinds of Data to the start', toStart],
    ['/data', 'jump far at the root of Data', jump],
    ['/tasks', 'move Tasks to the start', toStart],
  ];

  /** `span` has the first and the last order ID to jump to. */
  async function interactions(repeats, ...span) {
    stopwatch.span = span;
    const results = [];
    for (const [page, name, act, undo] of INTERACTIONS) {
      if (page) location.hash = page.includes('?') ? page : `${page}?turn=${results.length}`;
      await painted();
      await settled();
      const times = [];
      for (let turn = 0; turn < repeats; turn++) {
        await new Promise((done) => setTimeout(done, PAUSE_MILLIS));
        const start = performance.now();
        await act(turn);
        await settled();
        times.push(performance.now() - start);
        await undo?.().then(settled);
      }
      results.push({ name, times });
    }
    await new Promise((done) => setTimeout(done, PAUSE_MILLIS));
    return results;
  }

  window.stopwatch = { interactions, loaded: location.hash && settled().then(() => performance.now()) };
}
