'use strict';
const isChinese = document.documentElement.lang !== 'en';
if (isChinese) for (const node of document.querySelectorAll('[data-zh]')) node.textContent = node.dataset.zh;
// The token goes into a header and comes back as a cookie, so that it never appears in a URL.
document.getElementById('form').addEventListener('submit', async event => {
  event.preventDefault();
  const token = document.getElementById('token').value;
  const answer = await fetch('/login', { headers: { Authorization: `Bearer ${token}` } });
  if (answer.ok) location.reload();
  else document.getElementById('answer').textContent = isChinese ? '令牌无效。' : 'Invalid token.';
});
