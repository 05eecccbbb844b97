'use strict';
// Server strings are only inserted as text. The report's HTML fragments are already escaped by rcdoctor.
(() => {
  const at = id => document.getElementById(id);
  const cluster = new URLSearchParams(location.search).get('cluster') || '';
  const isChinese = document.documentElement.lang !== 'en';
  const either = (english, chinese) => isChinese ? chinese : english;
  if (isChinese) for (const node of document.querySelectorAll('[data-zh]')) node.textContent = node.dataset.zh;
  Object.assign(document.body.dataset,
    { copy: either('Copy', '复制'), copied: either('Copied', '已复制'), selected: either('Selected', '已选中') });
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
  const day = date => `${pad(date.getMonth() + 1)}-${pad(date.getDate())}`;
  const moment = time => {
    const date = new Date(time * 1000);
    return (Date.now() - date < 20 * 3600e3 ? '' : `${day(date)} `) + clock(date);
  };
  const seconds = text => Date.parse(text) / 1000;
  const until = () => Date.now() / 1000;

  // What is shown.

  const ranges = [['2 min', 120], ['10 min', 600], ['1 h', 3600], ['6 h', 6 * 3600], ['24 h', 24 * 3600], ['7 d', 7 * 86400]];
  let length = 3600;
  let past = null; // until it has been loaded
  let live = null;
  let current = null; // the scene on the page
  let last = 0; // when the last scan began
  let isLost = false;
  let shown = null; // seconds since 1970, or null for now
  const parts = {};

  const showVerdict = (place, status) => {
    place.textContent = status.name;
    place.className = `verdict ${status.verdict}`;
  };

  const showScene = scene => {
    current = scene;
    at('cluster').hidden = false;
    at('name').textContent = scene.cluster;
    // A screen reader announces each change.
    if (at('headline').textContent !== scene.status.headline || at('verdict').textContent !== scene.status.name) {
      showVerdict(at('verdict'), scene.status);
      at('headline').textContent = scene.status.headline;
      window.rcdoctorReport(at('headline'));
    }
    document.title = `${scene.status.name}: ${scene.cluster}`;
    at('measurements').replaceChildren(...scene.measurements.map(event =>
      element('li', {}, element('span', { class: 'label' }, event.label), ` ${moment(seconds(event.time))}: ${event.text}`)));
    for (const place of document.querySelectorAll('[id^=part-]')) {
      const html = scene.parts[place.id.slice(5)] ?? '';
      if (parts[place.id] === html) continue;
      parts[place.id] = html;
      replace(place, html);
      // The charts take their colours from the slots.
      if (place.id === 'part-slots' && past) drawCurves();
    }
  };

  // A part that has changed takes the place of the old one; what the reader had opened or typed stays.
  const replace = (place, html) => {
    const keys = node => node.closest('article')?.querySelector('.rule')?.textContent + node.querySelector('summary')?.textContent;
    const open = new Set([...place.querySelectorAll('details[open]')].map(keys));
    const wanted = place.querySelector('#search')?.value;
    const hasFocus = place.contains(document.activeElement) && document.activeElement.id === 'search';
    // The node table changes in each round; its frame keeps the focus and the scroll position.
    const table = place.querySelector('.nodes table');
    if (table && html) return table.replaceWith(Object.assign(element('div'), { innerHTML: html }).querySelector('table'));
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
    at('name').textContent = either(cards.length === 1 ? '1 cluster' : `${cards.length} clusters`, `${cards.length} 个集群`);
    const order = ['unreachable', 'blind', 'critical', 'errors', 'incomplete', 'warnings', 'notices', 'healthy'];
    const sorted = [...cards].sort((a, b) =>
      order.indexOf(a.verdict) - order.indexOf(b.verdict) || a.cluster.localeCompare(b.cluster));
    at('overview').replaceChildren(...sorted.map(card => {
      const verdict = element('p');
      showVerdict(verdict, card.status);
      const { reachable, nodes } = card.summary ?? {};
      return element('a', { href: `/?cluster=${encodeURIComponent(card.cluster)}` }, verdict,
        element('h2', {}, card.cluster), element('p', {}, card.status.headline),
        element('p', { class: 'detail' }, nodes ? either(`${reachable} of ${nodes} nodes`, `节点 ${reachable} / ${nodes}`) : ''));
    }));
    window.rcdoctorReport(at('overview'));
  };

  // Time that was not watched.

  // How long after a scan the next one may come.
  const patience = () => (live?.every ?? 10) * 2 + 30;
  const isOverdue = () => live !== null && until() - last > patience();

  const gaps = () => {
    const found = [];
    let end = until() - length;
    for (const [from, to] of past.watched) {
      if (from > end) found.push([end, from]);
      end = Math.max(end, to);
    }
    return isLost || isOverdue() ? [...found, [end, until()]] : found;
  };

  // The timeline and the charts, with the same time axis.

  // Draws the axis and the gaps between `left` and `width`, and returns where a time lies.
  const timeAxis = (picture, left, width, top, bottom) => {
    const start = until() - length;
    const place = time => left + Math.max(0, Math.min(1, (time - start) / length)) * (width - left);
    for (const [from, to] of gaps()) {
      const gap = drawn('rect',
        { class: 'gap', x: place(from), y: top, width: Math.max(2, place(to) - place(from)), height: bottom - top });
      gap.append(drawn('title', {}, `${either('not watched', '未监视')} ${moment(from)} – ${moment(to)}`));
      picture.append(gap);
    }
    const step = [60, 120, 300, 600, 1800, 3600, 7200, 21600, 43200, 86400, 172800, 345600]
      .find(step => step / length * (width - left) > 55) ?? length;
    const offset = new Date().getTimezoneOffset() * 60;
    for (let time = Math.ceil((start - offset) / step) * step + offset; time < start + length; time += step) {
      const [x, date] = [place(time), new Date(time * 1000)];
      picture.append(drawn('line', { class: 'axis', x1: x, x2: x, y1: top, y2: bottom + 3 }));
      if (x < 16 || x > width - 44) continue;
      picture.append(drawn('text', { class: 'tick', x, y: bottom + 15, 'text-anchor': 'middle' },
        step < 86400 ? clock(date).slice(0, 5) : day(date)));
    }
    picture.append(drawn('line', { class: 'axis', x1: left, x2: width, y1: bottom, y2: bottom }),
      drawn('text', { class: 'tick', x: width, y: bottom + 15, 'text-anchor': 'end' }, either('now', '现在')));
    if (shown !== null) picture.append(drawn('line', { class: 'cursor', x1: place(shown), x2: place(shown), y1: top, y2: bottom }));
    return place;
  };

  const key = (style, name) => element('li', {}, element('span', { class: `swatch ${style}` }), name);
  const severities = {
    critical: either('critical', '严重问题'), error: either('error', '错误'), warning: either('warning', '警告'),
  };

  // Moves a title to the left, and then shortens it, until it fits. Text can be measured only in a displayed picture.
  const drawTitle = (picture, title, x, y, width) => {
    const text = picture.appendChild(drawn('text', { class: 'name', y }, title));
    for (let count = Math.min(title.length, 200); count > 0 && text.getComputedTextLength() > width; count -= 2) {
      text.textContent = `${title.slice(0, count).trimEnd()}…`;
    }
    text.setAttribute('x', Math.min(x, width - text.getComputedTextLength()));
  };

  const drawChart = () => {
    const width = at('chart').clientWidth || 800;
    const lanes = [];
    // The severity of a cause does not show when clients were affected, so outages have the first lane.
    const outages = past.outages.map(outage => ({ ...outage, title: either('Outage', '服务中断'), severity: 'critical' }));
    for (const episode of [...outages, ...past.episodes]) {
      const [from, to] = [seconds(episode.opened), episode.closed ? seconds(episode.closed) : until()];
      if (to < until() - length) continue;
      // The same problem keeps its lane.
      let lane = lanes.find(lane => lane.rule === episode.rule);
      if (!lane) lanes.push(lane = { rule: episode.rule, title: episode.title || episode.rule, severity: episode.severity, bars: [] });
      lane.bars.push([from, to, episode]);
    }
    const order = Object.keys(severities);
    const rows = lanes.sort((a, b) => order.indexOf(a.severity) - order.indexOf(b.severity)).slice(0, 8);
    const bottom = 24 + rows.length * 28;
    const picture = drawn('svg', { viewBox: `0 0 ${width} ${bottom + 18}`, height: bottom + 18, 'aria-hidden': 'true' });
    const stripes = drawn('pattern', { id: 'stripes', width: 7, height: 7, patternUnits: 'userSpaceOnUse', patternTransform: 'rotate(45)' });
    stripes.append(drawn('line', { class: 'stripe', x1: 0, x2: 0, y1: 0, y2: 7 }));
    picture.append(stripes);
    const place = timeAxis(picture, 0, width, 0, bottom);
    const changes = past.events.filter(event => event.kind === 'changed');
    for (const event of changes) {
      const mark = drawn('circle', { class: 'change', cx: Math.min(width - 4, place(seconds(event.time))), cy: 11, r: 4 });
      mark.append(drawn('title', {}, `${moment(seconds(event.time))} ${event.text}`));
      picture.append(mark);
    }
    at('chart').replaceChildren(picture);
    const holes = gaps();
    rows.forEach((lane, index) => {
      const y = 22 + index * 28;
      for (const [from, to, episode] of lane.bars) {
        // Whether a problem lasted through a gap is not known.
        const ends = [from, ...holes.filter(gap => gap[1] > from && gap[0] < to).flat(), to];
        for (let end = 0; end < ends.length; end += 2) {
          if (ends[end + 1] < ends[end] || (ends.length > 2 && ends[end + 1] === ends[end])) continue;
          const x = Math.min(width - 4, place(ends[end]));
          const bar = drawn('rect',
            { class: `bar-${episode.severity}`, x, y: y + 14, rx: 2, height: 6, width: Math.max(4, place(ends[end + 1]) - x) });
          bar.append(drawn('title', {}, `${moment(from)} ${episode.message}`));
          picture.append(bar);
        }
      }
      drawTitle(picture, lane.title, place(lane.bars[0][0]), y + 10, width);
    });
    const rest = lanes.length - rows.length;
    at('chart-keys').replaceChildren(
      ...order.filter(name => rows.some(lane => lane.bars.some(bar => bar[2].severity === name)))
        .map(name => key(`bar-${name}`, severities[name])),
      ...changes.length ? [key('change', either('change', '变更'))] : [],
      ...holes.length ? [key('gap', either('not watched', '未监视'))] : [],
      ...rest ? [element('li', {}, either(`${rest} more in the list of events`, `另有 ${rest} 个，见事件列表`))] : []);
  };

  const scaled = (units, space = ' ', base = 1000) => value => {
    let unit = 0;
    while (value >= 999.5 && unit < units.length - 1) { value /= base; unit += 1; }
    return `${Number(value.toPrecision(3))}${space}${units[unit]}`;
  };
  const bytes = scaled(['B', 'kB', 'MB', 'GB', 'TB'], ' ', 1024);
  // `least` is the smallest top of the scale: noise must not look like a peak.
  const curves = [
    { title: either('Memory', '内存'), column: 1, format: bytes, base: 1024, least: 1024 ** 2, hasLimits: true },
    { title: either('Commands', '命令'), column: 2, format: scaled(['/s', 'k/s', 'M/s'], ''), least: 10, isSum: true },
    { title: either('Replication lag', '复制延迟'), column: 4, format: bytes, base: 1024, least: 1024 },
    { title: either('Response time', '响应时间'), column: 5, format: scaled(['ms', 's']), least: 10 },
  ];

  // Returns the next value that is round in its unit; each unit is `base` times the previous one.
  const roundUp = (value, base = 1000) => {
    if (value > 800) return base * roundUp(Math.max(1, value / base), base);
    const power = 10 ** Math.floor(Math.log10(value));
    return power * [1, 2, 3, 4, 6, 8, 10].find(factor => factor * power >= value);
  };

  // Maps up to eight nodes to colour classes. A master has the colour of its slots.
  const coloursOf = nodes => {
    const masters = new Map([...document.querySelectorAll('#slots [data-node]')]
      .map(item => [item.dataset.node, item.querySelector('.swatch').classList[1]]));
    const inSlotBar = new Set(masters.values());
    const free = [...Array(8).keys()].map(index => `series-${index}`)
      .filter(colour => !nodes.some(node => masters.get(node) === colour))
      .sort((a, b) => inSlotBar.has(a) - inSlotBar.has(b));
    return new Map(nodes.map(node => [node, masters.get(node) ?? free.shift()]));
  };

  const drawCurves = () => {
    const charts = curves.map(curve => {
      const lines = Object.entries(past.numbers).map(([node, rows]) => {
        const points = rows.filter(row => row[curve.column] !== null && row[0] > until() - length).map(row => [row[0], row[curve.column]]);
        return { node, points, peak: points.reduce((peak, point) => Math.max(peak, point[1]), 0) };
      });
      return { ...curve, lines: lines.filter(line => line.points.length).sort((a, b) => b.peak - a.peak) };
    });
    // Eight nodes get a colour: those with the highest values in any chart.
    const ranked = [...Array(8).keys()].flatMap(rank => charts.map(chart => chart.lines[rank]?.node));
    const named = [...new Set(ranked.filter(Boolean))].slice(0, 8).sort();
    const rest = Object.keys(past.numbers).length - named.length;
    const colours = coloursOf(named);
    at('curve-keys').replaceChildren(...named.map(node => key(colours.get(node), node)),
      ...named.length === 8 && rest ? [key('series-rest', either(`${rest} more`, `另外 ${rest} 个`))] : []);
    const figures = charts.map(() => element('figure'));
    at('curves').replaceChildren(...figures);
    const width = figures[0].clientWidth || 300;
    charts.forEach((chart, index) => figures[index].append(...figure(chart, colours, width)));
  };

  const figure = ({ title, format, base, least, isSum, hasLimits, lines }, colours, width) => {
    const [left, top, bottom] = [52, 8, 112];
    const picture = drawn('svg', { viewBox: `0 0 ${width} ${bottom + 18}`, height: bottom + 18, role: 'img', 'aria-label': title });
    const place = timeAxis(picture, left, width, top, bottom);
    const peak = lines[0]?.peak ?? 0;
    // A limit far above the values would flatten the curves, so only the caption names it.
    const limits = hasLimits ? [...live?.memoryLimits ?? []].sort((a, b) => a - b) : [];
    const nearLimits = limits.filter(limit => limit <= Math.max(least, peak) * 10).slice(0, 3);
    const highest = roundUp(Math.max(least, peak, ...nearLimits), base);
    const height = value => bottom - value / highest * (bottom - top);
    for (const value of [0, highest / 2, highest]) {
      picture.append(drawn('line', { class: 'axis', x1: left, x2: width, y1: height(value), y2: height(value) }),
        drawn('text', { class: 'value', x: left - 5, y: height(value) + 4, 'text-anchor': 'end' }, format(value)));
    }
    for (const limit of nearLimits) {
      const line = drawn('line', { class: 'limit', x1: left, x2: width, y1: height(limit), y2: height(limit) });
      line.append(drawn('title', {}, `maxmemory ${format(limit)}`));
      picture.append(line);
    }
    if (nearLimits.length) picture.append(drawn('text', { class: 'tick', x: left + 4, y: height(nearLimits.at(-1)) + 13 }, 'maxmemory'));
    // The history averages a period into 240 points.
    const reach = Math.max(length / 100, patience() - 25);
    const holes = gaps();
    const others = lines.filter(line => !colours.has(line.node)).slice(0, 24);
    for (const line of [...others, ...lines.filter(line => colours.has(line.node))]) {
      const path = line.points.map(([time, value], index) => {
        const before = line.points[index - 1]?.[0] ?? -Infinity;
        const isJoined = time - before < reach && !holes.some(gap => gap[0] >= before && gap[0] < time);
        return `${isJoined ? 'L' : 'M'}${place(time).toFixed(1)} ${height(value).toFixed(1)}${isJoined ? '' : 'h0'}`;
      });
      const curve = drawn('path', { class: `curve ${colours.get(line.node) ?? 'series-rest'}`, d: path.join('') });
      curve.append(drawn('title', {}, line.node));
      picture.append(curve);
      // A curve of a few points is too short to see.
      const [time, value] = line.points.at(-1);
      if (colours.has(line.node)) picture.append(drawn('circle', { class: `tip ${colours.get(line.node)}`, cx: Math.min(width - 3, place(time)), cy: height(value), r: 3 }));
    }
    const wanted = shown ?? last;
    const values = lines.map(line => line.points.findLast(point => point[0] <= wanted))
      .filter(point => point && wanted - point[0] < reach).map(point => point[1]);
    const when = shown === null ? either('now', '现在') : moment(shown);
    const value = isSum ? `${either('total', '合计')} ${when} ${format(values.reduce((sum, value) => sum + value, 0))}`
      : `${when} ${format(Math.max(0, ...values))}`;
    const summary = `${isSum ? either('node peak', '单节点峰值') : either('peak', '峰值')} ${format(peak)}${values.length ? ` · ${value}` : ''}`
      + (limits.length ? ` · maxmemory ${format(limits[0])}${limits.length > 1 ? ` – ${format(limits.at(-1))}` : ''}` : '');
    const caption = element('span', {}, lines.length ? summary : either('no data', '无数据'));
    return [element('figcaption', {}, element('strong', {}, title), caption), picture];
  };

  let listed = '';
  const drawEvents = () => {
    const stamp = time => element('time', {}, moment(time));
    const rows = past.events.slice(-200).map(event => {
      const time = seconds(event.time);
      const style = ['opened', 'flapping', 'outage'].includes(event.kind) ? event.severity ?? '' : event.kind;
      const button = element('button', { type: 'button' }, stamp(time), element('span', {},
        element('span', { class: `label ${style}` }, event.label), ` ${event.text} `, element('code', { class: 'rule' }, event.rule ?? '')));
      button.addEventListener('click', () => show(time));
      return [time, button];
    });
    const quiet = (...children) => element('div', { class: 'quiet' }, ...children);
    for (const [from, to] of gaps()) {
      const [isFirst, isLast] = [from < until() - length + 1, to > until() - 1];
      const words = isLast ? either('Not watched since then.', '此后未监视。')
        : isFirst ? either('The watch started. There is no earlier data.', '监视开始。此前未监视。')
          : either(`Not watched until ${moment(to)}.`, `未监视，直到 ${moment(to)}。`);
      rows.push([from, quiet(stamp(isLast ? last : isFirst ? to : from), element('span', {}, words))]);
    }
    if (past.events.length === 0) {
      rows.push([Infinity, quiet(past.isKept ? either('No problems or changes while watched.', '监视期间没有问题，也没有变更。')
        : either('History is disabled, so events are not listed.', '没有保存历史，因此不列出事件。'))]);
    }
    const items = rows.sort((a, b) => a[0] - b[0]).reverse().map(row => element('li', {}, row[1]));
    // The list keeps its focus while it stays the same.
    const text = items.map(item => item.textContent).join();
    if (text === listed) return;
    listed = text;
    at('events').replaceChildren(...items);
    window.rcdoctorReport(at('events'));
  };

  const draw = () => { if (past) { drawChart(); drawCurves(); drawEvents(); } };

  // Back in time.

  let asked = 0;
  const show = async time => {
    asked += 1;
    const number = asked;
    shown = time !== null && time < until() - 2 ? Math.max(time, until() - length) : null;
    at('now').hidden = shown === null;
    at('chart').setAttribute('aria-valuetext', shown === null ? either('now', '现在') : clock(new Date(shown * 1000)));
    draw();
    if (shown === null) {
      if (live) showScene(live);
      pulse();
      return;
    }
    const answer = await fetch(query('/at', { time: shown }));
    const scene = answer.ok ? await answer.json() : null;
    if (number !== asked) return;
    at('pulse').className = 'past';
    at('pulse').textContent = either(`as of ${moment(shown)}`, `${moment(shown)} 时`);
    if (scene) showScene(scene);
    const [wanted, then] = [moment(shown), moment(seconds(current.time))];
    if (then !== wanted) at('pulse').append(either(`, scan from ${then}`, `，${then} 的扫描`));
    caution(scene ? '' : either(`There is no scan from ${wanted}. Showing the scan from ${then}.`,
      `${wanted} 时没有扫描。以下是 ${then} 的扫描。`));
  };

  const caution = words => {
    if (at('caution').textContent !== words) at('caution').textContent = words;
    at('caution').hidden = !words;
    document.body.classList.toggle('outdated', words !== '');
  };

  const step = direction => {
    const times = (past?.events ?? []).map(event => seconds(event.time)).sort((a, b) => a - b);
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
    else if (ranges['123456'.indexOf(event.key)]) choose(ranges['123456'.indexOf(event.key)][1]);
    else return;
    event.preventDefault();
  });

  // Until the reader chooses a range, it grows with the watch, up to an hour.
  let isChosen = false;
  const fit = () => {
    const age = until() - Math.min(last, ...past?.watched.map(pair => pair[0]) ?? []);
    const fitting = [120, 600].find(range => age < range) ?? 3600;
    if (!isChosen && fitting !== length) setRange(fitting);
  };

  const choose = seconds => {
    isChosen = true;
    return setRange(seconds);
  };

  const setRange = async seconds => {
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
    if (!answer.ok) return;
    const kept = await answer.json();
    past = kept.watched
      ? { ...kept, isKept: true, watched: kept.watched.map(pair => pair.map(seconds)) }
      : past ?? { ...kept, isKept: false, watched: [[last, last]] };
    draw();
  };

  // Now.

  const pulse = () => {
    if (shown !== null) return;
    const isStale = isLost || isOverdue();
    const age = Math.max(0, Math.round(until() - last));
    at('pulse').className = isStale ? 'lost' : 'live';
    at('pulse').textContent = isLost ? either('disconnected', '连接已断开')
      : last ? either(`scanned ${age} s ago`, `${age} 秒前扫描`) : either('waiting for the first scan', '等待首次扫描');
    const reason = isLost ? either('The connection to rcdoctor watch was lost.', '与监视进程的连接已断开。')
      : either('The next scan is overdue.', '下一次扫描迟迟未到。');
    caution(isStale && last ? reason + either(` Showing the scan from ${moment(last)}.`, `以下是 ${moment(last)} 的扫描。`) : '');
  };
  setInterval(pulse, 1000);

  const take = (scene, isResumed) => {
    const isFirst = !live;
    live = scene;
    last = seconds(scene.time);
    if (shown === null) showScene(scene);
    pulse();
    if (isFirst) {
      setRange(length).then(fit);
      return;
    }
    if (!past) return;
    for (const numbers of scene.numbers) {
      const rows = past.numbers[numbers.pod ?? numbers.node] ??= [];
      rows.push([last, numbers.memory ?? null, numbers.operations ?? null, numbers.clients ?? null, numbers.lag ?? null,
        numbers.latency ?? null]);
      // A page may stay open for weeks.
      while (rows.length > 1 && rows[0][0] < until() - length) rows.shift();
    }
    if (isResumed || !past.watched.length) past.watched.push([last, last]);
    else past.watched.at(-1)[1] = last;
    if (scene.hasEvents || isResumed) refresh(); else draw();
    if (length < 3600) fit();
  };

  const source = new EventSource(query('/live'));
  source.onmessage = message => {
    const isResumed = isLost || isOverdue();
    isLost = false;
    const value = JSON.parse(message.data);
    if (Array.isArray(value)) { showOverview(value); last = until(); pulse(); } else take(value, isResumed);
  };
  source.onerror = () => { isLost = true; pulse(); draw(); };
  if (cluster) at('api').href = query('/api');
  window.addEventListener('resize', draw);
})();
