/**
 * Recognises text that Windows PowerShell 5 has garbled. Its `>` decodes a program's UTF-8 output
 * with the console's code page, and saves the result as UTF-16.
 */

import { isUtf8 } from 'node:buffer';

/** The characters for the bytes 128 to 255 in the usual code pages of a Windows console. */
const CODE_PAGES = {
  CP437:
    'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐' +
    '└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\xa0',
  CP850:
    'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐' +
    '└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\xad±‗¾¶§÷¸°¨·¹³²■\xa0',
};

/** Returns the code page that turned UTF-8 into this text, if there is one. */
export function garblingCodePage(text: string): string | undefined {
  const runs = text.match(/[\x80-\uffff]+/g);
  return Object.entries(CODE_PAGES).find(([, characters]) =>
    runs?.every((run) => {
      const offsets = [...run].map((character) => characters.indexOf(character));
      return !offsets.includes(-1) && isUtf8(Uint8Array.from(offsets, (offset) => 128 + offset));
    }),
  )?.[0];
}
