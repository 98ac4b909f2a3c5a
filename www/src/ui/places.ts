/** The header's links to the three places. */

import { html, nothing, type TemplateResult } from 'lit';
import { addressOf, type Engine, engineOf, type RingPlace, rememberEngine } from '../state/engines';
import { handOver } from '../state/tab-memory';
import { placeAddress, placeLink } from './header';

export type PlaceName = 'course' | RingPlace;

/** What opens a place within this document. A place without it is a link to another document. */
export type Openers = Partial<Record<PlaceName, (() => void) | false>>;

const NAMES = { course: 'Course', whiteboard: 'Whiteboard', shop: 'Shop' };

const TITLES = {
  course: 'Lessons, practice and teaching',
  whiteboard: 'Free play with your own keys',
  shop: 'Many nodes in three data centres, under the load of shoppers',
};

/** Returns a link to a place on one engine. Following it makes that the place's engine. */
export function engineLink(
  host: HTMLElement,
  place: RingPlace,
  engine: Engine,
  label: string,
  look = '',
  title?: string,
): TemplateResult {
  const [query, fragment = ''] = addressOf(place, engine);
  const address = placeAddress(query, host) + fragment;
  const leave = (): void => {
    rememberEngine(place, engine);
    handOver(address);
  };
  return html`<a class=${look} href=${address} title=${title ?? nothing}
    @click=${leave}>${label}</a>`;
}

export function placeLinks(host: HTMLElement, shown: PlaceName, openers: Openers): unknown {
  return (Object.keys(NAMES) as PlaceName[]).map((place) => {
    const name = NAMES[place];
    const look = `quiet to-${place}`;
    const open = openers[place];
    if (!open) {
      return place === 'course'
        ? placeLink(host, place, name, look)
        : engineLink(host, place, engineOf(place), name, look, TITLES[place]);
    }
    const isCourse = place === 'course';
    return html`<button class=${look} title=${TITLES[place]} aria-current=${place === shown ? 'page' : nothing}
      aria-haspopup=${isCourse ? 'dialog' : nothing}
      aria-label=${isCourse ? 'Course: lessons, practice and teaching' : nothing}
      @click=${open}>${name}</button>`;
  });
}
