/** Connects the whiteboard's screen to a live ring. */

import { html, type LitElement } from 'lit';
import { Board, CLIENTS } from '../features/whiteboard/board';
import { BoardFigure } from '../features/whiteboard/figure';
import { lowerPanel } from '../features/whiteboard/inside';
import { BoardScreen, styles } from '../features/whiteboard/screen';
import { storesTable } from '../features/whiteboard/stores';
import type { RingPort } from '../state/ring-port';
import { adopt } from '../ui/adopt';
import type { BoardHooks, BoardRegions, BoardView } from '../ui/board-view';
import type { Screen } from '../ui/mode';
import { Sheet } from './sheet';

export function liveWhiteboard(ring: RingPort, host: LitElement, hooks: BoardHooks): BoardView {
  const board = new Board(ring, hooks);
  const boardScreen = new BoardScreen(board);
  const sheet = new Sheet(() => host.requestUpdate());
  ring.ui.on('inspect', () => sheet.choose('insp'));

  function screen({ header, guidance, alerts, hosts, tools }: BoardRegions): Screen {
    const stores = () => [storesTable(board), lowerPanel(board)];
    if (!ring.ui.isPhone) {
      const details = () => html`${alerts()} ${stores()} ${hosts()}`;
      return boardScreen.screen({ header, guidance, details });
    }
    const ringTools = () => html`${alerts()} ${tools()}`;
    const { tabs = [], ...all } = boardScreen.screen({ header, guidance, tools: ringTools });
    const withHosts = [...tabs, { id: 'hosts', label: 'Hosts', body: hosts }];
    return { ...all, details: () => sheet.template(withHosts, all.details) };
  }

  return {
    figure: new BoardFigure(board, host),
    get note() {
      return board.note;
    },
    get quorums() {
      return board.chosenQuorums;
    },
    // The ring's picture follows the requests by itself, at the pace of their recordings.
    update: () => board.update({ followsRequests: false, needsKey: false }),
    showRequest(request) {
      const owner = CLIENTS.find((name) => name === request.client);
      if (owner) void board.card(owner).follow(request);
    },
    screen,
    clicker: () => boardScreen.clicker(),
    shortcut: (press) => boardScreen.shortcut(press),
    stop: adopt(host.shadowRoot, styles),
  };
}
