/** One stylesheet per component, adopted by the element's shadow root. */

import { type CSSResult, unsafeCSS } from 'lit';
import experiments from '../features/experiments/experiments.css?inline';
import past from '../features/inspector/past.css?inline';
import why from '../features/inspector/why.css?inline';
import guide from '../features/lessons/guide.css?inline';
import wall from '../features/lessons/wall.css?inline';
import desk from '../features/requests/desk.css?inline';
import corners from '../features/ring/corners.css?inline';
import hand from '../features/ring/hand.css?inline';
import loads from '../features/ring/loads.css?inline';
import settings from '../features/settings/settings.css?inline';
import real from '../features/tab-node/real.css?inline';
import tables from '../features/tables/tables.css?inline';
import branches from '../features/timeline/branches.css?inline';
import time from '../features/timeline/time.css?inline';
import base from '../ui/base.css?inline';
import glyphs from '../ui/glyphs.css?inline';
import panels from '../ui/panels.css?inline';
import stage from '../ui/ring/stage.css?inline';
import tokens from '../ui/tokens.css?inline';
import forced from './forced.css?inline';
import menu from './menu.css?inline';
import page from './page.css?inline';

export const sheets: CSSResult[] = [
  tokens,
  base,
  page,
  stage,
  hand,
  glyphs,
  corners,
  desk,
  panels,
  past,
  why,
  guide,
  wall,
  loads,
  settings,
  menu,
  experiments,
  time,
  branches,
  tables,
  real,
  forced,
].map((text) => unsafeCSS(text));
