'use strict';
// The token goes into a header and comes back as a cookie, so that it never stands in an address.
document.getElementById('form').addEventListener('submit', async event => {
  event.preventDefault();
  const token = document.getElementById('token').value;
  const answer = await fetch('/login', { headers: { Authorization: `Bearer ${token}` } });
  if (answer.ok) location.reload();
  else document.getElementById('answer').textContent = 'Invalid token.';
});
