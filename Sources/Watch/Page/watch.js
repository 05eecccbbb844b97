'use strict';
// Text from servers is only ever put in as text; the parts of the report come escaped from the program itself.
(() => {
  const at = id => document.getElementById(id);
  const cluster = new URLSearchParams(location.search).get('cluster') || '';
  const query = (path, values = {}) => {
    const parameters = new URLSearchParams(values);
    if (cluster) parameters.set('cluster', cluster);
    return `${path}?${parameters}`;
  };
  const element = (tag, attributes = {}, ...children) => {
    const node = document.createElement(tag);
    for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, value);
    node.append(...children);
    return node;
  };
  const drawn = (tag, attributes = {}, text = '') => {
    const node = document.createElementNS('http://www.w3.org/2000/svg', tag);
    for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, value);
    if (text) node.textContent = text;
    return node;
  };
  const pad = number => String(number).padStart(2, '0');
  const clock = date => `${pad(date.getHours())}:${pad(date.getMinutes())}:${pad(date.getSeconds())}`;
  const moment = date => (Date.now() - date < 20 * 3600e3 ? '' : `${date.getMonth() + 1}/${date.getDate()} `) + clock(date);
  const seconds = text => Date.parse(text) / 1000;

  const span = value => value < 90 ? `${value} s` : value < 5400 ? `${Math.round(value / 60)} min` : `${Math.round(value / 3600)} h`;

  // What is shown.

  const ranges = [['10 min', 600], ['1 h', 3600], ['6 h', 6 * 3600], ['24 h', 24 * 3600], ['7 d', 7 * 86400]];
  let length = 3600;
  let past = { episodes: [], events: [], watched: [], numbers: {} };
  let live = null;
  let shown = null; // seconds since 1970, or null for now
  const parts = {};

  const words = {
    healthy: 'Healthy', notices: 'Notices', warnings: 'Warnings', errors: 'Errors', critical: 'Critical',
    incomplete: 'Incomplete', unreachable: 'No answer',
  };

  const showVerdict = (place, verdict) => {
    place.textContent = words[verdict] || verdict;
    place.className = `verdict ${verdict}`;
  };

  const showScene = scene => {
    at('cluster').hidden = false;
    at('name').textContent = scene.cluster;
    showVerdict(at('verdict'), scene.verdict);
    const [first] = scene.problems;
    const quiet = {
      incomplete: 'Nothing found, but not everything could be examined.', unreachable: 'No node could be examined.',
    };
    at('headline').textContent = first
      ? first + (scene.problems.length > 1 ? ` – and ${scene.problems.length - 1} more` : '')
      : quiet[scene.verdict] ?? 'Nothing is wrong.';
    document.title = `${words[scene.verdict]}: ${scene.cluster}`;
    const summary = scene.summary;
    const facts = summary ? [
      ['nodes', `${summary.reachable} of ${summary.nodes}`], ['masters', summary.masters], ['replicas', summary.replicas],
      ['slots served', `${summary.slots_served} of 16384`], ['cluster state', summary.state], ['servers', scene.servers],
    ] : [];
    at('facts').replaceChildren(...facts.map(([name, value]) =>
      element('div', {}, element('dt', {}, name), element('dd', {}, String(value ?? 'unknown')))));
    for (const place of document.querySelectorAll('[id^=part-]')) {
      const html = scene.parts[place.id.slice(5)] ?? '';
      if (parts[place.id] === html) continue;
      parts[place.id] = html;
      replace(place, html);
    }
  };

  // A part that has changed takes the place of the old one; what the reader had opened or typed stays.
  const replace = (place, html) => {
    const keys = node => node.closest('article')?.querySelector('code')?.textContent + node.querySelector('summary')?.textContent;
    const open = new Set([...place.querySelectorAll('details[open]')].map(keys));
    const wanted = place.querySelector('#search')?.value;
    const hasFocus = place.contains(document.activeElement) && document.activeElement.id === 'search';
    place.innerHTML = html;
    for (const node of place.querySelectorAll('details')) if (open.has(keys(node))) node.open = true;
    window.rcdoctorReport(place);
    const search = place.querySelector('#search');
    if (search && wanted) {
      search.value = wanted;
      search.dispatchEvent(new Event('input'));
    }
    if (search && hasFocus) search.focus();
  };

  const showOverview = cards => {
    at('overview').hidden = false;
    at('name').textContent = `${cards.length} clusters`;
    const order = ['unreachable', 'critical', 'errors', 'incomplete', 'warnings', 'notices', 'healthy'];
    const sorted = [...cards].sort((a, b) =>
      order.indexOf(a.verdict) - order.indexOf(b.verdict) || a.cluster.localeCompare(b.cluster));
    at('overview').replaceChildren(...sorted.map(card => {
      const verdict = element('p');
      showVerdict(verdict, card.verdict);
      const nodes = card.summary ? `${card.summary.reachable} of ${card.summary.nodes} nodes` : 'no node answers';
      return element('a', { href: `/?cluster=${encodeURIComponent(card.cluster)}` }, verdict,
        element('h2', {}, card.cluster), element('p', {}, nodes),
        ...card.problems.slice(0, 3).map(problem => element('p', {}, problem)));
    }));
  };

  // The timeline and the curves, on one axis.

  const until = () => Date.now() / 1000;
  const place = (time, width) => (time - (until() - length)) / length * width;

  const drawChart = () => {
    const chart = at('chart');
    const width = chart.clientWidth || 800;
    const lanes = [];
    const start = until() - length;
    for (const episode of past.episodes) {
      const [from, to] = [seconds(episode.opened), episode.closed ? seconds(episode.closed) : until()];
      if (to < start) continue;
      // The same problem keeps its lane.
      let lane = lanes.find(lane => lane.rule === episode.rule);
      if (!lane) lanes.push(lane = { rule: episode.rule, severity: episode.severity, bars: [] });
      lane.bars.push([from, to, episode]);
    }
    const weight = { critical: 0, error: 1, warning: 2, notice: 3 };
    lanes.sort((a, b) => weight[a.severity] - weight[b.severity]);
    const most = width < 500 ? 6 : 10;
    const rows = lanes.slice(0, most);
    const height = 22 + rows.length * 20 + 18;
    const picture = drawn('svg', { viewBox: `0 0 ${width} ${height}`, height, 'aria-hidden': 'true' });
    let end = start;
    for (const [from, to] of [...past.watched.map(pair => pair.map(seconds)), [until(), until()]]) {
      if (from - end > length / 200 && from > start) {
        const gap = drawn('rect', { class: 'gap', x: place(end, width), y: 0, height: height - 18,
          width: Math.max(1, place(from, width) - place(end, width)) });
        gap.append(drawn('title', {}, 'nobody watched'));
        picture.append(gap);
      }
      end = Math.max(end, to);
    }
    const ticks = width < 500 ? 3 : 6;
    for (let tick = 0; tick <= ticks; tick += 1) {
      const x = tick / ticks * width;
      const date = new Date((start + length * tick / ticks) * 1000);
      const label = length > 86400 ? `${date.getMonth() + 1}/${date.getDate()} ${pad(date.getHours())}:00`
        : `${pad(date.getHours())}:${pad(date.getMinutes())}`;
      picture.append(drawn('line', { class: 'axis', x1: x, x2: x, y1: 0, y2: height - 18 }));
      picture.append(drawn('text', { x, y: height - 4, 'text-anchor': tick === 0 ? 'start' : tick === ticks ? 'end' : 'middle' },
        tick === ticks ? 'now' : label));
    }
    for (const event of past.events.filter(event => event.kind === 'changed')) {
      const mark = drawn('circle', { class: 'change', cx: place(seconds(event.time), width), cy: 11, r: 4 });
      mark.append(drawn('title', {}, `${clock(new Date(event.time))} ${event.text}`));
      picture.append(mark);
    }
    rows.forEach((lane, index) => {
      const y = 22 + index * 20;
      for (const [from, to, episode] of lane.bars) {
        const x = Math.max(0, place(from, width));
        const bar = drawn('rect', { class: `bar-${episode.severity}`, x, y, rx: 3, height: 6,
          width: Math.max(4, place(to, width) - x) });
        bar.append(drawn('title', {}, `${clock(new Date(episode.opened))} ${episode.message}`));
        picture.append(bar);
      }
      const x = Math.max(2, Math.min(place(lane.bars[0][0], width), width - 8 * lane.rule.length));
      picture.append(drawn('text', { class: 'name', x, y: y + 16 }, lane.rule));
    });
    if (rows.length === 0 && past.events.length === 0) {
      picture.append(drawn('text', { x: width / 2, y: 15, 'text-anchor': 'middle' }, 'nothing happened in this period'));
    }
    if (shown !== null) {
      const x = place(shown, width);
      picture.append(drawn('line', { class: 'cursor', x1: x, x2: x, y1: 0, y2: height - 16 }));
    }
    chart.replaceChildren(picture);
  };

  const bytes = value => {
    const units = ['B', 'kB', 'MB', 'GB', 'TB'];
    let unit = 0;
    while (value >= 1000 && unit < 4) { value /= 1000; unit += 1; }
    return `${value < 10 && unit > 0 ? value.toFixed(1) : Math.round(value)} ${units[unit]}`;
  };
  const curves = [
    ['Memory', 1, bytes, 'most'], ['Commands per second', 2, value => Math.round(value).toLocaleString('en'), 'all'],
    ['Replication lag', 4, bytes, 'most'], ['Answer time', 5, value => `${value.toFixed(1)} ms`, 'most'],
  ];

  const drawCurves = () => {
    const nodes = Object.keys(past.numbers).sort();
    at('curves').replaceChildren(...curves.map(([title, column, format, total]) => {
      const lines = nodes.map((node, index) => ({
        node, index, points: past.numbers[node].filter(row => row[column] !== null && row[0] > until() - length),
      })).filter(line => line.points.length > 0);
      const highest = Math.max(1e-9, ...lines.flatMap(line => line.points.map(row => row[column])));
      const picture = drawn('svg', { viewBox: '0 0 300 56', height: 56, preserveAspectRatio: 'none', role: 'img',
        'aria-label': title });
      // The highest of many are those that matter.
      const top = [...lines].sort((a, b) => b.points.at(-1)[column] - a.points.at(-1)[column]).slice(0, 16);
      for (const line of top) {
        let path = '';
        let before = 0;
        for (const row of line.points) {
          const joined = path && row[0] - before < Math.max(120, length / 60);
          path += `${joined ? 'L' : 'M'}${place(row[0], 300).toFixed(1)} ${(54 - row[column] / highest * 50).toFixed(1)}`;
          before = row[0];
        }
        const curve = drawn('path', { class: 'curve', d: path, stroke: `hsl(${(line.index * 137 + 210) % 360} 60% 52%)` });
        curve.append(drawn('title', {}, `${line.node}: ${format(line.points.at(-1)[column])}`));
        picture.append(curve);
      }
      const wanted = shown ?? until();
      const values = lines.map(line => line.points.findLast(row => row[0] <= wanted)?.[column]).filter(value => value !== undefined);
      const value = total === 'all' ? values.reduce((sum, value) => sum + value, 0) : Math.max(...values);
      return element('figure', {}, element('figcaption', {}, title + (total === 'most' && nodes.length > 1 ? ', highest' : ''),
        element('strong', {}, values.length ? format(value) : '–')), picture);
    }));
  };

  const drawEvents = () => {
    const events = [...past.events].reverse().slice(0, 200);
    const what = event => event.kind === 'opened' ? event.severity : event.kind === 'changed' ? event.subject : event.kind;
    at('events').replaceChildren(...(events.length ? events.map(event => {
      const button = element('button', { type: 'button' },
        element('time', { datetime: event.time }, moment(new Date(event.time))),
        element('span', { class: `what ${what(event)}` }, what(event) + (event.rule ? ` ${event.rule}` : '')),
        element('span', { class: 'text' }, event.kind === 'closed' ? `${event.nodes[0] ?? ''} after ${span(event.seconds)}` : event.text,
          ...(event.more ? [` (and ${event.more} more like it)`] : [])));
      button.addEventListener('click', () => show(seconds(event.time) + 1));
      return element('li', {}, button);
    }) : [element('li', { class: 'empty' }, 'Nothing in this period.')]));
  };

  const draw = () => { drawChart(); drawCurves(); drawEvents(); };

  // Back in time.

  let asked = 0;
  const show = async time => {
    asked += 1;
    const number = asked;
    shown = time !== null && time < until() - 2 ? Math.max(time, until() - length) : null;
    at('now').hidden = shown === null;
    at('chart').setAttribute('aria-valuetext', shown === null ? 'now' : clock(new Date(shown * 1000)));
    drawChart();
    drawCurves();
    if (shown === null) {
      if (live) showScene(live);
      pulse();
      return;
    }
    const answer = await fetch(query('/at', { time: shown }));
    if (number !== asked) return;
    at('pulse').className = 'past';
    at('pulse').textContent = answer.ok ? `as of ${moment(new Date(shown * 1000))}` : await answer.text();
    if (answer.ok) showScene(await answer.json());
  };

  const step = direction => {
    const times = past.events.map(event => seconds(event.time) + 1).sort((a, b) => a - b);
    const from = shown ?? until();
    show((direction < 0 ? times.filter(time => time < from - 0.5).at(-1) : times.find(time => time > from + 0.5)) ?? (direction < 0 ? from : null));
  };

  at('now').addEventListener('click', () => show(null));
  const point = event => {
    const box = at('chart').getBoundingClientRect();
    show(until() - length + (event.clientX - box.left) / box.width * length);
  };
  at('chart').addEventListener('click', point);
  document.addEventListener('keydown', event => {
    if (['INPUT', 'TEXTAREA'].includes(document.activeElement.tagName) || event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === 'Escape') show(null);
    else if (event.key === 'ArrowLeft') step(-1);
    else if (event.key === 'ArrowRight') step(1);
    else if (ranges['12345'.indexOf(event.key)]) choose(ranges['12345'.indexOf(event.key)][1]);
    else return;
    event.preventDefault();
  });

  const choose = async seconds => {
    length = seconds;
    at('ranges').replaceChildren(...ranges.map(([name, value]) => {
      const button = element('button', { type: 'button', 'aria-pressed': String(value === length) }, name);
      button.addEventListener('click', () => choose(value));
      return button;
    }));
    await refresh();
  };

  const refresh = async () => {
    const answer = await fetch(query('/past', { since: until() - length, until: until() }));
    if (answer.ok) past = await answer.json();
    draw();
  };

  // Now.

  let last = 0;
  let isLost = false;
  const pulse = () => {
    if (shown !== null) return;
    const age = Math.max(0, Math.round(until() - last));
    at('pulse').className = isLost ? 'lost' : 'live';
    at('pulse').textContent = isLost ? 'no connection to the watch' : last ? `live, scanned ${age} s ago` : 'waiting for the first scan';
  };
  setInterval(pulse, 1000);

  const take = scene => {
    const isFirst = !live;
    live = scene;
    last = seconds(scene.time);
    if (shown === null) showScene(scene);
    pulse();
    if (isFirst) {
      // A watch that has just begun has no hour to show.
      choose(length).then(() => { if (!past.watched.some(pair => seconds(pair[0]) < until() - 900)) choose(600); });
      return;
    }
    for (const numbers of scene.numbers) {
      (past.numbers[numbers.node] ??= []).push([last, numbers.memory ?? null, numbers.operations ?? null,
        numbers.clients ?? null, numbers.lag ?? null, numbers.latency ?? null]);
    }
    if (scene.events.length) refresh(); else draw();
  };

  const source = new EventSource(query('/live'));
  source.onmessage = message => {
    isLost = false;
    const value = JSON.parse(message.data);
    if (Array.isArray(value)) { showOverview(value); last = until(); pulse(); } else take(value);
  };
  source.onerror = () => { isLost = true; pulse(); };
  if (cluster) at('api').href = query('/api');
  // Not at once: a chart that changes its own size while it is watched is an error to the browser.
  new ResizeObserver(() => requestAnimationFrame(() => { if (live) drawChart(); })).observe(at('chart'));
})();
