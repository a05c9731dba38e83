import assert from 'node:assert/strict';
import { test } from 'node:test';
import { html, joinedHtml } from './html.ts';

test('a template escapes text in elements, attributes and lists, but not another template', () => {
  const text = `<i>"a" & 'b'`;
  const escaped = '&lt;i&gt;&quot;a&quot; &amp; &#39;b&#39;';
  assert.equal(
    html`<p title="${text}">${[text, html`<b>${0}</b>`]}${null}${false}</p>`.toString(),
    `<p title="${escaped}">${escaped}<b>0</b></p>`,
  );
  assert.equal(joinedHtml(['<', '>'], html`<br>`).toString(), '&lt;<br>&gt;');
});
