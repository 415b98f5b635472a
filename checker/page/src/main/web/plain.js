/** Renders a trace that the kernel cannot replay, such as one of another protocol: its steps, their messages and their changes. */
import { html, nothing } from 'lit-html';
import { go } from 'tern/actions.js';
import { diagram } from 'tern/diagram.js';
import { state } from 'tern/state.js';
import { bar } from 'tern/step.js';

export function plain() {
  const { plain: trace, place } = state;
  if (!trace) return html``;
  const scene = trace.steps[place.at - 1];
  const values = scene ? scene.state : trace.initial;
  const mail = scene?.arrival && `${scene.arrival.name} from ${scene.arrival.from}`;
  const taken = !mail ? [] : [scene.arrival?.fate ? `${mail} is ${scene.arrival.fate}` : `receives ${mail}`];
  return html`<section class="panel side" aria-label="The trace">${diagram(trace.nodes, trace.steps, place.at, [], go, true)}</section>
    <section id="stage" class="panel" aria-label="The step" tabindex="-1">
      ${bar(html`<p>${scene ? html`<span class="quiet">Step ${scene.n} of ${trace.steps.length}${scene.at ? `, ${scene.at}` : ''}</span> <code>${scene.title}</code>` : 'The beginning'}</p>`)}
      <ul class="changes">${[...taken, ...(scene?.changes ?? []), ...(scene?.sent ?? [])].map(c => html`<li><code>${c}</code></li>`)}</ul>
      ${values ? html`<pre tabindex="0" role="region" aria-label="The state as JSON">${JSON.stringify(values, null, 1)}</pre>` : nothing}</section>`;
}
