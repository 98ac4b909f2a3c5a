// The form of the ring's settings, as a visitor fills it in.

import { SettingsForm } from '../../www/src/features/settings/settings-form';
import { click, dispatch, find, findAll, treeOf } from './controls.mjs';

/**
 * Opens the form, chooses or types each field's text, and presses a button. Resolves once the form
 * has closed, and rejects with the form's error if it stays open.
 */
export function changeSettings(app, fields, button) {
  const { promise, resolve, reject } = Promise.withResolvers();
  const shown = () => treeOf(form.template());
  const onChange = () => {
    const [refusal] = findAll(shown(), { role: 'alert' });
    if (refusal) reject(new Error(refusal.text));
  };
  const form = new SettingsForm(app, onChange, resolve, () => {});
  for (const [name, text] of Object.entries(fields)) {
    const label = findAll(shown(), { tag: 'label' }).find((it) => it.children[0].text === name);
    const control = label.children[1];
    if (control.tag === 'input') dispatch(control, 'input', { target: { value: text } });
    else dispatch(control, 'change', { target: find(control, { tag: 'option', text }) });
  }
  if (find(shown(), { tag: 'button', text: button }).type === 'button')
    click(shown(), button, { currentTarget: { form: { querySelector: () => null } } });
  else
    dispatch(find(shown(), { tag: 'form' }), 'submit', {
      currentTarget: { querySelector: () => null },
    });
  return promise;
}
