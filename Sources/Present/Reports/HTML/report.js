'use strict';
// Adds filtering, copy buttons and "Expand all". The report is readable without this script.
(() => {
  const all = (selector, root) => Array.from(root.querySelectorAll(selector));

  const filter = root => {
    const form = root.querySelector('.filter');
    if (!form) return;
    const problems = all('.problem', root);
    const [search, shown] = [root.querySelector('#search'), root.querySelector('#shown')];
    const texts = new Map(problems.map(problem => [problem, problem.textContent.toLowerCase()]));
    const boxes = all('.severity-box', root);
    const apply = () => {
      const wanted = search.value.toLowerCase().split(/\s+/).filter(Boolean);
      const severities = new Set(boxes.filter(box => box.checked).map(box => box.value));
      let count = 0;
      for (const problem of problems) {
        const fits = severities.has(problem.dataset.severity) && wanted.every(word => texts.get(problem).includes(word));
        problem.hidden = !fits;
        if (fits) count += 1;
      }
      shown.textContent = count === problems.length ? '' : shown.dataset.words.replace('{n}', count).replace('{all}', problems.length);
    };
    form.hidden = false;
    form.addEventListener('submit', event => event.preventDefault());
    search.addEventListener('input', apply);
    for (const box of boxes) box.addEventListener('change', apply);
    const open = root.querySelector('#open-all');
    const words = [open.textContent, open.dataset.close];
    open.addEventListener('click', () => {
      const opening = open.textContent === words[0];
      for (const details of all('details', root.querySelector('#findings'))) details.open = opening;
      open.textContent = words[opening ? 1 : 0];
    });
  };

  const select = text => {
    const range = document.createRange();
    range.selectNodeContents(text);
    const selection = window.getSelection();
    selection.removeAllRanges();
    selection.addRange(range);
  };

  const copy = button => {
    const text = button.parentElement.querySelector('pre');
    button.hidden = false;
    button.addEventListener('click', async () => {
      try {
        await navigator.clipboard.writeText(text.textContent);
        button.textContent = document.body.dataset.copied;
      } catch {
        select(text);
        button.textContent = document.body.dataset[document.execCommand('copy') ? 'copied' : 'selected'];
      }
      setTimeout(() => { button.textContent = document.body.dataset.copy; }, 2000);
    });
  };

  // Browsers break lines at hyphens and between a number and its unit.
  const keepWords = root => {
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    const texts = [];
    while (walker.nextNode()) texts.push(walker.currentNode);
    for (const text of texts) {
      if (text.parentElement.closest('svg, script, style, noscript, .word')) continue;
      const pieces = text.data.split(/([!-~]+(?: (?:[µm]?s|min|h|d|[kKMGT]?i?B|%|UTC|秒|分钟|小时)(?!\w)[.,;:)]*)?)/);
      const isWord = (piece, index) => index % 2 === 1 && /[-:]\S|\d /.test(piece);
      if (!pieces.some(isWord)) continue;
      text.replaceWith(...pieces.map((piece, index) => isWord(piece, index)
        ? Object.assign(document.createElement('span'), { className: 'word', textContent: piece }) : piece));
    }
  };

  // Initializes a report, or a fragment that was inserted later.
  window.rcdoctorReport = root => {
    keepWords(root);
    filter(root);
    for (const button of all('.copy-button', root)) copy(button);
  };
  window.rcdoctorReport(document.body);

  document.addEventListener('keydown', event => {
    const search = document.getElementById('search');
    if (event.key !== '/' || !search || document.activeElement.tagName === 'INPUT') return;
    event.preventDefault();
    search.focus();
  });
})();
